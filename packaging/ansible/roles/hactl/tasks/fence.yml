- name: List the fence devices
  ansible.builtin.command: hactl fence list --json
  delegate_to: "{{ hactl_admin.inventory }}"
  register: hactl_fence_list
  changed_when: false
  check_mode: false
  run_once: true

- name: Add the missing fence devices
  vars:
    hactl_fence_missing: >-
      {{ hactl_fence_devices | list | difference((hactl_fence_list.stdout | from_json).devices | selectattr('ours')
         | map(attribute='name') | map('regex_replace', '^hactl-fence-', '') | list) | sort }}
  block:
    - name: Add a fence device
      ansible.builtin.command:
        argv: >-
          {{ ['hactl', 'fence', 'add', item, '--agent=' ~ hactl_fence_devices[item].agent]
             + ['--host=' ~ hactl_fence_devices[item].hosts | default([]) | join(',')]
             + hactl_fence_devices[item].parameters | default({}) | dictsort | map('join', '=') | list
             + (['password=@/etc/hactl/fence/' ~ item ~ '.password'] if 'password' in hactl_fence_devices[item] else []) }}
      delegate_to: "{{ hactl_admin.inventory }}"
      loop: "{{ hactl_fence_missing }}"
      changed_when: true
      when: not hactl_dry_run
      run_once: true

    - name: Report the fence devices that would be added
      ansible.builtin.debug:
        msg: the fence device {{ item }} would be added
      loop: "{{ hactl_fence_missing }}"
      changed_when: true
      when: hactl_dry_run
      run_once: true
