# shellcheck shell=bash
# Runs jobs: builds what they need, fills the labs' slots, tries failed jobs once more, and stops at the deadline.
# Each release has a copy of the checkout in build/suite, so the checkout can be edited during a run.

WORK=$TOP/build/suite
STATE=${HACTL_LAB_STATE:-/var/tmp/hactl-lab}
declare -A UNFINISHED=() SLOT_JOB=() SLOT_PID=() SLOT_BEGUN=() SLOT_KEEPS=() BUILT=()
FAILED=()

tell() { printf '%(%H:%M:%S)T %s\n' -1 "$*"; }
tree_of() { echo "$WORK/${CODENAME[$1]}/hactl"; }
log_of() { echo "$WORK/log/${1/\//-}.log"; }
is_late() { ((DEADLINE && EPOCHSECONDS + ${1:-0} > DEADLINE)); } # [SECONDS from now]
needs_machine() { [[ ${LAB[$1]} =~ ^(none|alone|machines)$ ]]; }
releases_for() { if [[ ${LAB[$1]} == mixed ]]; then echo 12 13; else echo "${1#*/}"; fi; }
expected_s() { if [[ ${RESULT[$1]-} == passed* ]]; then echo "${TOOK_S[$1]}"; else echo $((MINUTES[$1] * 60)); fi; }
limit_s() { echo $(((MINUTES[$1] * 4 + 15) * 60)); }

# ---- the copies and their packages ----

copy_tree() { # RELEASE. Files that have not changed keep their times.
    local tree
    tree=$(tree_of "$1")
    mkdir -p "$tree"
    rsync --recursive --links --perms --checksum --delete --exclude=/build --exclude=/.git --exclude="/$RECORD*" "$TOP/" "$tree/"
    rsync --recursive --times --delete "$(git rev-parse --absolute-git-dir)/" "$tree/.git/"
}

# Of everything that the package and its unit tests are made of.
sources_hash() { # RELEASE
    (cd "$(tree_of "$1")" && git ls-files -z --cached --others --exclude-standard -- . ':!tests/suite' ':!tests/run' ':!*.md' \
        ':!tests/lab/cases' ':!tests/lab/lib' ':!tests/lab/machine' ':!tests/lab/selftest' ':!tests/lab/campaign' |
        cat - <(find docs README.md -name '*.md' ! -path "$SUPPORT" -print0) | sort -z |
        xargs -0 sha256sum 2>/dev/null || true) | sha256sum
}

# The releases are built side by side: installing a root and running the unit tests leave a core idle.
build() { # RELEASE...
    local release job dir slot=0
    local -A sources=()
    for release in "$@"; do
        job=package/$release dir=$WORK/${CODENAME[$release]}
        sources[$release]=$(sources_hash "$release")
        UNFINISHED[$job]=yes
        if [[ $(cat "$dir/built" 2>/dev/null) == "${sources[$release]}" && ${RESULT[$job]-} == passed* ]]; then
            record_put "$job" passed "${TOOK_S[$job]}" ''
            unset "UNFINISHED[$job]"
        elif ! is_late; then
            rm -f "$dir/built"
            COMMAND[$job]="BUILT_BEFORE=$([[ ! -e $dir/hactl/build/deb/build.ninja ]] || echo yes) package"
            start $((++slot)) "$job"
        fi
    done
    await_slots 0
    for release in "$@"; do
        job=package/$release
        if [[ ${UNFINISHED[$job]-} || " ${FAILED[*]} " == *" $job "* ]]; then
            [[ " ${SELECTED[*]} " == *" $job "* ]] || SELECTED+=("$job")
        else
            echo "${sources[$release]}" >"$WORK/${CODENAME[$release]}/built"
            BUILT[$release]=yes
        fi
    done
}

# ---- slots: slot N has the labs whose names begin with runN ----

slot_clear() {
    local dir
    for dir in "$STATE/run$1"*; do
        [[ ! -d $dir ]] || "$LAB_PROGRAM" --prefix "${dir##*/}" down 9>&- || tell "the lab ${dir##*/} can't be taken down"
    done
    SLOT_KEEPS[$1]=''
}

lab_kept_by() { # JOB: nothing, unless it hands its lab on
    case ${LAB[$1]} in
        shared | campaigns) echo "shared/${1#*/}" ;;
        machines) [[ ${COMMAND[$1]} != *machines.sh* ]] || echo "machines/${1#*/}" ;;
    esac
}

