# shellcheck shell=bash
# The record: the latest result of each job, one line each, with tabs between the fields.

RECORD=tests/suite/record.tsv
SUPPORT=docs/support.md # its tables show the record to admins
PRODUCT=(agent resource-agents quorum proto packaging ':!packaging/debian/changelog')
RESULTS=(passed 'passed on retry' 'expected failure' failed skipped 'not run')
declare -A RESULT=() TOOK_S=() AT_COMMIT=() ON_DAY=() NOTE=()

git() { command git -c safe.directory='*' "$@"; }

# The last commit that changed more than the record. With uncommitted changes, a plus sign and their hash follow.
tested_commit() {
    local commit
    commit=$(git log -1 --format=%H -- . ":!$RECORD" ":!$SUPPORT") || die "$TOP is not a git checkout"
    printf '%s' "${commit:0:8}"
    [[ $(git status --porcelain -- . ":!$RECORD" ":!$SUPPORT") ]] || return 0
    printf '+%s' "$({
        git diff --binary HEAD -- . ":!$RECORD" ":!$SUPPORT"
        git ls-files -z --others --exclude-standard -- . ":!$RECORD" ":!$SUPPORT" | xargs -0r sha256sum
    } | sha256sum | cut -c1-6)"
}

record_load() {
    local name release result seconds commit day note job
    [[ -e $TOP/$RECORD ]] || return 0
    while IFS=$'\t' read -r name release result seconds commit day note; do
        [[ $name && $name != '#'* ]] || continue
        [[ $seconds =~ ^[0-9]+$ && $day ]] || die "$RECORD has a damaged line that begins with '$name'; correct or delete that line"
        job=$name/$release
        RESULT[$job]=$result TOOK_S[$job]=$seconds AT_COMMIT[$job]=$commit ON_DAY[$job]=$day NOTE[$job]=$note
    done < <(tr -d '\r' <"$TOP/$RECORD" && echo)
}

record_save() {
    local job new=$TOP/$RECORD.new
    {
        printf '# case\tDebian\tresult\tseconds\tcommit\tdate\tnote\n'
        for job in "${JOBS[@]}"; do
            [[ ${RESULT[$job]-} ]] || continue
            printf '%s\t%s\t%s\t%s\t%s\t%s%s\n' "${job%/*}" "${job#*/}" "${RESULT[$job]}" "${TOOK_S[$job]}" "${AT_COMMIT[$job]}" \
                "${ON_DAY[$job]}" "${NOTE[$job]:+$'\t'${NOTE[$job]}}"
        done
    } >"$new"
    chown --reference="$TOP/tests/suite/cases" "$new"
    mv "$new" "$TOP/$RECORD"
}

# Has the product changed since the job's result? Tests and the manual do not count.
is_older() { # JOB
    ! is_current "$1" && ! git -C "$TOP" diff --quiet "${AT_COMMIT[$1]}" -- "${PRODUCT[@]}" 2>/dev/null
}

support_cell() { # RELEASE NAME...
    local name job results='' age=''
    for name in "${@:2}"; do
        [[ " ${JOBS[*]}" == *" $name"[/.]* ]] || die "$SUPPORT names the case '$name', which does not exist"
        for job in "$name" "$name".{1..20}; do
            [[ ${LAB[$job/$1]-} ]] || continue
            results+=/${RESULT[$job/$1]:-not run}
            if [[ ! $age && ${RESULT[$job/$1]-} == passed* ]] && is_older "$job/$1"; then age=' (older code)'; fi
        done
    done
    case $results in
        '') echo - ;;
        *failed*) echo failed ;;
        *expected*) echo 'open fault' ;;
        *passed*) if [[ $results =~ not\ run|skipped ]]; then echo "partly run$age"; else echo "passed$age"; fi ;;
        *) echo 'not run' ;;
    esac
}

# A row that ends with the names of cases gets their results in the two cells before those.
support_save() {
    local line names cells page='' row='^(.*\|)[^|]*\|[^|]*\| ((`[a-z0-9_]+` )+)\|$'
    while IFS= read -r line; do
        if [[ $line =~ $row ]]; then
            read -ra names <<<"${BASH_REMATCH[2]//\`/}"
            cells=$(support_cell 12 "${names[@]}" && support_cell 13 "${names[@]}")
            line="${BASH_REMATCH[1]} ${cells/$'\n'/ | } | ${BASH_REMATCH[2]}|"
        fi
        page+=$line$'\n'
    done <"$TOP/$SUPPORT"
    printf '%s' "$page" >"$TOP/$SUPPORT"
}

