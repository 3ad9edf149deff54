# The files that hactl's programs share on a host.
ha_library(ha_state USES ha_core)
