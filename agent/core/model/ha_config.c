/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_config.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

HaConfigNode *ha_config_node_new(const char *node)
{
    HaConfigNode *self = g_new0(HaConfigNode, 1);
    self->node = g_strdup(node);
    self->alerts = ha_alerts_new();
    self->grade = HA_GRADE_HEALTHY;
    return self;
}

void ha_config_node_free(HaConfigNode *node)
{
    if (!node)
        return;
    g_free(node->node);
    g_free(node->site);
    ha_wish_clear(&node->wish);
    g_ptr_array_unref(node->alerts);
    g_free(node);
}

HaConfigPlace *ha_config_place_new(const char *node)
{
    HaConfigPlace *place = g_new0(HaConfigPlace, 1);
    place->node = g_strdup(node);
    return place;
}

void ha_config_place_free(HaConfigPlace *place)
{
    if (!place)
        return;
    g_free(place->node);
    g_free(place->exit_reason);
    g_free(place->failure_key);
    g_free(place->leaving_for);
    g_free(place->left_for);
    g_free(place->start_refusal);
    g_free(place);
}

HaConfigTie *ha_config_tie_new(const char *node, const char *constraint)
{
    HaConfigTie *tie = g_new0(HaConfigTie, 1);
    tie->node = g_strdup(node);
    tie->constraint = g_strdup(constraint);
    return tie;
}

void ha_config_tie_free(HaConfigTie *tie)
{
    if (!tie)
        return;
    g_free(tie->node);
    g_free(tie->constraint);
    g_free(tie);
}

gboolean ha_config_tie_holds(const HaConfigTie *tie, gint64 now_s)
{
    return now_s >= tie->from_s && (!tie->until_s || now_s < tie->until_s);
}

const HaConfigTie *ha_config_find_tie(const GPtrArray *ties, const char *node, gint64 now_s)
{
    for (guint i = 0; i < ties->len; i++) {
        const HaConfigTie *tie = ties->pdata[i];
        if (strcmp(tie->node, node) == 0 && ha_config_tie_holds(tie, now_s))
            return tie;
    }
    return NULL;
}

static void coupling_free(HaConfigCoupling *coupling)
{
    g_free(coupling->constraint);
    g_free(coupling->other);
    g_free(coupling->node);
    g_free(coupling->restarts);
    g_clear_pointer(&coupling->banned, g_ptr_array_unref);
    g_clear_pointer(&coupling->tied, g_ptr_array_unref);
    g_free(coupling);
}

HaConfigCoupling *ha_config_vm_couple(HaConfigVm *vm, HaCouplingKind kind, const char *constraint, const char *other)
{
    HaConfigCoupling *coupling = g_new(HaConfigCoupling, 1);
    *coupling = (HaConfigCoupling){.kind = kind, .constraint = g_strdup(constraint), .other = g_strdup(other)};
    g_ptr_array_add(vm->couplings, coupling);
    return coupling;
}

HaConfigVm *ha_config_vm_new(const char *name)
{
    HaConfigVm *vm = g_new0(HaConfigVm, 1);
    vm->name = g_strdup(name);
    vm->places = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_place_free);
    vm->banned = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_tie_free);
    vm->tied = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_tie_free);
    vm->scored = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_tie_free);
    vm->couplings = g_ptr_array_new_with_free_func((GDestroyNotify)coupling_free);
    vm->threshold = HA_FAILURES_MAX;
    return vm;
}

void ha_config_vm_free(HaConfigVm *vm)
{
    if (!vm)
        return;
    g_free(vm->name);
    g_free(vm->definition);
    g_free(vm->group);
    g_free(vm->home);
    g_free(vm->placed);
    g_free(vm->unwell);
    g_free(vm->disk_host);
    g_free(vm->probe_on);
    g_free(vm->probe_also);
    g_free(vm->parked);
    g_free(vm->away);
    ha_off_clear(&vm->off);
    g_free(vm->pin);
    ha_mark_clear(&vm->mark);
    g_free(vm->kept_on);
    ha_mark_clear(&vm->kept_mark);
    g_free(vm->pin_by);
    g_ptr_array_unref(vm->places);
    g_ptr_array_unref(vm->banned);
    g_ptr_array_unref(vm->tied);
    g_ptr_array_unref(vm->scored);
    g_ptr_array_unref(vm->couplings);
    g_free(vm);
}

static void setting_free(HaConfigSetting *setting)
{
    g_free(setting->name);
    g_free(setting->value);
    g_free(setting);
}

