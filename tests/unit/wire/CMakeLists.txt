# The tests of agent/wire.
ha_unit_test(wire_access ha_wire)
ha_unit_test(wire_call ha_wire)
ha_unit_test(wire_cast ha_wire)
ha_unit_test(wire_cast_refusals ha_wire)
ha_unit_test(wire_fence ha_wire)
ha_unit_test(wire_firmware ha_wire)
ha_unit_test(wire_frame ha_wire)
ha_unit_test(wire_group ha_wire)
ha_unit_test(wire_history ha_wire)
ha_unit_test(wire_manifest ha_wire)
ha_unit_test(wire_record ha_wire)
ha_unit_test(wire_released ha_wire)
ha_unit_test(wire_result ha_wire)
ha_unit_test(wire_schema ha_wire PkgConfig::JSON)
ha_unit_test(wire_view ha_wire)

# Updates the properties in docs/schema that come from the records' tables.
add_custom_target(reference-schemas COMMAND ${CMAKE_COMMAND} -E env HACTL_UPDATE_GOLDEN=1 $<TARGET_FILE:test_wire_schema>
    DEPENDS test_wire_schema)
