# An example. roles/hactl/defaults/main.yml describes the variables.
hactl:
  hosts:
    node1:
      hactl_addresses: [10.0.0.1]
    node2:
      hactl_addresses: [10.0.0.2]
    node3:
      hactl_addresses: [10.0.0.3]
  vars:
    hactl_cluster_name: prod
    hactl_package_file: "{{ playbook_dir }}/hactl.deb"
    hactl_manifest: "{{ playbook_dir }}/cluster.yaml"
    # Define vault_bmc_password in a file that ansible-vault encrypts, such as group_vars/hactl/vault.yml.
    hactl_fence_devices:
      n1:
        agent: fence_ipmilan
        hosts: [node1]
        parameters: {ip: 10.0.9.1, username: admin, lanplus: 1, cipher: 3}
        password: "{{ vault_bmc_password }}"
      n2:
        agent: fence_ipmilan
        hosts: [node2]
        parameters: {ip: 10.0.9.2, username: admin, lanplus: 1, cipher: 3}
        password: "{{ vault_bmc_password }}"
      n3:
        agent: fence_ipmilan
        hosts: [node3]
        parameters: {ip: 10.0.9.3, username: admin, lanplus: 1, cipher: 3}
        password: "{{ vault_bmc_password }}"
