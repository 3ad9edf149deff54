/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An event that programs are told is the one that hactl prints. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "agent/io/io_note_json.h"
#include "tests/unit/support/cli_schema.h"

static void every_event_obeys_the_schema(void **state)
{
    (void)state;
    for (HaNoteKind kind = 0; kind < HA_NOTES; kind++) {
        HaNote *note = ha_note_new(kind);
        note->id = 7;
        note->node = g_strdup("node1");
        note->text = g_strdup("\"quoted\"\nand more");
        g_autofree char *json = io_note_json(note);
        g_autofree char *wrong = cli_schema_check("event.json", json);
        if (wrong)
            fail_msg("%s: %s", ha_note_word(kind), wrong);
        assert_null(strchr(json, '\n'));
        ha_note_free(note);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_event_obeys_the_schema)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
