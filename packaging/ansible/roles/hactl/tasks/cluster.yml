# A host that is down, or that --limit or serial leaves out, may be running the cluster.
- name: Check that a new cluster may be created
  ansible.builtin.assert:
    that:
      - hactl_seen | length == hactl_all | length
      - hactl_configured | length < 2
    fail_msg: >-
      no host in this run is a member of a hactl cluster, and a new one is created only if all hosts of the group
      '{{ hactl_group }}' take part and have no cluster yet; include a member or all hosts in the run, or adopt an
      existing Pacemaker cluster with 'hactl init' and 'systemctl enable --now hactld'
    quiet: true
  when: hactl_members | length == 0
  run_once: true

- name: Report the hosts that would join
  ansible.builtin.debug:
    msg: "{{ hactl_host.name }} would become a member of the cluster {{ hactl_cluster_name }}"
  changed_when: true
  when: hactl_dry_run and not hactl_host.member

- name: Create and join the cluster
  when: not hactl_dry_run
  block:
    # A single configured host is one on which this command was interrupted.
    - name: Create the cluster
      ansible.builtin.command:
        argv: "{{ ['hactl', 'init', '--name', hactl_cluster_name | string] + hactl_seen | map(attribute='argument') | list }}"
      delegate_to: "{{ (hactl_configured + hactl_seen)[0].inventory }}"
      register: hactl_init
      changed_when: true
      when: hactl_members | length == 0
      run_once: true

    - name: Record the first member
      ansible.builtin.set_fact:
        hactl_host: "{{ hactl_host | combine({'member': true, 'nodes': hactl_seen | map(attribute='name') | list}) }}"
      when: hactl_init is changed and inventory_hostname == (hactl_configured + hactl_seen)[0].inventory

    - name: Join the hosts that the cluster already lists
      ansible.builtin.include_tasks: join.yml
      vars:
        hactl_joining: "{{ hactl_listed }}"
      when: hactl_listed | length > 0

    # One at a time, because each host that is listed but has not joined counts against quorum.
    - name: Add further hosts
      ansible.builtin.include_tasks: add.yml
      loop: "{{ hactl_seen | rejectattr('member') | map(attribute='inventory') | list }}"
      loop_control:
        loop_var: hactl_new

    - name: Wait for quorum, and apply the recommended settings
      ansible.builtin.command:
        argv: [hactl, init, "--timeout={{ hactl_timeout }}"]
      delegate_to: "{{ hactl_admin.inventory | default(inventory_hostname) }}"
      register: hactl_settings
      changed_when: "'settings: set:' in hactl_settings.stdout"
      run_once: true
  vars:
    hactl_listed: >-
      {{ hactl_seen | rejectattr('member') | selectattr('name', 'in', hactl_admin.nodes)
         | map(attribute='inventory') | list }}
