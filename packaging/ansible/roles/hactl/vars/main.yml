# Derived from hactl_host, which tasks/inspect.yml sets on each host. These are evaluated at every use, so they also
# cover the hosts that have joined during the run.
hactl_all: "{{ groups[hactl_group] }}"
hactl_seen: >-
  {{ hactl_all | select('in', ansible_play_batch) | map('extract', hostvars)
     | selectattr('hactl_host', 'defined') | map(attribute='hactl_host') | list }}
hactl_members: "{{ hactl_seen | selectattr('member') | list }}"
hactl_configured: "{{ hactl_seen | selectattr('configured') | list }}"

# The member on which commands for the whole cluster are run.
hactl_admin: "{{ ((hactl_members | selectattr('running') | list) + hactl_members) | first | default({}) }}"

hactl_dry_run: "{{ hactl_probe is skipped }}"
