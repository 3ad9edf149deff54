- name: Add {{ hactl_new }} to the cluster's configuration
  ansible.builtin.command:
    argv: [hactl, node, add, "{{ hostvars[hactl_new].hactl_host.argument }}"]
  delegate_to: "{{ hactl_admin.inventory }}"
  changed_when: true
  run_once: true

- name: Join {{ hactl_new }}
  ansible.builtin.include_tasks: join.yml
  vars:
    hactl_joining: ["{{ hactl_new }}"]
