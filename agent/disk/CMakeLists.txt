# Copies of disks to other storage. rule, job, place and domain are pure.
ha_library(ha_disk_copy USES ha_io)
