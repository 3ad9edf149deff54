# The files that hactl's programs share on a host.
add_library(ha_state STATIC hk_places.c hk_routes.c hk_ticket.c st_backlog.c st_file.c st_hold.c st_mover.c)
target_link_libraries(ha_state PUBLIC ha_core PkgConfig::GLIB)
