# shellcheck shell=bash
# The releases of Debian that hactl is tested on.

# shellcheck disable=SC2034
RELEASES=(bookworm trixie)

machine_release() { sed -n 's/^VERSION_CODENAME=//p' /etc/os-release; }

# What the hosts have unless a lab asks for another release.
default_release() { echo "${HACTL_LAB_RELEASE:-$(machine_release)}"; }
