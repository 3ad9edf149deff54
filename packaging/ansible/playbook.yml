# Sets up a hactl cluster on the hosts of the inventory group "hactl". See /usr/share/doc/hactl/integration.md.
#   ansible-playbook -i inventory.yml playbook.yml
- name: Set up the hactl cluster
  hosts: hactl
  become: true
  roles:
    - hactl