HaConfig *ha_config_new(void)
{
    HaConfig *config = g_new0(HaConfig, 1);
    config->nodes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_node_free);
    config->vms = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_vm_free);
    config->properties = g_ptr_array_new_with_free_func((GDestroyNotify)setting_free);
    config->defaults = g_ptr_array_new_with_free_func((GDestroyNotify)setting_free);
    config->groups = g_ptr_array_new_with_free_func((GDestroyNotify)ha_group_free);
    config->fences = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fence_device_free);
    config->fence_levels = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fence_level_free);
    config->fence_results = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fence_result_free);
    config->clones = g_ptr_array_new_with_free_func((GDestroyNotify)ha_clone_free);
    config->clone_orders = g_ptr_array_new_with_free_func((GDestroyNotify)ha_clone_order_free);
    config->fencing_timeout_s = HA_FENCE_TIMEOUT_S;
    return config;
}

void ha_config_free(HaConfig *config)
{
    if (!config)
        return;
    ha_disarm_clear(&config->disarm);
    g_free(config->dc);
    g_free(config->term_owner);
    g_ptr_array_unref(config->nodes);
    g_ptr_array_unref(config->vms);
    g_ptr_array_unref(config->groups);
    ha_placements_free(config->placements);
    g_ptr_array_unref(config->properties);
    g_ptr_array_unref(config->defaults);
    g_ptr_array_unref(config->fences);
    g_ptr_array_unref(config->fence_levels);
    g_ptr_array_unref(config->fence_results);
    g_ptr_array_unref(config->clones);
    g_ptr_array_unref(config->clone_orders);
    g_free(config);
}

static HaPlacements *read_placements(const HaConfig *config)
{
    g_autoptr(GPtrArray) rules = ha_placement_list_new();
    for (guint i = 0; i < config->properties->len && rules->len < HA_PLACEMENTS_MAX; i++) {
        const HaConfigSetting *property = config->properties->pdata[i];
        HaPlacement *rule = ha_placement_parse(property->name, property->value);
        if (rule)
            ha_sorted_put(rules, rule);
    }
    if (!rules->len)
        return NULL;
    HaPlacements *placements = ha_placements_new(g_steal_pointer(&rules));
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        ha_placements_add_vm(placements, vm->name, vm->group);
    }
    ha_placements_link(placements, config->groups);
    return placements;
}

void ha_config_sort(HaConfig *config)
{
    ha_sorted_sort(config->nodes);
    ha_sorted_sort(config->vms);
    ha_sorted_sort(config->groups);
    ha_sorted_sort(config->clones);
    ha_sorted_sort(config->clone_orders);
    ha_sorted_sort(config->properties);
    ha_sorted_sort(config->defaults);
    ha_sorted_sort(config->fences);
    for (guint i = 0; i < config->fences->len; i++) {
        HaFenceDevice *device = config->fences->pdata[i];
        ha_strings_sort(device->hosts);
        ha_strings_sort(device->banned);
    }
    for (guint i = 0; i < config->vms->len; i++) {
        HaConfigVm *vm = config->vms->pdata[i];
        ha_sorted_sort(vm->places);
        ha_sorted_sort(vm->banned);
        ha_sorted_sort(vm->tied);
        ha_sorted_sort(vm->scored);
    }
    ha_placements_free(config->placements);
    config->placements = read_placements(config);
}

const HaConfigNode *ha_config_find_node(const HaConfig *config, const char *node)
{
    return config ? ha_sorted_find(config->nodes, node) : NULL;
}

const HaConfigVm *ha_config_find_vm(const HaConfig *config, const char *name)
{
    return config ? ha_sorted_find(config->vms, name) : NULL;
}

gboolean ha_config_vm_acts(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        HaOp pending = ((const HaConfigPlace *)vm->places->pdata[i])->pending;
        if (pending != HA_OP_NONE && pending != HA_OP_MONITOR)
            return TRUE;
    }
    return FALSE;
}

const char *ha_config_vm_to(const HaConfigVm *vm)
{
    return vm->pin ? vm->pin : vm->off.to;
}

const char *ha_config_find_setting(const GPtrArray *settings, const char *name)
{
    const HaConfigSetting *setting = ha_sorted_find(settings, name);
    return setting ? setting->value : NULL;
}

