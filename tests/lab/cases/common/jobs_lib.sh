# shellcheck shell=bash
# Stop a job at one of its steps, and see what becomes of it. NAME tells the jobs on the host VICTIM apart.

# job_start NAME STEP WORD...: type a command in a login of its own.
job_start() {
    # shellcheck disable=SC2016
    on "$VICTIM" sh -ec 'name=$1 step=$2; shift 2; rm -f "/run/$name.exit"
        systemd-run --quiet --collect --unit "login-$name" -p SendSIGHUP=yes -p "StandardOutput=truncate:/run/$name.out" \
            -E "SUDO_USER=$name" -E "HACTL_JOB_STOP=$step" sh -c "\"\$\$@\"; echo \$\$? >/run/$name.exit" sh "$@"' sh "$@"
}
job_of() { hactl job list --json | jq -er --arg user "$1@$VICTIM" "[.jobs[] | select(.user == \$user)][0] | $2"; } # NAME FILTER
job_is() { [[ $(job_of "$1" .state) =~ ^($2)$ ]]; }
job_pid() { # NAME: of its worker, if that is stopped
    # shellcheck disable=SC2016
    on "$VICTIM" sh -c 'for pid in $(cat /sys/fs/cgroup/system.slice/hactl-job-$0.*/cgroup.procs); do
        grep -q "^State:.T" /proc/$pid/status && echo $pid && exit; done; exit 1' "$(job_of "$1" .id)" 2>/dev/null
}
job_has_returned() { on "$VICTIM" test -s "/run/$1.exit"; }
job_stands() { job_has_returned "$1" || job_pid "$1"; }
job_hang_up() { on "$VICTIM" systemctl stop "login-$1"; }
job_problem() { # NAME FILTER
    local id
    id=$(job_of "$1" .id) || return # inside the pipeline, ssh to a whole machine would take jq's input
    hactl status --json | jq -er --arg id "$id" ".problems[] | select(.kind == \"job-interrupted\" and (.remedy | contains(\$id))) | $2"
}
no_open_jobs() { hactl status --json | jq -e '.jobs == [] and all(.problems[]; .kind != "job-interrupted")'; }

# job_remedy NAME: type what `hactl status` says, on another host unless it names one.
job_remedy() {
    local remedy words host=$ADMIN
    remedy=$(job_problem "$1" .remedy) || fail "status has no problem for $1"
    [[ $remedy != "on $VICTIM,"* ]] || host=$VICTIM
    read -ra words <<<"$(cut -d "'" -f 2 <<<"$remedy")"
    expect 0 on "$host" "${words[@]}" --yes
}
