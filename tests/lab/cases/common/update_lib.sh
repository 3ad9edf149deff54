# shellcheck shell=bash
# What the cases of `hactl update` share.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/shutdown_lib.sh"
source "$CASES/common/repository.sh"

update_state() { hactl update list --json | jq -r '.updates[-1].state'; }
update_is() { [[ $(update_state) == "$1" ]]; }
