/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The same definition as editors save it. */
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define BODY                                                                                                           \
    "<domain>\n\t<name>web</name>\n\t<title>B\xc3\xbcro</title>\n\t<uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>"  \
    "\n\t<memory unit='MiB'>96</memory>\n</domain>\n"

static gboolean is_shared(const char *path)
{
    return TRUE;
}

static void check(const char *data, gsize len)
{
    g_autofree char *why = NULL;
    g_autoptr(GBytes) text = io_definition_text(data, len, &why);
    gsize size = 0;

    if (text == NULL)
        fail_msg("%s", why);
    const char *xml = g_bytes_get_data(text, &size);
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, size, is_shared, NULL);
    assert_non_null(needs);
    assert_string_equal(needs->name, "web");
    assert_int_equal(needs->mem_mib, 96);
    assert_non_null(g_strstr_len(xml, (gssize)size, "B\xc3\xbcro"));
}

static void check_as(const char *text, const char *encoding, const char *mark, gsize mark_len)
{
    gsize len = 0;
    g_autofree char *converted = g_convert(text, -1, encoding, "UTF-8", NULL, &len, NULL);
    g_autoptr(GByteArray) bytes = g_byte_array_new();

    assert_non_null(converted);
    g_byte_array_append(bytes, (const guint8 *)mark, (guint)mark_len);
    g_byte_array_append(bytes, (const guint8 *)converted, (guint)len);
    check((const char *)bytes->data, bytes->len);
}

static void one_text_in_many_forms(void **state)
{
    g_auto(GStrv) lines = g_strsplit(BODY, "\n", -1);
    g_autofree char *crlf = g_strjoinv("\r\n", lines);

    check(BODY, strlen(BODY));
    check(crlf, strlen(crlf));
    check("\xef\xbb\xbf" BODY, strlen(BODY) + 3);
    check("\n\n<?xml version='1.0'?>" BODY, strlen(BODY) + 23);
    check_as(BODY, "UTF-16LE", "\xff\xfe", 2);
    check_as(BODY, "UTF-16BE", "\xfe\xff", 2);
    check_as(BODY, "UTF-16LE", "", 0);
    check_as("<?xml version=\"1.0\" encoding=\"UTF-16\"?>\n" BODY, "UTF-16LE", "\xff\xfe", 2);
    check_as("<?xml version='1.0' encoding='ISO-8859-1'?>\n" BODY, "ISO-8859-1", "", 0);
    check_as("<?xml version='1.0' encoding='windows-1252'?>\n" BODY, "WINDOWS-1252", "", 0);
    /* saved anew as UTF-8 by an editor that left the declaration alone */
    check_as("<?xml version='1.0' encoding='ISO-8859-1'?>\n" BODY, "UTF-8", "", 0);
    check_as("<?xml version='1.0' encoding='UTF-16'?>\n" BODY, "UTF-8", "", 0);
}

static void what_can_not_be_known_is_asked(void **state)
{
    static const char latin[] = "<domain>\n<title>B\xfcro</title></domain>";
    static const char wrong[] = "<?xml version='1.0' encoding='klingon'?><title>B\xfcro</title>";
    g_autofree char *why = NULL, *why_wrong = NULL;

    assert_null(io_definition_text(latin, strlen(latin), &why));
    assert_non_null(strstr(why, "not valid UTF-8: line 2 has the byte 0xFC"));
    assert_non_null(strstr(why, "encoding='ISO-8859-1'"));
    assert_null(io_definition_text(wrong, strlen(wrong), &why_wrong));
    assert_non_null(strstr(why_wrong, "klingon"));
}

/* Its hash is its identity. */
static void good_text_stays_as_it_is(void **state)
{
    static const char *const texts[] = {BODY, "<?xml version='1.0' encoding='ISO-8859-1'?>\r\n<domain/>", "x"};

    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(GBytes) text = io_definition_text(texts[i], strlen(texts[i]), NULL);
        assert_int_equal(g_bytes_get_size(text), strlen(texts[i]));
        assert_memory_equal(g_bytes_get_data(text, NULL), texts[i], strlen(texts[i]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_text_in_many_forms),
        cmocka_unit_test(what_can_not_be_known_is_asked),
        cmocka_unit_test(good_text_stays_as_it_is),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
