# hactld's sensors of its host's hardware: they fetch, agent/health reads, the core judges.
ha_library(ha_sensor USES ha_io ha_health)