void ha_config_add_setting(GPtrArray *settings, const char *name, const char *value)
{
    HaConfigSetting *setting = g_new0(HaConfigSetting, 1);
    setting->name = g_strdup(name);
    setting->value = g_strdup(value);
    g_ptr_array_add(settings, setting);
}

const HaGroup *ha_config_find_group(const HaConfig *config, const char *name)
{
    return config ? ha_sorted_find(config->groups, name) : NULL;
}

const HaGroup *ha_config_group_of(const HaConfig *config, const HaConfigVm *vm)
{
    return ha_config_find_group(config, vm->group ? vm->group : HA_GROUP_DEFAULT);
}

/* ---- notes that hactl leaves as text: "word word key=value ..." ---- */

/* The value of KEY= in @words, or NULL. Borrowed from @words. */
static const char *word_value(char **words, const char *key)
{
    gsize len = strlen(key);
    for (; *words; words++)
        if (strncmp(*words, key, len) == 0 && (*words)[len] == '=')
            return *words + len + 1;
    return NULL;
}

static gint64 word_number(char **words, const char *key)
{
    const char *value = word_value(words, key);
    return value ? MAX(g_ascii_strtoll(value, NULL, 10), 0) : 0;
}

const HaWish *ha_node_wish(const HaConfigNode *node)
{
    return node->imposed.kind != HA_WISH_NONE ? &node->imposed : &node->wish;
}

HaPermit ha_wish_permit(const HaWish *wish)
{
    return (HaPermit){.restart = wish->restart,
        .restarts = wish->restarts,
        .copies = wish->copies,
        .suspends_rules = wish->suspends_rules};
}

gboolean ha_permit_restart(const HaPermit *permit, const char *vm)
{
    if (!permit || permit->restart)
        return permit != NULL;
    return permit->restarts && g_ptr_array_find_with_equal_func(permit->restarts, vm, g_str_equal, NULL);
}

/* Names may have blanks and commas. */
static GPtrArray *names_parse(const char *text)
{
    if (!text)
        return NULL;
    g_auto(GStrv) parts = g_strsplit(text, ",", 0);
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (char **part = parts; *part; part++) {
        char *name = g_uri_unescape_string(*part, NULL);
        if (name)
            g_ptr_array_add(names, name);
    }
    return names;
}

static void names_append(GString *text, const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++) {
        g_autofree char *safe = g_uri_escape_string(names->pdata[i], NULL, TRUE);
        g_string_append_printf(text, "%s%s", i ? "," : " restarts=", safe);
    }
}

void ha_wish_parse(const char *text, HaWish *ret_wish)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", 16);
    memset(ret_wish, 0, sizeof *ret_wish);
    if (g_strcmp0(words[0], "drain") == 0)
        ret_wish->kind = HA_WISH_DRAIN;
    else if (g_strcmp0(words[0], "return") == 0)
        ret_wish->kind = HA_WISH_RETURN;
    else {
        ret_wish->stays = g_strcmp0(words[0], "stay") == 0;
        ret_wish->resumes = g_strcmp0(words[0], "resume") == 0;
        ret_wish->by = ret_wish->resumes ? g_strdup(word_value(words, "by")) : NULL;
        return;
    }
    ret_wish->restart = word_number(words, "restart") > 0;
    ret_wish->restarts = names_parse(word_value(words, "restarts"));
    ret_wish->copies = word_number(words, "copy") > 0;
    ret_wish->suspends_rules = word_number(words, "suspend") > 0;
    ret_wish->since_s = word_number(words, "since");
    ret_wish->deadline_s = word_number(words, "deadline");
    ret_wish->by = g_strdup(word_value(words, "by"));
    ret_wish->why = g_uri_unescape_string(word_value(words, "why"), NULL);
}

char *ha_wish_stay(gint64 since_s, const char *by)
{
    return g_strdup_printf("stay since=%" G_GINT64_FORMAT " by=%s", since_s, by);
}

char *ha_wish_resume(gint64 since_s, const char *by)
{
    return g_strdup_printf("resume since=%" G_GINT64_FORMAT " by=%s", since_s, by);
}

