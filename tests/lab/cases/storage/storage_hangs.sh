#!/bin/bash
# A host's file server stops answering while a guest writes to it. The VM is a critical problem with an event, is not
# migrated live, and runs elsewhere within its delay, the fencing and 10 s.
# With the argument `leader`, that host is the leader, and its successor has to report the fencing.
# shellcheck source=tests/lab/cases/common/storage_hangs_lib.sh
source "$(dirname "$0")/../common/storage_hangs_lib.sh"

VMS=(vm1)
DELAY_S=30 # the default of storage_loss_delay_s
stop_has_failed() { on "$ADMIN" cibadmin -Q --xpath "//lrm_rsc_op[@operation_key='writer_stop_0'][@rc-code='1']" || is_fenced; }
fencings() { on "$ADMIN" stonith_admin --history "$host" --verbose --output-as xml | grep -c '<fence_event .*status="success"' || true; }
is_fenced() { (($(fencings) > fenced_before)); }

begin
add_guest writer --disk nas
[[ ${1-} != leader || $(vm_node writer) == "$(leader)" ]] || expect 0 hactl migrate writer --to "$(leader)"
host=$(vm_node writer)
ADMIN=$(other_than "$host")
fenced_before=$(fencings)
mark_ticks
FIRST_EVENT=$(last_event)

lab cut "$host" storage
cut_ms=$(lab ticks now)
until_true 40 "writer is a critical problem" hangs writer
say "a critical problem after $(($(lab ticks now) - cut_ms)) ms"
expect 5 hactl migrate writer --check
expect_out "cannot migrate live to any host"
expect_out "its disk I/O is hanging"
hactl status >"$WORK/out" || true
expect_out "hung on storage"

until_true 90 "the stop of writer fails" stop_has_failed
failed_ms=$(lab ticks now)
until_true 90 "$host is fenced" is_fenced
fencing_ms=$(($(lab ticks now) - failed_ms))
until_true 90 "writer runs elsewhere" runs_elsewhere writer "$host"
assert_once
assert_births writer 1
took_ms=$(($(born_ms writer) - cut_ms))
say "writer runs elsewhere $took_ms ms after the cut; fencing took $fencing_ms ms"
((took_ms <= DELAY_S * 1000 + fencing_ms + 10000 * $(slowness))) || fail "that is more than the delay, the fencing and 10 s"
((failed_ms - cut_ms >= (DELAY_S - 12) * 1000)) || fail "it was stopped before its delay was over"
# The cut takes all of the host's pools, and those that are found lost at once share an event.
events_since "$FIRST_EVENT" | jq -e 'any(.[]; (.text // "") | test("pools? lost: .*file:/srv/vms"))' >/dev/null || fail "no event names the lost pool"
said "disk I/O is hanging: $host has lost access to pool file:/srv/vms" >/dev/null || fail "no event says that writer hangs"

fencing_is_reported() { events_since "$FIRST_EVENT" | jq -e --arg host "$host" 'any(.[]; .kind == "node-fenced" and .node == $host)'; }
[[ ${1-} != leader ]] || until_true 60 "an event reports the fencing" fencing_is_reported
! events_since "$FIRST_EVENT" | jq -e 'any(.[]; .kind == "move-failed")' >/dev/null || fail "the restart is said to have failed"

lab heal
# The host may have booted while it was cut off. Without a type, the stand-in for /srv/shared in fstab would hide that directory.
until_true 120 "$host has its mounts again" on "$host" sh -c 'mount -a -t glusterfs; mountpoint -q /srv/vms && mountpoint -q /srv/squash'
until_true 60 "every host reaches the pools" hosts_reach_pools
assert_clean
remove_guest writer
