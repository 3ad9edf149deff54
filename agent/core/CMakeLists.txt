# Pure decisions: no clock, no I/O, no threads, no logging (unit.core-purity proves it).
ha_library(ha_core FOLDERS util problem model settings fencing storage migration history ground plan rules requests entry
    USES PkgConfig::GLIB m)
