# The migration engine: pre-check, run, watch, settle. options, policy, outcome, side and domain are pure.
add_library(ha_migrate STATIC
    mig_address.c mig_arrival.c mig_bitmap.c mig_busy.c mig_check.c mig_cut.c mig_domain.c mig_error.c mig_host.c mig_host_call.c mig_host_checkpoint.c mig_host_file.c mig_images.c mig_moved.c mig_link.c mig_mend.c mig_moving.c mig_need.c mig_options.c mig_outcome.c mig_policy.c mig_probe.c mig_qemu.c mig_quiet.c mig_room_guard.c mig_run.c mig_sentry.c mig_settle.c
    mig_side.c mig_ssh.c mig_stream.c mig_take.c mig_watch.c mig_witness.c mig_written.c)
target_link_libraries(ha_migrate PUBLIC PkgConfig::GLIB PkgConfig::LIBVIRT ha_core PRIVATE ha_definition ha_xml PkgConfig::LIBVIRT_QEMU Threads::Threads)