# Each commit draws new rounds, but a job keeps a seed that has failed until it passes at the first try.
seed_of() { # JOB
    if [[ ${NOTE[$1]-} =~ \(SEED=([0-9]+)\)$ ]]; then echo "${BASH_REMATCH[1]}"; else echo $((16#${COMMIT:0:4})); fi
}

start() { # SLOT JOB
    local slot=$1 job=$2 name=${2%/*} release=${CODENAME[${2#*/}]} keeps log other seed
    keeps=$(lab_kept_by "$job") seed=$(seed_of "$job")
    [[ $keeps && ${SLOT_KEEPS[$slot]-} == "$keeps" ]] || slot_clear "$slot"
    if needs_machine "$job"; then for other in $(seq 2 "$LABS"); do slot_clear "$other"; done; fi
    log=$(log_of "$job")
    [[ ! -e $log ]] || mv "$log" "$log.before"
    : >"$log.verdicts"
    (
        cd "$(tree_of "${job#*/}")" || exit
        export HACTL_LAB_PREFIX=run$slot HACTL_LAB_RELEASE=$release HACTL_PACKAGES=$WORK HACTL_VERDICTS=$log.verdicts
        export CHUNK=${name##*.} SEED=$seed
        [[ $name == package ]] || HACTL_PACKAGE=$(echo "$WORK/$release"/hactl_*.deb)
        export HACTL_PACKAGE
        # Labs that share the cores get longer timeouts, and guests that tick less often.
        if ((LABS > 1)) && ! needs_machine "$job"; then export HACTL_LAB_BESIDE=yes; fi
        exec setsid bash -euo pipefail -c "source tests/suite/commands.sh; ${COMMAND[$job]}"
    ) </dev/null >"$log" 2>&1 9>&- &
    SLOT_PID[$slot]=$! SLOT_JOB[$slot]=$job SLOT_BEGUN[$slot]=$SECONDS SLOT_KEEPS[$slot]=$keeps
}

slot_end() { # SLOT: ends its job, which gets a minute to clean up
    local pid=${SLOT_PID[$1]} end=$((SECONDS + 60))
    kill -TERM -- "-$pid" 2>/dev/null || true
    while kill -0 "$pid" 2>/dev/null && ((SECONDS < end)); do sleep 0.2; done
    kill -KILL -- "-$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
    unset "SLOT_PID[$1]"
    slot_clear "$1"
}

verdicts() { sed -n "s/^$2 //p" "$1.verdicts" | sort -u | paste -sd ' '; } # LOG KIND

finish() { # SLOT STATUS
    local job=${SLOT_JOB[$1]} log result=failed note
    log=$(log_of "$job")
    if [[ $(verdicts "$log" broken) ]]; then
        note="broken: $(verdicts "$log" broken)"
    elif [[ $2 == timeout ]]; then
        note="it did not end within $(limit_s "$job") s"
        cat "$log.processes" >>"$log"
    elif (($2 == 77)); then
        result=skipped note=$(tail -n 1 "$log")
    elif (($2 != 0)); then
        note=$(sed -nE '/FAILED[: ] *[^ ]|FAIL  |\((Failed|Timeout)\)/ { s/^ *(FAILED: )?//p; q }' "$log")
        : "${note:=$(sed -n '/error:/ { p; q }' "$log")}"
        : "${note:=exit status $2: $(tail -n 1 "$log")}"
    elif [[ $(verdicts "$log" skipped) ]]; then
        result=skipped note=$(verdicts "$log" skipped)
    elif [[ $(verdicts "$log" expected) ]]; then
        result='expected failure' note=$(verdicts "$log" expected)
    else
        result=passed note=''
    fi
    note=${note//$TOP\//}
    note=$(tr -c '[:print:]' ' ' <<<"${note:0:160}" | sed 's/ *$//')
    [[ $result != failed || ${COMMAND[$job]} != *SEED* ]] || note+=" (SEED=$(seed_of "$job"))"
    record_put "$job" "$result" $((SECONDS - SLOT_BEGUN[$1])) "$note"
    unset "UNFINISHED[$job]"
    tell "$(record_line "$job")"
    [[ $result == failed ]] || return 0
    FAILED+=("$job")
    tell "its log: ${log#"$TOP"/}"
    [[ ! ${CI-} ]] || tail -n 200 "$log"
}

show_processes() { ps --forest --sid "$1" -o pid,etime,stat,wchan:24,args || true; } # SESSION: where a job hangs

await_slots() { # N: until at most N jobs run
    local slot status
    while :; do
        for slot in "${!SLOT_PID[@]}"; do
            if ! kill -0 "${SLOT_PID[$slot]}" 2>/dev/null; then
                status=0
                wait "${SLOT_PID[$slot]}" || status=$?
                unset "SLOT_PID[$slot]"
                finish "$slot" "$status"
            elif is_late || ((SECONDS - SLOT_BEGUN[$slot] > $(limit_s "${SLOT_JOB[$slot]}"))); then
                show_processes "${SLOT_PID[$slot]}" >"$(log_of "${SLOT_JOB[$slot]}").processes"
                slot_end "$slot"
                if ! is_late || [[ $(verdicts "$(log_of "${SLOT_JOB[$slot]}")" broken) ]]; then finish "$slot" timeout; fi
            fi
        done
        ((${#SLOT_PID[@]} > $1)) || return 0
        sleep 1
    done
}

run_jobs() { # AT_ONCE JOB...
    local at_once=$1 job slot release
    for job in "${@:2}"; do
        for release in $(releases_for "$job"); do [[ ${BUILT[$release]-} ]] || continue 2; done
        if needs_machine "$job"; then await_slots 0; else await_slots $((at_once - 1)); fi
        ! is_late "$(expected_s "$job")" || continue
        [[ ! ${OPTIONAL[$job]-} || ! ${UNFINISHED[$job]-} ]] || ((SECONDS < OPTIONAL[$job])) || continue # a retry is never left out
        for ((slot = 1; ; slot++)); do [[ ${SLOT_PID[$slot]-} ]] || break; done
        start "$slot" "$job"
        ! needs_machine "$job" || await_slots 0
    done
    await_slots 0
    for slot in $(seq 2 "$LABS"); do slot_clear "$slot"; done
}

# Jobs that can use the same lab follow each other. Debian 13 is first. Of those with a lab of their own the longest
# is first, so that the slots end together.
in_order() {
    local job weight
    local -A rank=([shared]=2 [own]=3 [mixed]=3 [alone]=4 [none]=4 [machines]=5 [campaigns]=6)
    for job in "$@"; do
        [[ $job != package/* ]] || continue
        if [[ ${LAB[$job]} =~ ^(own|mixed)$ ]]; then weight=${MINUTES[$job]}; else weight=${job#*/}; fi
        echo "$([[ ${LAB[$job]}/${IN_CI[$job]-} == none/always ]] && echo 1 || echo "${rank[${LAB[$job]}]}") $weight $job"
    done | sort --stable -k1,1n -k2,2nr | cut -d ' ' -f 3
}

stop_all() {
    local slot
    for slot in "${!SLOT_PID[@]}"; do slot_end "$slot"; done
    for slot in {1..9}; do slot_clear "$slot"; done
}

schedule() { # JOB...
    local job release releases jobs again=()
    (($#)) || return 0
    mkdir -p "$WORK/log" "$STATE"
    exec 9>"$STATE/.suite.lock"
    flock --nonblock 9 || die "another tests/run is at work on this machine; wait for it to end"
    "$TOP/packaging/install-deps" 9>&-
    for job in "$@"; do UNFINISHED[$job]=yes; done
    releases=$(for job in "$@"; do releases_for "$job"; done | xargs -n 1 | sort -ur)
    for release in $releases; do copy_tree "$release"; done
    LAB_PROGRAM=$(tree_of "$release")/tests/lab/lab
    trap stop_all EXIT
    trap 'exit 130' INT TERM HUP
    stop_all # what a killed run left
    tell "$# cases of commit $COMMIT; their logs are in ${WORK#"$TOP"/}/log"
    # shellcheck disable=SC2086
    build $releases
    mapfile -t jobs < <(in_order "$@")
    run_jobs "$LABS" "${jobs[@]}"
    # A shared machine has slow minutes, so a failed lab case gets a second try, with no other lab beside it.
    for job in "${FAILED[@]}"; do [[ ! $RETRY || ${LAB[$job]} == none ]] || is_broken "$job" || again+=("$job"); done
    run_jobs 1 "${again[@]}"
    stop_all
    trap - EXIT
}
