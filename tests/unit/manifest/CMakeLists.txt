# The tests of agent/manifest.
ha_unit_test(apply_scale ha_io ha_manifest)
ha_unit_test(manifest_file ha_manifest)
ha_unit_test(manifest_read ha_manifest)
ha_unit_test(manifest_write ha_manifest)
