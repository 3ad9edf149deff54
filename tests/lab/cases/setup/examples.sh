#!/bin/bash
# Types the examples of README.md into a terminal of 100 columns, prints what they show, and compares the README with that.
source "$(dirname "$0")/../common/alert_lib.sh"

VMS=(db1 web1 web2)
guest_of() { lab guest xml "$1" --kind light; }

# What stays on the screen of a program that redraws its last lines.
render() { perl -0777 -pe 's/\r//g; 1 while s/\A(.*?)\e\[(\d+)[AF]/my ($text, $n) = ($1, $2); $text =~ s{(?:.*\n){$n}.*\z}{}r/se; s/\e\[[0-9;?]*[a-zA-Z]//g'; }
type_in() { # COMMAND
    echo "# $1"
    on node1 script -qec "stty cols 100 rows 50; TERM=xterm NO_COLOR=1 $1" /dev/null </dev/null | render | tee -a "$WORK/transcript" ||
        [[ $1 == 'hactl status' ]] || fail "'$1' has failed"
}
example() { # NUMBER
    local command
    awk -v wanted="$1" '/^```/ { inside = /text examples/ && ++n == wanted } inside && sub(/^# /, "")' "$CASES/../../../README.md" >"$WORK/commands"
    [[ -s $WORK/commands ]] || fail "the README has no example $1"
    mapfile -t commands <"$WORK/commands"
    for command in "${commands[@]}"; do type_in "$command"; done
}
are_apart() { all_run && [[ $(vm_node web1) != "$(vm_node web2)" ]]; }
# Until hactld has measured the VMs' CPU time, a plan gives its reasons in other words.
plans_by_load() { hactl drain node3 --dry-run | grep 'CPU .* busy'; }
evacuated() { events_since "$FIRST_EVENT" | jq -e 'any(.[]; .kind == "evacuation-done")'; }

begin_watched
example 1
until_true 120 "the group's VMs run on different hosts" are_apart
until_true 300 "the load is measured" plans_by_load
example 2
empty node3 || fail "the drain has left VMs"
expect 0 hactl undrain node3 --return
until_true 120 "all VMs run" all_run
lab bmc node3 memory-error
until_true 120 "node3 is evacuated" evacuated
example 3
repaired node3
assert_no_restart
check_samples examples "$WORK/transcript"
