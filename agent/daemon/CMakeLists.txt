# hactld's composition: adapters, wire and core wired together; nothing is decided here.
ha_library(ha_daemon USES ha_disk_copy ha_sensor)
