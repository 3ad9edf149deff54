- name: Check the inventory
  ansible.builtin.assert:
    that:
      - inventory_hostname in groups[hactl_group] | default([])
      - hactl_addresses is not string and hactl_addresses | length > 0
    fail_msg: >-
      {{ inventory_hostname }} must be in the inventory group '{{ hactl_group }}', and needs a list of its
      addresses in hactl_addresses
    quiet: true

# ansible_check_mode reflects only --check, not a play's or block's check_mode. Ansible skips commands in either case.
- name: Detect check mode
  ansible.builtin.command: /bin/true
  register: hactl_probe
  changed_when: false

- name: Install hactl
  ansible.builtin.import_tasks: install.yml

- name: Inspect the host
  ansible.builtin.import_tasks: inspect.yml

# Before a host joins: from then on it may have to fence another host.
- name: Store the fence passwords
  ansible.builtin.import_tasks: passwords.yml

- name: Form the cluster
  ansible.builtin.import_tasks: cluster.yml

# In check mode there may be no cluster to ask yet.
- name: Configure the cluster
  when: hactl_members | length > 0
  block:
    - name: Add the fence devices
      ansible.builtin.include_tasks: fence.yml
      when: hactl_fence_devices | length > 0

    - name: Apply the manifest
      ansible.builtin.include_tasks: manifest.yml
      when: hactl_manifest | length > 0
