# shellcheck shell=bash
# A migration hook that refuses, as the manual's example does during a backup.
HOOK=/etc/hactl/migrate.d/10-test

veto() { # HOST
    on "$1" mkdir -p "${HOOK%/*}"
    # shellcheck disable=SC2016
    printf '#!/bin/sh\n[ "$1" != before ] || { echo "a backup is running" >&2; exit 1; }\n' |
        on "$1" sh -c "cat >$HOOK && chmod +x $HOOK"
}
allow() { for host in $(hosts); do on "$host" rm -f "$HOOK"; done; }