is_current() { [[ ${AT_COMMIT[$1]-} == "$COMMIT" ]]; }
is_broken() { is_current "$1" && [[ ${NOTE[$1]} == 'broken: '* ]]; }

record_wants() { # new|any|unpassed|since JOB
    case $1 in
        new) ! is_current "$2" ;;
        unpassed) [[ ${RESULT[$2]-} != passed* ]] ;;
        since) [[ ${RESULT[$2]-} != passed* ]] || ! git merge-base --is-ancestor "$SINCE" "${AT_COMMIT[$2]}" 2>/dev/null ;;
    esac
}

# record_put JOB RESULT SECONDS NOTE. On one commit, a later pass does not hide a failure, and nothing takes back a broken promise.
record_put() {
    local job=$1 result=$2 note=$4
    ! is_broken "$job" || return 0
    if is_current "$job" && [[ $result == passed && ${RESULT[$job]} =~ ^(failed|passed on retry)$ ]]; then
        result='passed on retry' note=${NOTE[$job]}
    elif is_current "$job" && [[ $result == passed && ${RESULT[$job]} == 'expected failure' ]]; then
        result=${RESULT[$job]} note=${NOTE[$job]}
    fi
    RESULT[$job]=$result TOOK_S[$job]=$3 AT_COMMIT[$job]=$COMMIT NOTE[$job]=$note
    printf -v "ON_DAY[$job]" '%(%F)T' -1
    record_save
}

record_line() { # JOB
    printf '%-22s %-6s  %-16s %7s  %-8s  %s\n' "${1%/*}" "${1#*/}" "${RESULT[$1]:-not run}" "${TOOK_S[$1]:+${TOOK_S[$1]} s}" \
        "${AT_COMMIT[$1]-}" "${NOTE[$1]-}" | sed 's/ *$//'
}

record_report() { # JOB...
    local job release result line current fault text met
    local -A count
    printf '%-22s %-6s  %-16s %7s  %-8s  %s\n' CASE DEBIAN RESULT TIME COMMIT NOTE
    for job in "$@"; do record_line "$job"; done
    echo
    for release in 12 13; do
        count=() line='' current=0
        for job in "$@"; do
            [[ $job == */$release ]] || continue
            result=${RESULT[$job]:-not run}
            count[$result]=$((${count[$result]:-0} + 1))
            ! is_current "$job" || current=$((current + 1))
        done
        for result in "${RESULTS[@]}"; do line+=${count[$result]:+${count[$result]} $result, }; done
        [[ ! $line ]] || echo "Debian $release: ${line%, }; $current of these results are from this commit, $COMMIT"
    done
    while read -r fault text; do
        met=$(for job in "$@"; do [[ ${RESULT[$job]-} != 'expected failure' || " ${NOTE[$job]} " != *" $fault "* ]] || echo "$job"; done | xargs)
        echo "Open fault $fault${met:+, met by $met}: $text"
    done < <(grep '^[a-z]' "$TOP/tests/suite/faults")
}

record_verdict() { # JOB...: prints the last line of a run, and returns its exit status
    local job passed=0 failed=0 skipped=0 left_out=() unfinished
    echo
    for job in "$@"; do
        [[ ${RESULT[$job]-} == passed || ${UNFINISHED[$job]-} ]] || record_line "$job"
        case ${UNFINISHED[$job]:+unfinished}${RESULT[$job]-} in
            unfinished*) ;;
            passed*) passed=$((passed + 1)) ;;
            expected*) skipped=$((skipped + 1)) ;;
            *) failed=$((failed + 1)) ;;
        esac
    done
    for job in "$@"; do [[ ! ${UNFINISHED[$job]-} || ! ${OPTIONAL[$job]-} ]] || left_out+=("$job"); done
    unfinished=$((${#UNFINISHED[@]} - ${#left_out[@]}))
    ((${#left_out[@]} == 0)) || echo "Left out for lack of time; to run them: tests/run --again ${left_out[*]}"
    ((unfinished == 0)) || echo "Cases that have not run: $unfinished. The next call goes on with them."
    ((skipped == 0)) || echo "Cases with an expected failure: $skipped"
    echo "$passed passed, $failed failed"
    ((failed == 0)) || return 1
    ((unfinished == 0)) || return 3
}
