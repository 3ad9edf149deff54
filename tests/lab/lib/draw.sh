# shellcheck shell=bash
# Rounds of random faults that a seed repeats. Sourced by tests/lab/campaign and by cases, after cases/common/lib.sh.
acts=$WORK/acts

draw_from() { # SEED
    state=$1
    for _ in 1 2 3 4 5; do draw 2; done # seeds side by side begin alike
}

acts_begin() { started_ms=$(now_ms); }

# draw N: DRAWN is 0..N-1. No subshell, which would not move the sequence on.
draw() {
    state=$(((state * 1103515245 + 12345) & 0x7fffffff))
    DRAWN=$(((state >> 8) % $1))
}
pick() { # pick NAME WORD...: the variable NAME becomes one of the words
    local -n picked=$1
    shift
    draw $#
    # shellcheck disable=SC2034
    picked=${*:DRAWN+1:1}
}

act() { # act WHAT COMMAND...: done at once, noted with its time
    local what=$1 status=0
    shift
    printf '   %5.1f s  %s\n' "$(bc -l <<<"($(now_ms) - $started_ms) / 1000")" "$what" | tee -a "$acts"
    "$@" >"$WORK/said" 2>&1 || status=$?
    # shellcheck disable=SC2034 # faults.sh and data.sh read it
    ACT_STATUS=$status
    ((status != 0)) || return 0
    printf '            (ended with %s: %s)\n' "$status" "$(sed '/^$/d' "$WORK/said" | tail -n 1 | cut -c1-240)" | tee -a "$acts"
    act_failed "$what"
}
act_failed() { :; } # WHAT; its output is in $WORK/said. Amid faults, any command may fail.

wait_drawn() { # TENTHS [MORE]: up to so many tenths of a second, and so many more in any case
    draw "$1"
    DRAWN=$((DRAWN + ${2:-0}))
    sleep "$((DRAWN / 10)).$((DRAWN % 10))"
}

# rounds_run PROGRAM ROUNDS MINUTES SEED: `round SEED` so often, or as often as fits into the minutes. A round runs in a shell of
# its own: `fail` ends the round, and not the program. Returns 1 when one failed.
rounds_run() {
    local again=$1 rounds=$2 minutes=$3 seed=$4 failed=() n=0 this until_s
    until_s=$((SECONDS + minutes * 60))
    while ((rounds ? n < rounds : SECONDS < until_s)); do
        this=$((seed + n))
        echo "round $((++n)), seed $this"
        : >"$acts"
        if ! (trap - EXIT && round "$this"); then
            failed+=("$this")
            echo "round FAILED; what was done in it:"
            cat "$acts"
            echo "   again: sudo $again --rounds 1 --seed $this"
        fi
        [[ ! -s $acts ]] || export BEGUN=yes # the lab stands, and the next round mends it; one that did not come so far is made anew
    done
    echo "$n rounds from seed $seed: ${#failed[@]} failed${failed[*]:+ (seeds ${failed[*]})}"
    ((${#failed[@]} == 0))
}
