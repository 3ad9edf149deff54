/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_table - tables for people, through libsmartcols. Machines get JSON (cli_json.h).
 */
#ifndef CLI_TABLE_H
#define CLI_TABLE_H

#include "agent/cli/cli_style.h"

typedef struct CliTable CliTable;

typedef enum {
    CLI_COLUMN_LEFT,
    CLI_COLUMN_RIGHT, /* numbers */
    CLI_COLUMN_WRAP,  /* sentences: broken into lines on a narrow terminal */
    CLI_COLUMN_BELOW, /* sentences in the last column: below their row if the terminal is too narrow. No column wraps */
} CliColumn;

/** cli_table_new - @style: borrowed, must outlive the table. */
CliTable *cli_table_new(const CliStyle *style);
void cli_table_free(CliTable *table);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliTable, cli_table_free)

/** cli_table_column - add a column; all of them before the first row. @heading: upper case. */
void cli_table_column(CliTable *table, const char *heading, CliColumn kind);

/** cli_table_optional - the headings of the columns that are left out, in this order, while the table is wider than the
 * terminal; none of them wraps. Output that is not a terminal has all columns. */
void cli_table_optional(CliTable *table, ...) G_GNUC_NULL_TERMINATED;

/** cli_table_row - begin a row; its cells follow from left to right. */
void cli_table_row(CliTable *table);
/** cli_table_cell - the next cell. @text: nullable (shown as "-"), copied, cleaned of control characters. */
void cli_table_cell(CliTable *table, CliColour colour, const char *text);
/** cli_table_take - the same, (transfer full). */
void cli_table_take(CliTable *table, CliColour colour, char *text);

/** cli_table_remark - a line below the row, across the columns; only in a table where no column wraps.
 * @text: copied, cleaned of control characters, broken on a narrow terminal. */
void cli_table_remark(CliTable *table, const char *text);

guint cli_table_rows(const CliTable *table);

/** cli_table_append - the whole table into @out, each line after @indent blanks; nothing when it has no rows. */
void cli_table_append(CliTable *table, GString *out, guint indent);

#endif
