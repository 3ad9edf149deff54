/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_table.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/cli_screen.h"

#include <libsmartcols.h>
#include <string.h>

typedef struct {
    guint width; /* of its widest cell */
    gboolean wraps, below, hidden;
    GQuark heading;
} Column;

typedef struct {
    guint row, indent;
    char *text;
} Remark;

struct CliTable {
    const CliStyle *style;
    struct libscols_table *scols;
    struct libscols_line *line; /* borrowed: the row being filled */
    guint n_columns, n_rows, cell;
    GArray *columns;  /* Column */
    GPtrArray *texts; /* char* of each cell, row by row */
    GArray *optional; /* guint: columns, in the order in which they are left out */
    GArray *remarks;  /* Remark, by ascending row */
};

#define SEPARATOR "  "
#define REMARK_INDENT 2u
#define BELOW_INDENT 6u /* it stands out from a first column that is aligned to the right */
#define WRAP_COLUMNS_MIN 12u /* narrower than that, the table is wider than the terminal */

/* libsmartcols reports nothing but a lack of memory, and a lack of memory aborts, as in GLib. */
static void must(int rc)
{
    g_assert_cmpint(rc, ==, 0);
}

static void remark_clear(gpointer remark)
{
    g_free(((Remark *)remark)->text);
}

CliTable *cli_table_new(const CliStyle *style)
{
    CliTable *table = g_new0(CliTable, 1);
    table->style = style;
    table->scols = scols_new_table();
    table->columns = g_array_new(FALSE, TRUE, sizeof(Column));
    table->texts = g_ptr_array_new_with_free_func(g_free);
    table->optional = g_array_new(FALSE, FALSE, sizeof(guint));
    table->remarks = g_array_new(FALSE, FALSE, sizeof(Remark));
    g_array_set_clear_func(table->remarks, remark_clear);
    g_assert(table->scols);
    must(scols_table_enable_colors(table->scols, style->colour));
    must(scols_table_enable_noheadings(table->scols, style->no_headings));
    must(scols_table_enable_minout(table->scols, TRUE));
    must(scols_table_set_column_separator(table->scols, SEPARATOR));
    must(scols_table_set_termforce(table->scols, style->width > 0 ? SCOLS_TERMFORCE_ALWAYS : SCOLS_TERMFORCE_NEVER));
    return table;
}

void cli_table_free(CliTable *table)
{
    if (!table)
        return;
    scols_unref_table(table->scols);
    g_array_unref(table->columns);
    g_ptr_array_unref(table->texts);
    g_array_unref(table->optional);
    g_array_unref(table->remarks);
    g_free(table);
}

void cli_table_column(CliTable *table, const char *heading, CliColumn kind)
{
    GQuark name = g_quark_from_string(heading);
    if (table->style->no_headings) /* older versions of libsmartcols leave room for a heading that they do not print */
        heading = "";
    int flags = kind == CLI_COLUMN_RIGHT ? SCOLS_FL_RIGHT : kind == CLI_COLUMN_WRAP ? SCOLS_FL_WRAP : 0;
    struct libscols_column *column =
        scols_table_new_column(table->scols, heading, kind == CLI_COLUMN_WRAP ? 0.3 : 1, flags);
    g_assert(column && table->n_rows == 0);
    must(scols_cell_set_color(scols_column_get_header(column), table->style->colour ? "\033[1m" : NULL));
    if (kind == CLI_COLUMN_WRAP) { /* at the line breaks that cli_table_append makes */
        must(scols_column_set_safechars(column, "\n"));
        must(scols_column_set_wrapfunc(column, scols_wrapnl_chunksize, scols_wrapnl_nextchunk, NULL));
    }
    Column new = {cli_format_width(heading), kind == CLI_COLUMN_WRAP, kind == CLI_COLUMN_BELOW, .heading = name};
    g_array_append_val(table->columns, new);
    table->n_columns++;
}

void cli_table_optional(CliTable *table, ...)
{
    va_list headings;
    va_start(headings, table);
    for (const char *heading; (heading = va_arg(headings, const char *));)
        for (guint i = 0; i < table->n_columns; i++)
            if (g_array_index(table->columns, Column, i).heading == g_quark_from_string(heading))
                g_array_append_val(table->optional, i);
    va_end(headings);
}

void cli_table_row(CliTable *table)
{
    table->line = scols_table_new_line(table->scols, NULL);
    g_assert(table->line);
    table->cell = 0;
    table->n_rows++;
}

/* libsmartcols knows a sequence by its ESC. Returns: valid until the next call. */
static const char *plain_sequence(const CliStyle *style, CliColour colour)
{
    static char sequence[32];
    g_snprintf(sequence, sizeof sequence, "\033%s", cli_style_on(style, colour) + strlen(cli_screen_escape()));
    return sequence;
}

void cli_table_cell(CliTable *table, CliColour colour, const char *text)
{
    g_assert(table->line && table->cell < table->n_columns);
    g_autofree char *clean = cli_format_clean(text ? text : "-");
    must(scols_line_set_data(table->line, table->cell, clean));
    Column *column = &g_array_index(table->columns, Column, table->cell);
    column->width = MAX(column->width, cli_format_width(clean));
    g_ptr_array_add(table->texts, g_strdup(clean));
    if (table->style->colour && colour != CLI_PLAIN)
        must(scols_cell_set_color(scols_line_get_cell(table->line, table->cell), plain_sequence(table->style, colour)));
    table->cell++;
}

