/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whose image is the disk, when a host was lost as a VM moved with its disks? */
#include "resource-agents/migrate/ra_carry_rule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define SILENT                                                                                                         \
    {                                                                                                                  \
        0                                                                                                              \
    }
#define SAYS(...)                                                                                                      \
    {                                                                                                                  \
        .answers = TRUE, __VA_ARGS__                                                                                   \
    }
#define HAS(mark) .marks[RA_CARRY_##mark] = TRUE

static void one_image_is_the_disk(void **state)
{
    static const struct {
        const char *what;
        RaCarryMark here;
        RaCarryOther other;
        RaCarryVerdict want;
    } rows[] = {
        {"the source was lost while it copied", RA_CARRY_FROM, SILENT, RA_CARRY_UNKNOWN},
        {"it is back, and has not started the VM yet", RA_CARRY_FROM, SAYS(HAS(TO), .image = TRUE), RA_CARRY_THEIRS},
        {"the VM stayed there; this host was away", RA_CARRY_FROM, SAYS(.has_vm = TRUE, .image = TRUE),
            RA_CARRY_WORTHLESS},
        {"and notes that the copy is to go", RA_CARRY_FROM, SAYS(HAS(STAYS), .image = TRUE), RA_CARRY_WORTHLESS},
        {"and is off by now", RA_CARRY_FROM, SAYS(.image = TRUE), RA_CARRY_WORTHLESS},
        {"it had come, and this host was lost before it was told", RA_CARRY_FROM, SAYS(HAS(LEFT)), RA_CARRY_ARRIVED},
        {"the source was set up anew", RA_CARRY_FROM, SAYS(), RA_CARRY_UNKNOWN},

        {"this host was lost while it copied, the target too", RA_CARRY_TO, SILENT, RA_CARRY_UNKNOWN},
        {"the target has half a copy", RA_CARRY_TO, SAYS(HAS(FROM), .image = TRUE), RA_CARRY_OURS},
        {"both went down: the guest may have run there", RA_CARRY_TO, SAYS(HAS(FROM), .image = TRUE, .rebooted = TRUE),
            RA_CARRY_DOUBT},
        {"both went down before the copy was made", RA_CARRY_TO, SAYS(HAS(FROM), .rebooted = TRUE), RA_CARRY_OURS},
        {"the target has made nothing", RA_CARRY_TO, SAYS(), RA_CARRY_OURS},
        {"it runs there", RA_CARRY_TO, SAYS(HAS(FROM), .has_vm = TRUE, .image = TRUE), RA_CARRY_THEIRS},
        {"the target has not noticed yet that nothing comes", RA_CARRY_TO,
            SAYS(HAS(FROM), .has_vm = TRUE, .arrives = TRUE, .image = TRUE), RA_CARRY_UNKNOWN},
        {"it ran there, and is off by now", RA_CARRY_TO, SAYS(.image = TRUE), RA_CARRY_THEIRS},

        {"it has stayed, whatever the target says", RA_CARRY_STAYS, SILENT, RA_CARRY_OURS},
        {"it has left, whatever the target says", RA_CARRY_LEFT, SILENT, RA_CARRY_THEIRS},
        {"likewise", RA_CARRY_LEFT, SAYS(HAS(FROM), .image = TRUE), RA_CARRY_THEIRS},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        RaCarryVerdict got = ra_carry_judge(rows[i].here, &rows[i].other);
        if (got != rows[i].want)
            fail_msg("%s: %d", rows[i].what, (int)got);
    }
}

/* Both may start it never: whatever one host says of itself, the other one knows by it. */
static void never_both(void **state)
{
    for (guint bits = 0; bits < 4; bits++) {
        gboolean source_left = bits & 1, noted = bits & 2;
        RaCarryOther target = {.answers = TRUE, .image = TRUE, .marks[RA_CARRY_FROM] = noted};
        RaCarryOther source = {.answers = TRUE, .image = TRUE};
        source.marks[source_left ? RA_CARRY_LEFT : RA_CARRY_TO] = TRUE;
        RaCarryVerdict there = noted ? ra_carry_judge(RA_CARRY_FROM, &source) : RA_CARRY_ARRIVED;
        RaCarryVerdict here = ra_carry_judge(source_left ? RA_CARRY_LEFT : RA_CARRY_TO, &target);
        assert_int_not_equal(there == RA_CARRY_ARRIVED, here == RA_CARRY_OURS);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(one_image_is_the_disk), cmocka_unit_test(never_both)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
