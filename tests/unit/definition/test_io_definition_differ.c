/* SPDX-License-Identifier: GPL-2.0-or-later */
/* virsh attach-disk, detach-interface, change-media, setvcpus: what the next start would not know. */
#include "agent/definition/io_definition_differ.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define DOMAIN(vcpus, devices)                                                                                         \
    "<domain><name>web</name><memory unit='MiB'>2048</memory>" vcpus "<devices>" devices "</devices></domain>"
#define TWO "<vcpu current='2'>4</vcpu>"
#define DISK(target, file) "<disk type='file'><source file='" file "'/><target dev='" target "'/></disk>"
#define DRIVE(file) "<disk type='file' device='cdrom'><source file='" file "'/><target dev='sda'/></disk>"
#define CARD(mac) "<interface type='bridge'><mac address='" mac "'/><source bridge='br0'/></interface>"
#define PLAIN DISK("vda", "/srv/web") CARD("52:54:00:00:00:01") DRIVE("/srv/a.iso")

typedef struct {
    const char *next, *now, *words; /* NULL: nothing would be lost */
} Row;

static void changes_are_named(void **state)
{
    static const Row rows[] = {
        {DOMAIN(TWO, PLAIN), DOMAIN(TWO, PLAIN), NULL},
        {DOMAIN(TWO, PLAIN), DOMAIN(TWO, PLAIN DISK("vdb", "/srv/logs")), "disk vdb (/srv/logs) was attached"},
        /* an admin has told the cluster already */
        {DOMAIN(TWO, PLAIN DISK("vdb", "/srv/logs")), DOMAIN(TWO, PLAIN DISK("vdb", "/srv/logs")), NULL},
        /* and this one is to come with the next start */
        {DOMAIN(TWO, PLAIN DISK("vdb", "/srv/logs")), DOMAIN(TWO, PLAIN), NULL},
        {DOMAIN(TWO, PLAIN), DOMAIN(TWO, DISK("vda", "/srv/web") DRIVE("/srv/a.iso")),
            "interface 52:54:00:00:00:01 was detached"},
        {DOMAIN(TWO, PLAIN), DOMAIN(TWO, DISK("vda", "/srv/web") CARD("52:54:00:00:00:01") DRIVE("/srv/b.iso")),
            "the medium in drive sda was changed (/srv/b.iso instead of /srv/a.iso)"},
        {DOMAIN(TWO, PLAIN), DOMAIN("<vcpu current='4'>4</vcpu>", PLAIN), "the VM has 4 vCPUs instead of 2"},
        /* a snapshot's overlay: io_definition_follow takes it over */
        {DOMAIN(TWO, PLAIN), DOMAIN(TWO, DISK("vda", "/srv/web.s1") CARD("52:54:00:00:00:01") DRIVE("/srv/a.iso")),
            NULL},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *words = io_definition_differ(rows[i].next, DOMAIN(TWO, PLAIN), rows[i].now);
        if (g_strcmp0(words, rows[i].words) != 0)
            fail_msg("row %zu: %s", i, words ? words : "(nothing)");
    }
}

/* It was started from a definition without <mac>: libvirt made one up. */
static void cards_without_address_are_not_told_apart(void **state)
{
    const char *before = DOMAIN(TWO, "<interface type='bridge'><source bridge='br0'/></interface>");

    assert_null(io_definition_differ(before, before, DOMAIN(TWO, CARD("52:54:00:00:00:01"))));
}

static void what_cannot_be_read_says_nothing(void **state)
{
    assert_null(io_definition_differ("", DOMAIN(TWO, PLAIN), DOMAIN(TWO, "")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(changes_are_named),
        cmocka_unit_test(cards_without_address_are_not_told_apart),
        cmocka_unit_test(what_cannot_be_read_says_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
