# shellcheck shell=bash
# Did each restart in a campaign's round have a cause? Sourced by tests/lab/campaign; restarts.jq decides.

EXCUSE_GRACE_MS=30000 # for Pacemaker, or a guest, to act on what has happened

excuses_begin() { : >"$WORK/excuses"; }

# excusing "VM..." HOST|'' FAULT|'' COMMAND...: each VM may be restarted once, if its QEMU on HOST ends while COMMAND runs or just after.
# With a FAULT of tests/suite/faults, that restart is an expected failure.
excusing() {
    local from_ms
    from_ms=$(lab ticks now)
    "${@:4}"
    excuse "$1" "$2" "$3" "$from_ms"
}
excuse() { # "VM..." HOST|'' FAULT|'' FROM_MS
    local vm until_ms
    until_ms=$(($(lab ticks now) + EXCUSE_GRACE_MS * $(slowness)))
    for vm in $1; do
        printf '{"vm": "%s", "host": "%s", "fault": "%s", "from_ms": %d, "until_ms": %d}\n' "$vm" "$2" "$3" "$4" "$until_ms" >>"$WORK/excuses"
    done
}

assert_restarts_explained() { # after assert_once
    local fault text
    jq -r --argjson since "$SINCE" --slurpfile excuses "$WORK/excuses" -f "$CASES/../lib/restarts.jq" "$WORK/watch" >"$WORK/restarts" ||
        fail "the watcher's report can't be read"
    while read -r fault text; do
        [[ $fault != unexplained ]] ||
            broken "$text: $(jq -c --arg vm "${text%% *}" '{qemus: [.qemus[] | select(.vm == $vm)], power: .power[-8:]}' "$WORK/watch")"
        expected_failure "$fault" "$text"
    done <"$WORK/restarts"
}
