# Input: the watcher's report. Output: "FAULT TEXT" for each restart since $since that neither a power cut nor one of $excuses explains.
# FAULT is "unexplained", or that of the excuse that fits.

# An idle guest may never show as executing on a migration's target. A target that has outlived its source has had the VM.
# Output: this QEMU and all that had the VM after it, the latest first.
def holders($ended): . as $source
    | ($ended[] | select(.incoming and .born_ms < $source.died_ms and .died_ms > $source.died_ms) | holders($ended)), .;

# The QEMUs whose end a start follows. One that never executed, its disk being out of reach, ended nothing. The source of a migration
# may outlive a target that loses its power right after the switchover, so the one that began to execute last counts too.
def ended_before($new): map(select(.died_ms and .died_ms <= $new.born_ms + 200)) as $ended
    | $ended | map(select(.first_run_ms > 0)) | max_by(.died_ms) as $last
    | [($last | holders($ended)), max_by(.first_run_ms) | values];

def lost_power($power): . as $qemu
    | any($power[]; .host == $qemu.host and .what == "off" and .ms >= $qemu.born_ms and .ms <= $qemu.died_ms + 200);

def covers($qemu): .vm == $qemu.vm and (.host == "" or .host == $qemu.host) and .from_ms <= $qemu.died_ms and $qemu.died_ms <= .until_ms;

.power as $power
| [.qemus | group_by(.vm)[] | . as $all | sort_by(.born_ms)[] | select((.incoming | not) and .born_ms >= $since)
    | . as $new | {new: $new, old: ($all | ended_before($new))} | select(.old != [] and (any(.old[]; lost_power($power)) | not))]
| foreach .[] as $restart ({unused: ($excuses | sort_by(.fault))};
    ([.unused | to_entries[] | select(.value | covers($restart.old[]))] | first) as $used
    | {unused: (if $used then .unused | del(.[$used.key]) else .unused end), fault: (if $used then $used.value.fault else "unexplained" end)};
    select(.fault != "")
    | "\(.fault) \($restart.new.vm) was started anew on \($restart.new.host); it had ended on \($restart.old[0].host), which was not off")
