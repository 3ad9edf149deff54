- name: Create a directory for the package
  ansible.builtin.tempfile:
    state: directory
    prefix: hactl-package-
  register: hactl_package_dir

- name: Install the file
  block:
    - name: Copy the package
      ansible.builtin.copy:
        src: "{{ hactl_package_file }}"
        dest: "{{ hactl_package_dir.path }}/hactl.deb"
        mode: "0644"

    # The apt module would leave out the recommended packages, and the fence agents are among them.
    - name: Install the package and what it recommends
      ansible.builtin.command:
        argv: [apt-get, install, --yes, --no-remove, --install-recommends, "{{ hactl_package_dir.path }}/hactl.deb"]
      environment:
        DEBIAN_FRONTEND: noninteractive
      changed_when: true
  always:
    - name: Remove the package's directory
      ansible.builtin.file:
        path: "{{ hactl_package_dir.path }}"
        state: absent
