# shellcheck shell=bash
# Steps of `campaign --data` (data.sh): new devices, a disk that grows, and a rename.

step_disk_add() {
    on "$ADMIN" mkdir -p /srv/vms/added
    expect 0 hactl pool add added --dir /srv/vms/added
    act "an admin adds a disk" hactl vm disk add "$VM" 64M --pool added
}
step_disk_grow() { act "an admin grows vdb" hactl vm disk grow "$VM" vdb +8M; }
step_nic_add() { act "an admin adds an interface" hactl vm nic add "$VM" br-guest; }

# The guest writes under the other name too, so a start from the wrong images would lose records.
step_rename() {
    local other=$VM-renamed
    take_edit_back
    expect 0 hactl vm stop "$VM" --force
    act "an admin stops and renames it" hactl vm rename "$VM" "$other"
    if [[ $(hactl vm list --json) == *"\"$other\""* ]]; then
        act "starts it as $other" hactl vm start "$other"
        until_true 240 "$other runs" at_rest "$other"
        await_writes "$VM"
        expect 0 hactl vm stop "$other" --force
        until_true 60 "it has its first name again" hactl vm rename "$other" "$VM"
    fi
    act "and starts it as $VM" hactl vm start "$VM"
}
