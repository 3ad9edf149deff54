# The migration engine: pre-check, run, watch, settle. options, policy, outcome, side and domain are pure.
ha_library(ha_migrate USES ha_image PkgConfig::LIBVIRT_QEMU PkgConfig::ZSTD)
