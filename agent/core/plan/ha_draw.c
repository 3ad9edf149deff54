/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_draw.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_candidate.h"

#define SCORE_INFINITY 1000000

/* Without a constraint, a running VM is not moved by any of these. */
static gint other_scores(const HaConfig *config, const HaConfigVm *vm, const HaConfigNode *node)
{
    return node->health + ha_rules_score(config, vm, node->node);
}

static gboolean is_eligible(const HaView *view, const HaConfigVm *vm, const char *node)
{
    return !ha_rules_ban(view->config, vm, node) && ha_bar_is_open(view, vm, node);
}

/* Of the constraints that favor @to over @from. Returns: borrowed, nullable. */
static const HaConfigTie *heaviest(const HaView *view, const HaConfigVm *vm, const char *from, const char *to)
{
    const HaConfigTie *best = NULL;

    for (guint i = 0; i < vm->scored->len; i++) {
        const HaConfigTie *tie = vm->scored->pdata[i];
        if (ha_config_tie_holds(tie, view->now_s) && g_str_equal(tie->node, tie->score > 0 ? to : from) &&
            (!best || ABS(tie->score) > ABS(best->score)))
            best = tie;
    }
    return best;
}

HaDraw ha_draw_from(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaConfig *config = view->config;
    const HaConfigNode *at = vm->scored->len || vm->tied->len ? ha_config_find_node(config, node) : NULL;
    HaDraw draw = {0};

    if (!at || ha_config_find_tie(vm->tied, node, view->now_s))
        return draw;
    gint64 best = ha_bar_score(view, vm, node) + other_scores(config, vm, at) + ha_rules_stickiness(config, vm);
    if (ha_node_wish(at)->kind == HA_WISH_DRAIN) /* a return is planned before the drain has ended */
        best -= at->health;
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *other = config->nodes->pdata[i];
        if (other == at || !is_eligible(view, vm, other->node))
            continue;
        const HaConfigTie *tie = ha_config_find_tie(vm->tied, other->node, view->now_s);
        const HaConfigTie *cause = tie ? tie : heaviest(view, vm, node, other->node);
        gint64 score = tie ? SCORE_INFINITY : ha_bar_score(view, vm, other->node) + other_scores(config, vm, other);
        if (cause && score > best) {
            best = score;
            draw = (HaDraw){other->node, cause};
        }
    }
    return draw;
}

HaBlock ha_draw_check(const HaView *view, const HaConfigVm *vm, const char *node, char **ret_detail)
{
    HaDraw draw = ha_draw_from(view, vm, node);

    if (!draw.node)
        return HA_BLOCK_NONE;
    if (ret_detail) {
        g_autofree char *removal = ha_bar_removal(vm, draw.cause);
        *ret_detail =
            g_strdup_printf("%s would make Pacemaker move the VM from %s to %s; run %s to remove the constraint",
                ha_bar_name(draw.cause), node, draw.node, removal);
    }
    return HA_BLOCK_NODE_BANNED;
}

const char *ha_draw_choose(const HaView *view, const char *name, const GPtrArray *candidates, const char *picked)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, name);
    gint64 best = ha_bar_score(view, vm, picked) + ha_rules_stickiness(view->config, vm);

    for (guint i = 0; i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        if (candidate->block == HA_BLOCK_NONE && ha_bar_score(view, vm, candidate->node) > best) {
            picked = candidate->node;
            best = ha_bar_score(view, vm, picked);
        }
    }
    return picked;
}
