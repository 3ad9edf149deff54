# shellcheck shell=bash
# A manifest of many stopped VMs, for cases and benches.

# many_manifest VMS GROUPS: each definition is the lab's tiny guest, under a name, a uuid, a MAC and a disk of its own.
# Every fourth group has anti-affinity.
many_manifest() {
    local i
    echo "version: 1"
    echo "groups:"
    for ((i = 0; i < $2; i++)); do
        printf '  g%02d: {tier: %d, affinity: %s}\n' "$i" $((i % 5 + 1)) "$( ((i % 4)) && echo none || echo apart)"
    done
    echo "vms:"
    lab guest xml many0000 --kind tiny | awk -v vms="$1" -v groups="$2" '
        { line[NR] = $0 }
        END {
            for (i = 1; i <= vms; i++) {
                printf "  many%04d:\n    group: g%02d\n    running: no\n    definition: |\n", i, i % groups
                for (n = 1; n <= NR; n++) {
                    text = line[n]
                    gsub(/many0000/, sprintf("many%04d", i), text)
                    sub(/<uuid>.*<\/uuid>/, sprintf("<uuid>00000000-0000-4000-8000-%012d</uuid>", i), text)
                    sub(/52:54:00(:[0-9a-f][0-9a-f])+/, sprintf("52:54:00:69:%02x:%02x", i / 256, i % 256), text)
                    print "      " text
                }
            }
        }'
}
