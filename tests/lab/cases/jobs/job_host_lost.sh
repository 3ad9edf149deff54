#!/bin/bash
# A job stops waiting for another host's step when that host is fenced, and the same command then completes it.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/jobs_lib.sh"

# shellcheck disable=SC2034 # the libraries read them
VICTIM=node1 VMS=()
DIR=/srv/vms/lost-$$
STALL=/usr/local/sbin/systemd-run

begin
on node1 mkdir -m 777 "$DIR"
on node3 install /dev/stdin "$STALL" <<'END'
#!/bin/sh
case $* in *'__task -- pool'*) touch /run/hactl/asked && exec sleep infinity ;; esac
exec /usr/bin/systemd-run "$@"
END
job_start "lost$$" 0 hactl pool add lost --dir "$DIR"
until_true 60 "node3 has its step" on node3 test -e /run/hactl/asked
on node3 rm "$STALL"
lab power off node3 --hold
until_true 180 "the command returns" job_has_returned "lost$$"
expect 0 on node1 cat "/run/lost$$.out"
expect_out "node3: the host failed during this step"

lab power on node3
until_true 180 "node3 is back" hactl_ready
until_true 60 "node3 has its mounts" on node3 test -d "$DIR"
expect 0 hactl pool add lost --dir "$DIR"
until_true 60 "no job is left" no_open_jobs
expect 0 hactl pool remove lost
on node1 rm -r "$DIR"
