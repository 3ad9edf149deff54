# Disk images, and which image is based on which.
ha_library(ha_image USES ha_definition ha_state)
