# What the benches run besides the product itself; not installed.
add_library(plan_spread STATIC plan_spread.c)
target_link_libraries(plan_spread PUBLIC ha_core m)
add_executable(plan-tool plan_tool.c plan_case.c)
target_link_libraries(plan-tool PRIVATE plan_spread PkgConfig::GIO m)
add_executable(sched-tool sched_tool.c)
target_link_libraries(sched-tool PRIVATE ha_io)
add_executable(drain-tool drain_tool.c)
target_link_libraries(drain-tool PRIVATE ha_core)
add_executable(qemu-tool qemu_tool.c) # of qemu-model
target_link_libraries(qemu-tool PRIVATE qemu_model PkgConfig::GIO PkgConfig::JSON)
