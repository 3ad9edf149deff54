# The work that hactl does as root, on VMs, pools and hosts.
ha_library(ha_ops FOLDERS create v2v change setup pool report vm backup worker USES ha_job qd_hands)
