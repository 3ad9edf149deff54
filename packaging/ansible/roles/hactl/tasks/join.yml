# hactl_joining: the hosts' names in the inventory.
# The invitation contains the cluster's keys, so Ansible must not log these tasks. hactl's errors do not contain it, and
# are shown by separate tasks.
- name: Get an invitation
  ansible.builtin.command: hactl invite
  delegate_to: "{{ hactl_admin.inventory }}"
  register: hactl_invitation
  changed_when: false
  failed_when: false
  no_log: true
  run_once: true

- name: Check the invitation
  ansible.builtin.fail:
    msg: "{{ hactl_invitation.stderr | default('cannot run hactl invite', true) }}"
  when: hactl_invitation.rc | default(1) != 0
  run_once: true

# Without waiting, since quorum may need several of these hosts.
- name: Start the cluster services
  ansible.builtin.command:
    cmd: hactl join --wait=no -
    stdin: "{{ hactl_invitation.stdout }}"
  register: hactl_start
  changed_when: true
  failed_when: false
  no_log: true
  when: inventory_hostname in hactl_joining

- name: Check the start
  ansible.builtin.fail:
    msg: "{{ hactl_start.stderr | default('cannot run hactl join', true) }}"
  when: inventory_hostname in hactl_joining and hactl_start.rc | default(1) != 0

- name: Wait for quorum, and test live migration
  ansible.builtin.command:
    argv: [hactl, join, "--timeout={{ hactl_timeout }}", "-"]
    stdin: "{{ hactl_invitation.stdout }}"
  register: hactl_join
  changed_when: true
  failed_when: false
  no_log: true
  throttle: 1
  when: inventory_hostname in hactl_joining

- name: Check the join
  ansible.builtin.fail:
    msg: "{{ hactl_join.stderr | default('cannot run hactl join', true) }}"
  when: inventory_hostname in hactl_joining and hactl_join.rc | default(1) != 0

- name: Record the new members
  ansible.builtin.set_fact:
    hactl_host: "{{ hactl_host | combine({'member': true}) }}"
  when: inventory_hostname in hactl_joining
