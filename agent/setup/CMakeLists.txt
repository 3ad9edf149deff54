# Making a cluster out of plain hosts: corosync's configuration, the invitation to it, and a host's own files and services.
ha_library(ha_setup USES ha_migrate PkgConfig::GNUTLS)
