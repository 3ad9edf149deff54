#!/bin/bash
# Every kind of job is stopped at each of its steps, and meets a fault there:
#
#   session   its login ends, and hactld restarts; the job completes
#   worker    its process is killed
#   power     its host loses power
#
# After the last two it completes, or `hactl status` shows it as interrupted, and the command that is printed there resolves it.
# Jobs that do not exclude each other meet each fault together.
#
#   jobs.sh [--sample SEED] vms|setup FAULT[,FAULT...] [KIND...]
#
# With --sample, a job is stopped only at every third step. The seeds N, N+1 and N+2 together cover all steps.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-jobs}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
source "$CASES/common/jobs_lib.sh"

VICTIM=node3 VMS=() ROUND=0
declare -A STEP
STRIDE=1 SAMPLE=0
if [[ ${1-} == --sample ]]; then
    STRIDE=3 SAMPLE=${2:?--sample needs a seed}
    shift 2
    say "every third step, with seed $SAMPLE"
fi
cleanup() { [[ ${HACTL_LAB_KEEP-} ]] || lab down >/dev/null; }
diagnose() {
    hactl status || true
    hactl job list | tail -n 30 || true
    on "$VICTIM" sh -c "tail -n 8 /run/*-$ROUND.out" || true
}

check_interrupted() { :; }

# A table has LANES, each a list of kinds, the functions set_up and check_all, and perhaps check_interrupted. For each KIND:
#   before_KIND    prepares the cluster, and sets WORDS to the command
#   after_KIND     checks the result. Its argument is the job's final state, done or cancelled.
# shellcheck source=/dev/null
source "$CASES/common/jobs_${1:?vms or setup}_lib.sh"
(($# < 3)) || LANES=("${*:3}")

# STOPPED has the names of the jobs, and PIDS their workers.
signal_workers() { on "$VICTIM" kill "-$1" "${PIDS[@]}"; }
fault_session() {
    local name
    for name in "${STOPPED[@]}"; do job_hang_up "$name"; done
    on "$VICTIM" systemctl stop hactld
    signal_workers CONT
    on "$VICTIM" systemctl start hactld
}
fault_worker() { signal_workers KILL; }
fault_power() {
    local name
    lab power off "$VICTIM" --hold
    for name in "${STOPPED[@]}"; do
        until_true 120 "$name is a problem while its host is off" job_problem "$name" .text
        expect 0 hactl job show "$(job_of "$name" .id)"
    done
    lab power on "$VICTIM"
}

# A snapshot's worker gets its environment from systemd, which also restarts a deletion.
start() { # KIND STEP
    [[ $1 != snapshot_* ]] || on "$VICTIM" systemctl set-environment "HACTL_JOB_STOP=$2"
    job_start "$1-$ROUND" "$2" "${WORDS[@]}"
    until_true 300 "$1 comes to step $2" job_stands "$1-$ROUND"
    [[ $1 != snapshot_* ]] || on "$VICTIM" systemctl unset-environment HACTL_JOB_STOP
}

unit_has_ended() { [[ $(on "$VICTIM" systemctl show -P ActiveState "hactl-job-$(job_of "$1" .id)") =~ ^(inactive|failed)$ ]]; }

resolve() { # NAME
    local outcome=completed
    until_true 300 "$1 ends" job_is "$1" 'done|interrupted|failed|cancelled'
    : >"$WORK/out"
    if [[ $FAULT == worker && $1 == snapshot_delete-* ]]; then
        until_true 120 "systemd has finished $1" unit_has_ended "$1"
        [[ ! $(snapshots_of snap) ]] || fail "systemd has not repeated $1"
    fi
    if [[ $FAULT != session ]] && job_is "$1" interrupted; then
        job_remedy "$1"
        outcome="interrupted: $(tail -n 2 "$WORK/out" | cut -c 1-100 | paste -sd ' ')"
    fi
    job_is "$1" 'done' || [[ $outcome != completed ]] || fail "$1 is $(job_of "$1" '"\(.state): \(.result)"')"
    cat "$WORK/out" >>"$WORK/remedies"
    "after_${1%-*}" "$(job_of "$1" .state)"
    say "$FAULT, $1, step ${STEP[${1%-*}]}: $outcome"
}

# The kinds of a lane take turns, so that one prepares the cluster for the next. Each stops STRIDE steps later than the last time.
# A kind that ends without stopping has no more steps.
round() {
    local lane kind others name pid
    ROUND=$((ROUND + 1)) STOPPED=() PIDS=()
    for lane in "${!LEFT[@]}"; do
        read -r kind others <<<"${LEFT[lane]}"
        name=$kind-$ROUND
        STEP[$kind]=$((${STEP[$kind]:-$(((SAMPLE + ${#kind}) % STRIDE + 1 - STRIDE))} + STRIDE))
        "before_$kind"
        start "$kind" "${STEP[$kind]}"
        if pid=$(job_pid "$name"); then
            STOPPED+=("$name") PIDS+=("$pid") LEFT[lane]="$others $kind"
            continue
        fi
        if [[ $(on "$VICTIM" cat "/run/$name.exit") != 0 ]] || ((STEP[$kind] < 3)); then fail "$name has ended too early"; fi
        "after_$kind" 'done'
        say "$kind has fewer than ${STEP[$kind]} steps"
        if [[ $others ]]; then LEFT[lane]=$others; else unset "LEFT[lane]"; fi
    done
    ((${#STOPPED[@]})) || return 0
    "fault_$FAULT"
    await_rejoined
    check_interrupted
    for name in "${STOPPED[@]}"; do resolve "$name"; done
    ADMIN=$VICTIM until_true 60 "$VICTIM knows that all jobs have ended" no_open_jobs
    check_all
    assert_once
}

lab down >/dev/null
set_up
mark_ticks
for FAULT in ${2//,/ }; do
    LEFT=("${LANES[@]}") STEP=()
    while ((${#LEFT[@]})); do round; done
done
