# protobuf-c <-> core types: bounded, every refusal with its reason.
ha_library(ha_wire USES ha_proto ha_core)
