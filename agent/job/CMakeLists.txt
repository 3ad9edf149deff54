# The job runner.
ha_library(ha_job USES ha_cli)
