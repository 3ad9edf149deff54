# The copy is temporary, and is also made in check mode, so that the dry run sees the files of the control node.
- name: Apply the manifest on one member
  delegate_to: "{{ hactl_admin.inventory }}"
  run_once: true
  block:
    - name: Create a directory for the manifest
      ansible.builtin.tempfile:
        state: directory
        prefix: hactl-manifest-
      register: hactl_manifest_dir
      changed_when: false
      check_mode: false

    # VM definitions can contain passwords, which --diff would print.
    - name: Copy the manifest and its files
      ansible.builtin.copy:
        src: "{{ item | regex_replace('/+$', '') }}"
        dest: "{{ hactl_manifest_dir.path }}/"
        mode: "0600"
      loop: "{{ [hactl_manifest] + hactl_manifest_files }}"
      changed_when: false
      check_mode: false
      diff: false

    - name: Apply the manifest
      ansible.builtin.command:
        argv: >-
          {{ ['hactl', 'apply', '--json', '--file', hactl_manifest_dir.path ~ '/' ~ hactl_manifest | basename]
             + hactl_apply_options + (['--dry-run'] if hactl_dry_run else []) }}
      register: hactl_apply
      changed_when: >-
        hactl_apply.rc == 0 and
        (hactl_apply.stdout | from_json).lines | selectattr('act', 'in', ['add', 'change', 'remove']) | list | length > 0
      check_mode: false
  always:
    - name: Remove the manifest's directory
      ansible.builtin.file:
        path: "{{ hactl_manifest_dir.path }}"
        state: absent
      changed_when: false
      check_mode: false
      when: hactl_manifest_dir.path is defined
