# shellcheck shell=bash
# Exit status 0 means that a command has reached its goal. Sourced by tests/lab/campaign; claims.jq decides by the watcher's record.

claims_begin() { CLAIMS=$(mktemp -d -p "$WORK"); } # a failed round's commands may still be running

# A goal is a command that prints {"host": H}: the VMs that ran on H have left; or {"host": H, "vm": V}: V has come to H.
emptied() { printf '{"host": "%s"}\n' "$1"; }
arrived() { printf '{"host": "%s", "vm": "%s"}\n' "$1" "$2"; }
returned() { for vm in "${@:2}"; do arrived "$1" "$vm"; done; } # HOST VM...
balanced() { events_since "$1" | jq -c '.[] | select(.kind == "move-begun" and .reason == "balance") | {host: .to, vm}'; }

# claiming "GOAL" COMMAND...: run it. If it succeeds, it has claimed the goal.
claiming() {
    local from_ms until_ms
    from_ms=$(lab ticks now)
    "${@:2}" || return
    until_ms=$(lab ticks now)
    # shellcheck disable=SC2086 # a command and its words
    $1 | jq -c --arg command "${*:2}" --argjson from "$from_ms" --argjson until "$until_ms" \
        '. + {command: $command, from_ms: $from, until_ms: $until}' >>"$CLAIMS/made" || true # the events may be out of reach by now
}

# follow "GOAL" COMMAND...: the same in the background, while the faults happen. FOLLOWED is the file that gets its exit status.
follow() {
    local file
    file=$(mktemp -p "$CLAIMS" command.XXXXXX)
    {
        local status=0
        claiming "$@" >"$file-said" 2>&1 || status=$?
        echo "$status" >"$file"
    } </dev/null >/dev/null 2>&1 &
    FOLLOWED=$file
}

is_under_way() { [[ -s $FOLLOWED ]] || events_since "$1" | jq -e 'any(.[]; .kind | test("^((drain|return|move)-begun|drain-cancelled)$"))'; }

# is_taken "GOAL" COMMAND...: follow it. Fails if the command does so before its work is under way.
is_taken() {
    local before
    before=$(last_event)
    follow "$@"
    (until_true 120 "'${*:2}' begins or ends" is_under_way "$before") || return # the caller shows the output
    [[ ! -s $FOLLOWED || $(<"$FOLLOWED") == 0 ]] || { cat "$FOLLOWED-said" && false; }
}

all_commands_have_ended() { [[ -z $(find "$CLAIMS" -name 'command.??????' -empty) ]]; }

assert_claims_true() { # when nothing is drained or moving any more
    local untrue
    until_true 120 "the commands of this round have ended" all_commands_have_ended
    [[ -s $CLAIMS/made ]] || return 0
    assert_once
    untrue=$(jq -r --slurpfile claims "$CLAIMS/made" -f "$CASES/../lib/claims.jq" "$WORK/watch") || fail "the watcher's report can't be read"
    [[ -z $untrue ]] || fail "$untrue"
}
