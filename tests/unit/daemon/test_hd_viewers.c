/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How often a view of the cluster is made for those who watch it. */
#include "agent/daemon/hd_viewers.h"
#include "tests/unit/support/core_fixture.h"

#define HOSTS 64u
#define MINUTE_MS 60000

/* Two clients: each takes what it is sent, unless it is slow. */
struct IoControlClient {
    guint views;
    gboolean slow;
};

void io_control_send(IoControlClient *client, GBytes *frame)
{
    (void)frame;
    client->views++;
}

gsize io_control_queued(const IoControlClient *client)
{
    return client->slow ? 1 : 0;
}

typedef struct {
    HdViewers *viewers;
    gint64 now_ms, timer_ms; /* 0: none is set */
    guint made;
} Bench;

static void after_step(Bench *bench)
{
    gint64 wait_ms = hd_viewers_wait_ms(bench->viewers, bench->now_ms);
    if (wait_ms >= 0 && !bench->timer_ms)
        bench->timer_ms = bench->now_ms + wait_ms;
}

static void pass(Bench *bench, gint64 ms)
{
    bench->now_ms += ms;
    if (!bench->timer_ms || bench->timer_ms > bench->now_ms)
        return;
    g_autoptr(GBytes) frame = g_bytes_new_static("", 0);
    bench->timer_ms = 0;
    bench->made++;
    if (!hd_viewers_send(bench->viewers, frame, bench->now_ms))
        after_step(bench);
}

/* @load: a figure, @state: of its VM. */
static void report(Bench *bench, guint host, guint load, HaVmState state)
{
    g_autofree char *name = g_strdup_printf("node%u", host);
    g_autoptr(HaReport) said = ha_report_new(name, host);
    HaReportVm *vm = ha_report_vm_new("vm1");
    said->seq = load;
    said->time_s = load;
    said->cpu_permille = vm->cpu_permille = load % 1000;
    said->mem_available_bytes = load;
    vm->state = state;
    g_ptr_array_add(said->vms, vm);
    hd_viewers_note(bench->viewers, &(HaEvent){.kind = HA_EVENT_REPORT, .report = said});
    after_step(bench);
}

/* Every host reports every 2 s, each time with another load. */
static void idle(Bench *bench, gint64 ms)
{
    for (gint64 end = bench->now_ms + ms; bench->now_ms < end; pass(bench, 2000 / HOSTS))
        report(bench, 1 + (guint)(bench->now_ms * HOSTS / 2000 % HOSTS), (guint)bench->now_ms, HA_VM_RUNNING);
}

static void who_reads_loads_gets_two_views_a_second(void **state)
{
    (void)state;
    IoControlClient terminal = {0};
    Bench bench = {.viewers = hd_viewers_new(), .now_ms = 1000000};
    hd_viewers_add(bench.viewers, &terminal, FALSE, bench.now_ms);
    idle(&bench, MINUTE_MS);
    assert_in_range(terminal.views, 110, 120);
    hd_viewers_free(bench.viewers);
}

static void a_page_costs_an_idle_cluster_six_views_a_minute(void **state)
{
    (void)state;
    IoControlClient page = {0};
    Bench bench = {.viewers = hd_viewers_new(), .now_ms = 1000000};
    hd_viewers_add(bench.viewers, &page, TRUE, bench.now_ms);
    idle(&bench, 5000); /* every host is heard for the first time */
    bench.made = 0;
    idle(&bench, MINUTE_MS);
    assert_in_range(bench.made, 5, 6);
    hd_viewers_gone(bench.viewers, &page);
    bench.made = 0;
    idle(&bench, MINUTE_MS);
    assert_int_equal(bench.made, 0);
    hd_viewers_free(bench.viewers);
}

static void a_page_hears_of_a_change_at_once(void **state)
{
    (void)state;
    IoControlClient page = {0};
    Bench bench = {.viewers = hd_viewers_new(), .now_ms = 1000000};
    hd_viewers_add(bench.viewers, &page, TRUE, bench.now_ms);
    idle(&bench, 5000);
    guint before = page.views;
    report(&bench, 3, 1, HA_VM_PAUSED);
    pass(&bench, HD_WATCH_MS);
    assert_int_equal(page.views, before + 1);

    hd_viewers_note(bench.viewers, &(HaEvent){.kind = HA_EVENT_TICK}); /* time alone is no news */
    after_step(&bench);
    pass(&bench, HD_WATCH_MS);
    assert_int_equal(page.views, before + 1);
    hd_viewers_note(bench.viewers, &(HaEvent){.kind = HA_EVENT_CONFIG});
    after_step(&bench);
    pass(&bench, HD_WATCH_MS);
    assert_int_equal(page.views, before + 2);
    hd_viewers_free(bench.viewers);
}

static void a_slow_page_gets_the_change_later(void **state)
{
    (void)state;
    IoControlClient page = {.slow = TRUE};
    Bench bench = {.viewers = hd_viewers_new(), .now_ms = 1000000};
    hd_viewers_add(bench.viewers, &page, TRUE, bench.now_ms);
    hd_viewers_news(bench.viewers);
    after_step(&bench);
    pass(&bench, HD_WATCH_MS);
    assert_int_equal(page.views, 0);
    page.slow = FALSE;
    pass(&bench, HD_WATCH_MS);
    assert_int_equal(page.views, 1);
    hd_viewers_free(bench.viewers);
}

/* Who waits for a move's end. What takes long to make is made as seldom as before. */
static void news_are_told_sooner_than_loads(void **state)
{
    (void)state;
    IoControlClient terminal = {0};
    HdViewers *viewers = hd_viewers_new();
    g_autoptr(GBytes) frame = g_bytes_new_static("", 0);
    hd_viewers_add(viewers, &terminal, FALSE, 1000);
    hd_viewers_took(viewers, 0);
    assert_true(hd_viewers_send(viewers, frame, 1000));
    assert_int_equal(hd_viewers_wait_ms(viewers, 1000), HD_WATCH_MS);
    hd_viewers_note(viewers, &(HaEvent){.kind = HA_EVENT_CONFIG});
    assert_int_equal(hd_viewers_wait_ms(viewers, 1000), HD_WATCH_NEWS_MS);
    hd_viewers_took(viewers, 30);
    assert_int_equal(hd_viewers_wait_ms(viewers, 1000), HD_WATCH_MS);
    hd_viewers_free(viewers);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_reads_loads_gets_two_views_a_second),
        cmocka_unit_test(a_page_costs_an_idle_cluster_six_views_a_minute),
        cmocka_unit_test(a_page_hears_of_a_change_at_once),
        cmocka_unit_test(a_slow_page_gets_the_change_later),
        cmocka_unit_test(news_are_told_sooner_than_loads),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
