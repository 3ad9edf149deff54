# shellcheck shell=bash
# What the upgrades share: a release's own package, what it promises of commands and their output, and that nothing moves.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

ROOT=$CASES/../../..
cleanup() { lab down; }

of_release() { git -C "$ROOT" -c safe.directory='*' "$@" 2>/dev/null; }

# released_package COMMIT: that release's own package, built from the history of this checkout, once.
released_package() { mkdir -p "$WORK/$1" && lab package "$HACTL_LAB_RELEASE" "$WORK/$1" "$1"; }

places() { hactl vm list --json | jq -c '[.vms[] | {name, node, state, group}]'; }

# replace HOST PACKAGE BEFORE: the host gets the new release, and every VM stays where it was.
replace() {
    lab install "$2" "$1" >"$WORK/out" 2>&1 || fail "the upgrade of $1 fails: $(tail -n 5 "$WORK/out")"
    until_true 120 "every hactld reports and one leads after the upgrade of $1" hactl_ready
    [[ $(places) == "$3" ]] || fail "the upgrade of $1 moved something: $3, then $(places)"
    assert_no_restart
    say "$1 upgraded: nothing moved"
}

# usage HOST: each verb that hactl has there, with each of its options.
usage() {
    # shellcheck disable=SC2016
    on "$1" sh -c 'hactl help | sed -n "/^  hactl /d; s/^  \([a-z][a-z -]*[a-z]\)  .*/\1/p" | while read -r verb; do
        echo "$verb"
        hactl $verb --help | sed -n "s/^  \(-[a-z], \)\?\(--[a-z-]*\).*/$verb \2/p"
    done' | sort -u
}

# schemas COMMIT: what that release says of its JSON, for `promised`.
schemas() {
    mkdir -p "$WORK/schema"
    of_release archive "$1" docs/schema | tar -x -C "$WORK/schema" --strip-components 2
    jq -n 'reduce inputs as $one ({}; .[input_filename | split("/") | last] = $one)' "$WORK"/schema/*.json >"$WORK/schemas"
}

# promised SCHEMA ARGUMENT...: hactl's output still has every key that the release promised, with a value of the same kind or null. New keys and words may come.
promised() {
    local schema=$1 gone
    shift
    hactl "$@" --json >"$WORK/json" 2>"$WORK/err" || [[ -s $WORK/json ]] || fail "'hactl $* --json' fails: $(<"$WORK/err")"
    gone=$(jq -r --slurpfile all "$WORK/schemas" --arg schema "$schema.json" '
        def kind: if type == "number" and floor == . then "integer" else type end;
        def wrong($schema; $at):
            . as $value | ([$schema.type // empty] | flatten) as $kinds
            | if $value == null then empty # what is not known
              elif $schema["$ref"] then wrong($all[0][$schema["$ref"]]; $at)
              elif ($kinds | length) > 0 and ($kinds | any(. == ($value | kind) or . == ($value | type)) | not) then "\($at) is \($value | kind)"
              elif type == "object" then
                  (($schema.required // [])[] | select(. as $key | $value | has($key) | not) | "\($at).\(.) is gone"),
                  (($schema.properties // {}) | to_entries[] | . as $member | select($value | has($member.key))
                      | $value[$member.key] | wrong($member.value; "\($at).\($member.key)"))
              elif type == "array" and $schema.items then .[] | wrong($schema.items; "\($at)[]")
              else empty end;
        [wrong($all[0][$schema]; "")] | unique | join(", ")' "$WORK/json")
    [[ ! $gone ]] || fail "'hactl $* --json' is not what it was: $gone"
}
