- name: Read the host's name
  ansible.builtin.command: uname -n
  register: hactl_uname
  changed_when: false
  check_mode: false

# Only these lines, because the file can contain corosync's key.
- name: Read the cluster's name and hosts
  ansible.builtin.command:
    argv: [grep, -E, '^\s*(cluster_name|name|ring[0-7]_addr)\s*:', /etc/corosync/corosync.conf]
    removes: /etc/corosync/corosync.conf
  register: hactl_conf
  changed_when: false
  failed_when: hactl_conf.rc | default(2) > 1
  check_mode: false

- name: Read the state of hactld
  ansible.builtin.command: systemctl show --property=UnitFileState,ActiveState hactld.service
  register: hactl_unit
  changed_when: false
  check_mode: false

# The distribution's packages configure a cluster on the loopback address, which does not count. Enabling hactld is the
# last step of 'hactl init' and 'hactl join'.
- name: Record the host's state
  ansible.builtin.set_fact:
    hactl_host:
      inventory: "{{ inventory_hostname }}"
      name: "{{ hactl_uname.stdout }}"
      argument: "{{ hactl_uname.stdout }}={{ hactl_addresses | join(',') }}"
      cluster: "{{ lines | select('match', 'cluster_name:') | map('replace', 'cluster_name:', '') | list }}"
      nodes: "{{ lines | select('match', 'name:') | map('replace', 'name:', '') | list }}"
      configured: "{{ addresses | length > 0 }}"
      member: "{{ addresses | length > 0 and 'UnitFileState=enabled' in hactl_unit.stdout_lines }}"
      running: "{{ 'ActiveState=active' in hactl_unit.stdout_lines }}"
  vars:
    lines: "{{ hactl_conf.stdout_lines | map('split') | map('join') | list }}"
    addresses: "{{ lines | select('match', 'ring') | reject('match', 'ring._addr:(127[.]|::1$|localhost$)') | list }}"

# For all hosts at once: a host that merely dropped out of the play would leave the others to go on without it.
- name: Check that no host belongs to another cluster
  ansible.builtin.assert:
    that: strangers | length == 0
    fail_msg: >-
      the cluster on {{ strangers | map(attribute='inventory') | join(', ') }} is not named '{{ hactl_cluster_name }}';
      correct hactl_cluster_name or the inventory
    quiet: true
  vars:
    strangers: "{{ hactl_configured | rejectattr('cluster', 'eq', [hactl_cluster_name | string]) | list }}"
  run_once: true
