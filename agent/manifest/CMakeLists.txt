# The manifest: YAML to HaManifest and back, with the place of every problem. Used by hactl; opens no connection.
ha_library(ha_manifest USES ha_definition PkgConfig::YAML)