void cli_table_take(CliTable *table, CliColour colour, char *text)
{
    cli_table_cell(table, colour, text);
    g_free(text);
}

void cli_table_remark(CliTable *table, const char *text)
{
    g_assert(table->line);
    for (guint i = 0; i < table->n_columns; i++)
        g_assert(!g_array_index(table->columns, Column, i).wraps);
    must(scols_table_set_termforce(table->scols, SCOLS_TERMFORCE_NEVER)); /* a row stays one line, however narrow */
    Remark remark = {table->n_rows - 1, REMARK_INDENT, cli_format_clean(text)};
    g_array_append_val(table->remarks, remark);
}

guint cli_table_rows(const CliTable *table)
{
    return table->n_rows;
}

/* Between words, which libsmartcols would cut in two. */
static void wrap_column(CliTable *table, guint column, guint room)
{
    for (guint row = 0; row < table->n_rows; row++) {
        g_autofree char *text = cli_format_wrap(table->texts->pdata[row * table->n_columns + column], 0, 0, room);
        must(scols_line_set_data(scols_table_get_line(table->scols, row), column, text));
    }
}

/* With the columns that wrap at their narrowest. */
static guint least_width(const CliTable *table)
{
    guint width = 0;
    for (guint i = 0; i < table->n_columns; i++) {
        const Column *column = &g_array_index(table->columns, Column, i);
        if (!column->hidden)
            width += (column->wraps ? MIN(column->width, WRAP_COLUMNS_MIN) : column->width) + (guint)strlen(SEPARATOR);
    }
    return width - (guint)strlen(SEPARATOR);
}

static void hide_column(CliTable *table, guint index)
{
    struct libscols_column *column = scols_table_get_column(table->scols, index);
    g_array_index(table->columns, Column, index).hidden = TRUE;
    must(scols_column_set_flags(column, scols_column_get_flags(column) | SCOLS_FL_HIDDEN));
}

static void move_below(CliTable *table, guint column)
{
    hide_column(table, column);
    for (guint row = 0; row < table->n_rows; row++) {
        const char *text = table->texts->pdata[row * table->n_columns + column];
        if (g_str_equal(text, "-"))
            continue;
        Remark remark = {row, BELOW_INDENT, g_strdup(text)};
        g_array_append_val(table->remarks, remark);
    }
    must(scols_table_set_termforce(table->scols, SCOLS_TERMFORCE_NEVER));
}

static void fit_columns(CliTable *table, guint width)
{
    guint last = table->n_columns - 1;
    if (g_array_index(table->columns, Column, last).below && least_width(table) > width)
        move_below(table, last);
    for (guint i = 0; i < table->optional->len && least_width(table) > width; i++)
        hide_column(table, g_array_index(table->optional, guint, i));
}

/* The columns that wrap share what the others leave of @width; what one does not need goes to those behind it. */
static void wrap_cells(CliTable *table, guint width)
{
    guint fixed = least_width(table), left = 0;
    for (guint i = 0; i < table->n_columns; i++) {
        const Column *column = &g_array_index(table->columns, Column, i);
        fixed -= column->wraps ? MIN(column->width, WRAP_COLUMNS_MIN) : 0;
        left += column->wraps;
    }
    guint room = width > fixed ? width - fixed : 0;
    for (guint i = 0; i < table->n_columns; i++) {
        const Column *column = &g_array_index(table->columns, Column, i);
        if (!column->wraps)
            continue;
        guint own = MIN(column->width, MAX(room / left, WRAP_COLUMNS_MIN));
        wrap_column(table, i, own);
        room -= MIN(own, room);
        left--;
    }
}

static gsize trimmed_length(const char *line)
{
    gsize length = strlen(line);
    while (length > 0 && line[length - 1] == ' ')
        length--;
    return length;
}

/* Those below line @line of the table, from number @next on. Returns: the number of the first that is left. */
static guint append_remarks(const CliTable *table, guint line, guint next, guint indent, GString *out)
{
    guint headings = table->style->no_headings ? 0 : 1;
    for (; next < table->remarks->len; next++) {
        const Remark *remark = &g_array_index(table->remarks, Remark, next);
        if (remark->row + headings != line)
            break;
        guint column = indent + remark->indent;
        g_autofree char *text = cli_format_wrap(remark->text, column, column, table->style->width);
        g_string_append_printf(out, "%*s%s\n", (int)column, "", text);
    }
    return next;
}

void cli_table_append(CliTable *table, GString *out, guint indent)
{
    if (table->n_rows == 0)
        return;
    if (table->style->width > indent) {
        must(scols_table_set_termwidth(table->scols, table->style->width - indent));
        fit_columns(table, table->style->width - indent);
        wrap_cells(table, table->style->width - indent);
    }
    char *text = NULL;
    must(scols_print_table_to_string(table->scols, &text));
    g_autoptr(GString) ours = g_string_new(text); /* the cells' own text is clean */
    g_string_replace(ours, "\033", cli_screen_escape(), 0);
    g_auto(GStrv) lines = g_strsplit(ours->str, "\n", -1);
    for (guint i = 0, remark = 0; lines[i]; i++) {
        if (*lines[i] || lines[i + 1])
            g_string_append_printf(out, "%*s%.*s\n", (int)indent, "", (int)trimmed_length(lines[i]), lines[i]);
        remark = append_remarks(table, i, remark, indent, out);
    }
    free(text);
}
