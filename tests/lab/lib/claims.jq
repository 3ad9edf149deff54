# The input is the watcher's report, and $claims are those of claims.sh. Prints a line for each claim that was untrue.
# A fault can undo a goal at once, so it is enough that the goal was reached while the command ran.

def exit_ms: 3000; # for the QEMU that a migration leaves behind

def stayed($claim): .born_ms <= $claim.from_ms and (.died_ms == null or .died_ms > $claim.until_ms + exit_ms);
def lived($claim): .born_ms <= $claim.until_ms and (.died_ms == null or .died_ms >= $claim.from_ms);

.qemus as $qemus
| $claims[] as $claim
| if $claim.vm == null then
    $qemus[] | select(.host == $claim.host and stayed($claim)) | "\(.vm) was still on \(.host)"
  elif any($qemus[]; .vm == $claim.vm and .host == $claim.host and lived($claim)) | not then
    "\($claim.vm) never was on \($claim.host)"
  else
    $qemus[] | select(.vm == $claim.vm and .host != $claim.host and stayed($claim)) | "\(.vm) was still on \(.host)"
  end
| "'\($claim.command)' ended with 0, but \(.)"
