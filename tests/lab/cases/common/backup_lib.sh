# shellcheck shell=bash
# What the cases of `hactl vm backup` share. Sourced after disks_lib.sh.
BACKUPS=/srv/vms/backup

lab_up() { lab up --hosts "$HOSTS" --package "$(package)" --also virtnbdbackup "${ALSO[@]}"; }
backups_json() { hactl vm backups "$1" --json | jq -er "${@:2}"; } # VM FILTER
chains_of() { backups_json "$1" '[.backups[].chain] | unique | length'; }
no_backup_job() { [[ $(on "$(vm_node "$1")" virsh domjobinfo "$1") =~ type:\ +None ]]; }
file_of_disk() { hactl vm devices "$1" --json | jq -er --arg disk "$2" '.disks[] | select(.target == $disk) | .source'; } # VM DISK

# hold_backups HOST: there, each backup stands still after libvirt has begun it, until release_backups.
hold_backups() {
    on "$1" sh -c 'cat >/usr/local/bin/virtnbdbackup && chmod +x /usr/local/bin/virtnbdbackup && sync /usr/local/bin/virtnbdbackup' <<'SCRIPT'
#!/bin/sh
[ "$1" != --help ] || exec /usr/bin/virtnbdbackup "$@"
/usr/bin/virtnbdbackup --startonly "$@" || exit
touch /run/backup-held
exec sleep infinity
SCRIPT
}
backup_is_held() { on "$1" test -e /run/backup-held; }
release_backups() { on "$1" rm -f /usr/local/bin/virtnbdbackup /run/backup-held; }
