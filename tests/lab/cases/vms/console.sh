#!/bin/bash
# vm console: from another host, in both directions, through a migration and a failover, until the VM is stopped.
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
# shellcheck disable=SC2034 # lib.sh reads it
VMS=(talk1 mute1)
guest_of() {
    if [[ $1 == mute1 ]]; then lab guest xml "$1" --kind tiny --off 1; else
        lab guest xml "$1" | sed "s|<serial type='file'>.*</serial>|<serial type='pty'/>|"
    fi
}
sessions=()
cleanup() { ((${#sessions[@]} == 0)) || kill "${sessions[@]}" 2>/dev/null; }

in_terminal() { on "$ADMIN" script -qec "hactl vm console $*" /dev/null; }
open_console() { # NAME ARG...: types what is written to $KEYS
    mkfifo "$WORK/$1.keys"
    exec {KEYS}<>"$WORK/$1.keys"
    in_terminal "${@:2}" <&"$KEYS" >"$WORK/$1" 2>&1 &
    sessions+=($!)
}
# The guest's kernel echoes what is typed; the local terminal does not while virsh has it.
echoes() { # NAME WORD
    printf '%s\n' "$2" >&"$KEYS"
    grep -aq "$2" "$WORK/$1"
}
attached() { # NAME HOST
    until_true 180 "the console is connected to $2" eval "grep -a '^Connected' '$WORK/$1' | tail -n 1 | grep -q 'on $2'"
    until_true 60 "virsh has the terminal" eval "on $ADMIN sh -c 'stty -a <\"/proc/\$(pgrep -n -f \"^virsh.* console\")/fd/0\"' | grep -q -- ' -echo '"
    until_true 60 "the guest on $2 echoes" echoes "$1" "word$RANDOM"
}
ended() { ! kill -0 "$1"; }
await_end() { # PID STATUS
    local status=0
    until_true 120 "the console ends" ended "$1"
    wait "$1" || status=$?
    ((status == $2)) || fail "the console ended with $status, not $2: $(tail -n 5 "$WORK"/{first,second,third} 2>&1)"
}

begin node3
ADMIN=node1
expect 2 hactl vm console talk1 </dev/null
expect_err "not a terminal"
expect 4 in_terminal nobody </dev/null
expect 5 in_terminal mute1 </dev/null
expect_out "no interactive serial console"
say "no terminal, no such VM, no serial port: one error each"

open_console first talk1
attached first node3
expect 0 hactl migrate talk1 --to node1
attached first node1
expect 0 hactl migrate talk1 --to node2
attached first node2
printf '\035' >&"$KEYS"
await_end "${sessions[0]}" 0
say "the console follows two migrations, and Ctrl-] ends it"

open_console second talk1
attached second node2
keys=$KEYS
open_console third talk1
await_end "${sessions[2]}" 1
grep -aq -- --force "$WORK/third" || fail "no remedy: $(<"$WORK/third")"
rm "$WORK/third.keys"
open_console third talk1 --force
until_true 120 "the other console ends" ended "${sessions[1]}"
exec {keys}>&-
attached third node2
say "a second session is refused, and takes over with --force"

lab power off node2
until_true 180 "talk1 is recovered" eval '[[ $(vm_node talk1) == node[13] ]]'
attached third "$(vm_node talk1)"
expect 0 hactl vm stop talk1 --force
await_end "${sessions[3]}" 0
grep -aq "has been stopped" "$WORK/third" || fail "no reason for the end: $(tail -n 5 "$WORK/third")"
expect 5 in_terminal talk1 </dev/null
until_true 240 "node2 is back" hactl_ready
say "it follows a failover, and ends when the VM is stopped"
