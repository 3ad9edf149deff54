# An installed hactl is never upgraded: that is done one host after the other, by 'hactl update'.
- name: Look for hactl
  ansible.builtin.stat:
    path: /usr/bin/hactl
    get_checksum: false
  register: hactl_program

- name: Install the package
  when: not hactl_program.stat.exists and not hactl_dry_run
  block:
    # A mirror that is out of reach is no error yet: the lists that the host has may do.
    - name: Update the package lists
      ansible.builtin.command:
        argv: [apt-get, update]
      changed_when: false
      failed_when: false

    - name: Install the package from the repositories
      ansible.builtin.package:
        name: hactl
        state: present
      when: hactl_package_file | length == 0

    - name: Install the package from a file
      ansible.builtin.include_tasks: install_file.yml
      when: hactl_package_file | length > 0

- name: Report the installation
  ansible.builtin.debug:
    msg: hactl would be installed
  changed_when: true
  when: not hactl_program.stat.exists and hactl_dry_run
