- name: Create the directory for fence passwords
  ansible.builtin.file:
    path: /etc/hactl/fence
    state: directory
    owner: root
    group: root
    mode: "0700"
  when: hactl_fence_devices | length > 0

# Ansible would hide the reason for a failure of the next task.
- name: Check the fence devices
  ansible.builtin.assert:
    that:
      - hactl_fence_devices[item].agent is defined
      - "'password' not in hactl_fence_devices[item] or hactl_fence_devices[item].password | default('') | string | length > 0"
      - hactl_fence_devices[item].parameters | default({}) | list | select('match', 'passw(or)?d$') | list | length == 0
    fail_msg: >-
      the fence device {{ item }} needs an agent, and its password must not be empty, undefined or one of its
      parameters
    quiet: true
  loop: "{{ hactl_fence_devices | list }}" # the names, because Ansible prints each item
  run_once: true

- name: Write the fence passwords
  ansible.builtin.copy:
    content: "{{ hactl_fence_devices[item].password }}\n"
    dest: /etc/hactl/fence/{{ item }}.password
    owner: root
    group: root
    mode: "0600"
  loop: "{{ hactl_fence_devices | list }}"
  when: "'password' in hactl_fence_devices[item]"
  diff: false
  no_log: true
