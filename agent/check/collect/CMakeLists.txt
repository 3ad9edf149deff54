# Collects the facts for hactl check.
ha_library(ha_collect USES ha_check ha_disk_copy)
