/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The mover's record and lock. */
#include "agent/state/st_mover.h"

#include <glib/gstdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void a_record_is_read_as_written(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("movers-XXXXXX", NULL);
    char vm[] = "my db", to[] = "node2", reason[] = "two\nlines";
    assert_true(st_mover_write(dir, &(StMover){vm, 7, to, HA_MARK_FAILED, reason}, NULL));
    g_autoptr(GArray) all = st_mover_list(dir);
    assert_int_equal(all->len, 1);
    const StMover *mover = &g_array_index(all, StMover, 0);
    assert_string_equal(mover->vm, vm);
    assert_int_equal(mover->id, 7);
    assert_int_equal(mover->phase, HA_MARK_FAILED);
    assert_string_equal(mover->reason, "two lines");
    st_mover_remove(dir, vm);
    assert_int_equal(st_mover_read(dir, vm).id, 0);
    assert_int_equal(g_rmdir(dir), 0);
}

static void the_lock_names_its_only_owner(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("movers-XXXXXX", NULL), *locks = g_build_filename(dir, ".locks", NULL);
    int lock = st_mover_lock(dir, "db"), status = -1;
    pid_t child = fork();
    if (child == 0)
        _exit(st_mover_pid(dir, "db") == getppid() && st_mover_lock(dir, "db") < 0 ? 0 : 1);
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
    close(lock);
    st_mover_remove(locks, "db");
    assert_int_equal(g_rmdir(locks), 0);
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_record_is_read_as_written),
        cmocka_unit_test(the_lock_names_its_only_owner),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