char *ha_wish_format(const HaWish *wish)
{
    g_assert(wish->kind != HA_WISH_NONE);
    GString *text = g_string_new(wish->kind == HA_WISH_DRAIN ? "drain" : "return");
    g_string_append_printf(text, " since=%" G_GINT64_FORMAT, wish->since_s);
    if (wish->by)
        g_string_append_printf(text, " by=%s", wish->by);
    if (wish->restart)
        g_string_append(text, " restart=1");
    if (wish->restarts && !wish->restart)
        names_append(text, wish->restarts);
    if (wish->copies)
        g_string_append(text, " copy=1");
    if (wish->suspends_rules)
        g_string_append(text, " suspend=1");
    if (wish->deadline_s)
        g_string_append_printf(text, " deadline=%" G_GINT64_FORMAT, wish->deadline_s);
    if (wish->why && *wish->why) {
        g_autofree char *why = g_uri_escape_string(wish->why, NULL, TRUE);
        g_string_append_printf(text, " why=%s", why);
    }
    return g_string_free(text, FALSE);
}

void ha_wish_clear(HaWish *wish)
{
    g_clear_pointer(&wish->by, g_free);
    g_clear_pointer(&wish->why, g_free);
    g_clear_pointer(&wish->restarts, g_ptr_array_unref);
    wish->kind = HA_WISH_NONE;
    wish->stays = FALSE;
}

void ha_off_parse(const char *text, HaOff *ret_off)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", 16);
    *ret_off = (HaOff){
        .since_s = word_number(words, "since"),
        .until_s = word_number(words, "until"),
        .by = g_strdup(word_value(words, "by")),
        .with = g_strdup(word_value(words, "with")),
        .to = g_strdup(word_value(words, "to")),
    };
}

char *ha_off_format(const HaOff *off)
{
    return g_strdup_printf("since=%" G_GINT64_FORMAT " until=%" G_GINT64_FORMAT " by=%s%s%s%s%s", off->since_s,
        off->until_s, off->by ? off->by : "hactl", off->with ? " with=" : "", off->with ? off->with : "",
        off->to ? " to=" : "", off->to ? off->to : "");
}

void ha_off_clear(HaOff *off)
{
    g_free(off->by);
    g_free(off->with);
    g_free(off->to);
    *off = (HaOff){0};
}

char *ha_move_note_format(HaMoveMode mode, HaReason reason, gint64 since_s, const char *by)
{
    return g_strdup_printf("%s %s since=%" G_GINT64_FORMAT " by=%s", ha_move_mode_word(mode), ha_reason_word(reason),
        since_s, by ? by : "hactl");
}

void ha_move_note_parse(const char *text, HaConfigVm *vm)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", 16);
    vm->pin_mode = g_strcmp0(words[0], "restart") == 0 ? HA_MOVE_RESTART : HA_MOVE_LIVE;
    vm->pin_reason = HA_REASON_ADMIN;
    for (guint i = 0; words[0] && i < HA_REASONS; i++)
        if (g_strcmp0(words[1], ha_reason_word((HaReason)i)) == 0)
            vm->pin_reason = (HaReason)i;
    vm->pin_since_s = word_number(words, "since");
    g_free(vm->pin_by);
    vm->pin_by = g_strdup(word_value(words, "by"));
}

/* ---- changes ---- */

HaChange *ha_change_new(HaChangeKind kind, const char *vm, const char *node, const char *value)
{
    HaChange *change = g_new0(HaChange, 1);
    change->kind = kind;
    change->vm = g_strdup(vm);
    change->node = g_strdup(node);
    change->value = g_strdup(value);
    return change;
}

HaChange *ha_change_placement(const char *name, const HaPlacement *rule)
{
    HaChange *change = ha_change_new(rule ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, NULL);
    change->name = g_strconcat(HA_PLACEMENT_PROPERTY, name, NULL);
    change->value = rule ? ha_placement_format(rule) : NULL;
    return change;
}

gboolean ha_change_is_placement(const HaChange *change)
{
    return (change->kind == HA_CHANGE_PROPERTY_SET || change->kind == HA_CHANGE_PROPERTY_DROP) &&
           g_str_has_prefix(change->name, HA_PLACEMENT_PROPERTY);
}

HaChange *ha_change_group_set(const HaGroup *group)
{
    HaChange *change = ha_change_new(HA_CHANGE_GROUP_SET, NULL, NULL, NULL);
    change->policy = ha_group_copy(group);
    return change;
}

void ha_change_free(HaChange *change)
{
    if (!change)
        return;
    g_free(change->vm);
    g_free(change->node);
    g_free(change->value);
    g_free(change->group);
    g_free(change->name);
    g_free(change->new_name);
    ha_fence_spec_free(change->fence);
    ha_group_free(change->policy);
    g_free(change);
}

GPtrArray *ha_change_list_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_change_free);
}
