# The inventory group that lists all hosts of the cluster.
hactl_group: hactl

hactl_cluster_name: hactl

# For each host: a list of its addresses, one for each corosync link.
hactl_addresses: []

# The package, as a file on the control node. If this is empty, hactl is installed from the hosts' repositories.
hactl_package_file: ""

# Fence devices by name. Each has an agent, and optionally hosts (a list), parameters (a dictionary) and a password.
# The password is written to /etc/hactl/fence/NAME.password on every host, as 'hactl fence add --ask-password' does.
hactl_fence_devices: {}

# A manifest on the control node. If this is empty, none is applied.
hactl_manifest: ""

# Files and directories on the control node that the manifest refers to. They are copied beside it.
hactl_manifest_files: []

# Further options for 'hactl apply', such as --prune.
hactl_apply_options: []

# How long to wait for quorum.
hactl_timeout: 5m
