# shellcheck shell=bash
# Six VMs on node3, and the time until they have left it: for the benches that empty a host.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
source "$BENCH/stock.sh"
VMS=(vm1 vm2 vm3 vm4 vm5 vm6)

stock_six() {
    lab up --hosts 3 --stock >/dev/null
    stock_add node3 "${VMS[@]}"
    all_tick
}

hactl_six() {
    lab up --hosts 3 --package "$PACKAGE" >/dev/null
    until_true 60 "hactl is ready" ready
    hactl_add node3
    all_tick
    until_true 60 "hactl is ready" ready
}
