# Helpers for every layer outside the core: child processes, worker threads, XML.
ha_library(ha_base USES PkgConfig::GLIB PkgConfig::GIO PkgConfig::LIBXML Threads::Threads)
