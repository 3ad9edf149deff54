# The voting rule and the format of the disk's slots. Pure (unit.qd_purity).
ha_library(qd_rule USES PkgConfig::GLIB)
