# shellcheck shell=bash
# shellcheck disable=SC2034 # schedule.sh and record.sh read its tables
# The table of cases, and the choice among them. A job is one case on one release: NAME/12 or NAME/13.

JOBS=()
declare -A LAB=() IN_CI=() MINUTES=() COMMAND=()
declare -A OPTIONAL=() # the jobs that CI may leave out, each with the age of the run in seconds after which it is not begun
declare -A CODENAME=([12]=bookworm [13]=trixie)
CI_LATE_S=${HACTL_CI_LATE_S:-$((45 * 60))}
ROTATION_UNTIL_S=$((35 * 60))
ROTATION_CASES=3
ROTATION_CASE_S=240
CHUNKS_IN_ALL=3 # of each campaign

debian_number() {
    case $1 in
        12 | bookworm) echo 12 ;;
        13 | trixie) echo 13 ;;
        *) return 1 ;;
    esac
}

cases_load() {
    local name releases lab ci minutes command names one release script
    while read -r name releases lab ci minutes command; do
        [[ $name && $name != '#'* ]] || continue
        names=("$name")
        [[ $name != *'*'* ]] || mapfile -t names < <(seq -f "${name%\**}.%g" "${name#*\*}")
        for one in "${names[@]}"; do
            script=("$TOP"/tests/lab/cases/*/"$one.sh")
            for release in ${releases//,/ }; do
                JOBS+=("$one/$release")
                LAB[$one/$release]=$lab MINUTES[$one/$release]=$minutes COMMAND[$one/$release]=${command:-${script[0]#"$TOP"/}}
                [[ $ci != *$release* ]] || IN_CI[$one/$release]=always
                [[ $ci != *"($release)"* ]] || IN_CI[$one/$release]=in_time
            done
        done
    done <"$TOP/tests/suite/cases"
}

group_of() {
    case ${LAB[$1]}/${IN_CI[$1]-} in
        none/?*) echo unit ;;
        */?*) echo lab ;;
        machines/) echo machines ;;
        campaigns/) echo campaigns ;;
        *) echo long ;;
    esac
}

is_in_all() { [[ ${LAB[$1]} != campaigns || ! $1 =~ \.([0-9]+)/ ]] || ((BASH_REMATCH[1] <= CHUNKS_IN_ALL)); }

select_jobs() { # RELEASE NAME...: sets SELECTED, in the order of the table. RELEASE may be empty.
    local release=$1 job name group
    local -A matched=()
    SELECTED=()
    for job in "${JOBS[@]}"; do
        [[ ! $release || $job == */"$release" ]] || continue
        group=$(group_of "$job")
        for name in "${@:2}"; do
            [[ $name == all || $name == "$group" || $name == "${LAB[$job]}" || $job == "$name" || $job == "$name"[/.]* ]] || continue
            [[ $name != all ]] || is_in_all "$job" || continue
            matched[$name]=yes
            [[ ${SELECTED[*]: -1} == "$job" ]] || SELECTED+=("$job")
        done
    done
    for name in "${@:2}"; do
        [[ ${matched[$name]-} ]] || die "there is no case or group '$name'${release:+ on Debian $release}; 'tests/run report' lists the cases"
    done
}

# CI's cases, and a few long lab cases, by a hash of the commit and their names. Those are meant to find regressions, so they have passed before.
select_ci() { # RELEASE
    local job
    select_jobs "$1" unit lab
    for job in "${SELECTED[@]}"; do [[ ${IN_CI[$job]} == always ]] || OPTIONAL[$job]=$CI_LATE_S; done
    for job in $(rotation_ranks "$1" | sort | awk -v n="$ROTATION_CASES" 'NR <= n { print $2 }'); do
        SELECTED+=("$job")
        OPTIONAL[$job]=$ROTATION_UNTIL_S
    done
}

rotation_ranks() { # RELEASE
    local job
    for job in "${JOBS[@]}"; do
        [[ (! $1 || $job == */"$1") && ${RESULT[$job]-} == passed && ${LAB[$job]} != none && $(group_of "$job") == long ]] || continue
        ((TOOK_S[$job] > ROTATION_CASE_S)) || echo "$(sha256sum <<<"$COMMIT $job" | cut -c1-16) $job"
    done
}
