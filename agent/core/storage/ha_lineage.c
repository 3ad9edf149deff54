/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_lineage.h"

#include "agent/core/util/ha_vm_name.h"

#include <errno.h>

/* ---- files ---- */

/* Each mount of an export may have a device number of its own, but the server gives out the inode numbers. */
gboolean ha_image_same(const HaImage *a, const HaImage *b)
{
    return a == b || (a->name && b->name && a->inode == b->inode &&
                         (a->device == b->device || (a->shared && b->shared && g_str_equal(a->name, b->name))));
}

gint ha_image_depth(const HaImage *top, const HaImage *below)
{
    for (guint depth = 0; top && depth < HA_LINEAGE_DEPTH_MAX; depth++, top = top->below)
        if (ha_image_same(top, below))
            return (gint)depth;
    return -1;
}

static gboolean is_among(const GPtrArray *images, const HaImage *image)
{
    for (guint i = 0; i < images->len; i++)
        if (ha_image_same(images->pdata[i], image))
            return TRUE;
    return FALSE;
}

/* hactl deletes an overlay together with its mark, so a file whose mark is left has been lost in another way. */
static gboolean is_retired(const HaImage *image)
{
    return image->mark == HA_OVERLAY_OUTDATED ||
           (image->overlay && image->error == ENOENT && image->mark != HA_OVERLAY_CURRENT);
}

/* Returns: the first image of the chain that is unreadable or outdated; NULL if there is none. */
static const HaImage *flaw_of(const HaLineageDisk *disk)
{
    for (guint i = 0; i < disk->chain->len; i++) {
        const HaImage *image = disk->chain->pdata[i];
        if (image->error || (i == 0 && is_retired(image)))
            return image;
    }
    return NULL;
}

/* ---- the newest data ---- */

/* The newest image that both the definition and the storage still have. */
static const HaImage *anchor_of(const HaLineageDisk *disk)
{
    const HaImage *image = disk->chain->pdata[0];
    guint left = disk->snapshots->len;

    while (is_retired(image) && left > 0)
        image = disk->snapshots->pdata[--left];
    for (guint depth = 0; is_retired(image) && image->below && depth < HA_LINEAGE_DEPTH_MAX; depth++)
        image = image->below;
    return image;
}

/* A merge that was made without hactl leaves the mark as it was, but then the image below is written to. */
static gboolean is_known_as_newer(const HaImage *overlay, const HaImage *anchor)
{
    gint64 used_ns = MAX(overlay->modified_ns, overlay->marked_ns);

    for (const HaImage *image = overlay; !ha_image_same(image, anchor); image = image->below)
        if (image->below->modified_ns > used_ns)
            return FALSE;
    return overlay->mark == HA_OVERLAY_CURRENT;
}

static GPtrArray *candidates_of(const HaLineage *lineage, const HaLineageDisk *disk, const HaImage *anchor)
{
    GPtrArray *found = g_ptr_array_new();

    for (guint i = 0; i < lineage->images->len; i++) {
        HaImage *image = lineage->images->pdata[i];
        if (image->overlay && !is_retired(image) && !is_among(disk->overlays, image) && !is_among(found, image) &&
            ha_image_depth(image, anchor) > 0 && (image->written || is_known_as_newer(image, anchor)))
            g_ptr_array_add(found, image);
    }
    return found;
}

static gboolean is_leaf(const GPtrArray *images, const HaImage *image)
{
    for (guint i = 0; i < images->len; i++)
        if (ha_image_depth(images->pdata[i], image) > 0)
            return FALSE;
    return TRUE;
}

static HaLineageVerdict judge_above(const HaLineage *lineage, const HaLineageDisk *disk, const HaImage *anchor)
{
    g_autoptr(GPtrArray) candidates = candidates_of(lineage, disk, anchor);
    const HaImage *leaf = NULL, *second = NULL;
    gboolean written = FALSE;

    for (guint i = 0; i < candidates->len; i++) {
        const HaImage *image = candidates->pdata[i];
        written |= image->written;
        if (is_leaf(candidates, image))
            *(leaf ? &second : &leaf) = image;
    }
    if (!written || !leaf)
        return (HaLineageVerdict){HA_LINEAGE_CURRENT, leaf && !second ? leaf : anchor, NULL};
    if (!second && is_known_as_newer(leaf, anchor))
        return (HaLineageVerdict){HA_LINEAGE_OLDER, leaf, NULL};
    if (second)
        return (HaLineageVerdict){HA_LINEAGE_DOUBTFUL, leaf, second};
    const HaImage *rival = leaf->below;
    for (const HaImage *image = rival; !ha_image_same(image, anchor); image = image->below)
        if (image->below->modified_ns > rival->modified_ns)
            rival = image->below;
    return (HaLineageVerdict){HA_LINEAGE_DOUBTFUL, leaf, rival};
}

static HaLineageVerdict judge_overlays(const HaLineage *lineage, const HaLineageDisk *disk)
{
    const HaImage *anchor = anchor_of(disk), *flaw = flaw_of(disk), *image = anchor;

    for (guint depth = 0; flaw && image && depth < HA_LINEAGE_DEPTH_MAX; depth++, image = image->below)
        if (image->error)
            return (HaLineageVerdict){HA_LINEAGE_BROKEN, image, NULL};
    if (flaw && !is_retired(flaw))
        return (HaLineageVerdict){HA_LINEAGE_BROKEN, flaw, NULL};
    HaLineageVerdict verdict = judge_above(lineage, disk, anchor);
    if (flaw && verdict.state == HA_LINEAGE_CURRENT)
        verdict.state = HA_LINEAGE_OLDER;
    return verdict;
}

static gboolean is_in_use(const HaLineage *lineage, const HaImage *image)
{
    for (guint i = 0; i < lineage->disks->len; i++)
        if (ha_image_same(((const HaLineageDisk *)lineage->disks->pdata[i])->chain->pdata[0], image))
            return TRUE;
    return FALSE;
}

/* A record is void once the VM has used the image again, or when the admin has deleted what came after it. Merges and
 * backups also write to an image that lies below its successor. Returns: NULL if the VM has not left @image. */
static const HaImage *last_successor(const HaLineage *lineage, const HaImage *image)
{
    const HaImage *last = image->successor;

    for (guint steps = 0; last && last->successor && steps < HA_LINEAGE_DEPTH_MAX; steps++)
        last = last->successor;
    if (!last || last->successor || is_in_use(lineage, last))
        return NULL;
    if (image->error == ENOENT)
        return last;
    gboolean unused = image->modified_ns == image->left_ns ||
                      (ha_image_depth(last, image) > 0 && image->modified_ns <= last->modified_ns);
    return unused && !(last->format && last->shared && last->error == ENOENT) ? last : NULL;
}

HaLineageVerdict ha_lineage_judge(const HaLineage *lineage, const HaLineageDisk *disk)
{
    HaLineageVerdict verdict = judge_overlays(lineage, disk);
    const HaImage *successor = last_successor(lineage, disk->chain->pdata[0]);

    if (!successor && verdict.state != HA_LINEAGE_DOUBTFUL && ha_image_depth(verdict.image, anchor_of(disk)) >= 0)
        successor = last_successor(lineage, verdict.image);
    return successor ? (HaLineageVerdict){HA_LINEAGE_MOVED, successor, NULL} : verdict;
}

/* Pacemaker keeps 128 bytes of an exit reason, so the files are left for the remedy to name. */
char *ha_lineage_refusal(const HaLineage *lineage, const char *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm);

    for (guint i = 0; i < lineage->disks->len; i++) {
        const HaLineageDisk *disk = lineage->disks->pdata[i];
        HaLineageState state = ha_lineage_judge(lineage, disk).state;
        if (state == HA_LINEAGE_MOVED)
            return g_strdup_printf(
                "the definition names a former image of %s; run 'hactl snapshot rescan %s'", disk->target, typed);
        if (state == HA_LINEAGE_OLDER || state == HA_LINEAGE_DOUBTFUL)
            return g_strdup_printf("the definition %s older than a snapshot of %s; run 'hactl snapshot rescan %s'",
                state == HA_LINEAGE_OLDER ? "is" : "may be", disk->target, typed);
    }
    return NULL;
}

GPtrArray *ha_lineage_rivals(const HaLineage *lineage, const HaLineageDisk *disk, const HaImage *chosen)
{
    const HaImage *anchor = anchor_of(disk);

    if (chosen->error || ha_image_depth(chosen, anchor) < 0 || !(chosen->overlay || ha_image_same(chosen, anchor)))
        return NULL;
    GPtrArray *rivals = candidates_of(lineage, disk, anchor);
    for (guint i = rivals->len; i-- > 0;)
        if (ha_image_depth(chosen, rivals->pdata[i]) >= 0)
            g_ptr_array_remove_index(rivals, i);
    return rivals;
}

/* ---- who needs a file ---- */

static gboolean belong_to_one_disk(const HaLineage *lineage, const HaImage *a, const HaImage *b)
{
    for (guint i = 0; i < lineage->disks->len; i++) {
        const HaLineageDisk *disk = lineage->disks->pdata[i];
        if ((is_among(disk->chain, a) || is_among(disk->overlays, a)) &&
            (is_among(disk->chain, b) || is_among(disk->overlays, b)))
            return TRUE;
    }
    return FALSE;
}

const HaImage *ha_lineage_dependent(const HaLineage *lineage, const HaImage *image)
{
    for (guint i = 0; i < lineage->images->len; i++) {
        const HaImage *above = lineage->images->pdata[i];
        gboolean worthless = is_retired(above) || (above->overlay && !above->written);
        if (!worthless && ha_image_depth(above, image) > 0 && !belong_to_one_disk(lineage, above, image))
            return above;
    }
    return NULL;
}

/* Of a chain with a flaw, it is not known which overlays it uses. */
GPtrArray *ha_lineage_dropped(const HaLineage *lineage)
{
    GPtrArray *dropped = g_ptr_array_new();

    for (guint i = 0; i < lineage->disks->len; i++) {
        const HaLineageDisk *disk = lineage->disks->pdata[i];
        for (guint j = 0; !flaw_of(disk) && j < disk->overlays->len; j++) {
            HaImage *image = disk->overlays->pdata[j];
            if (image->overlay && !image->error && !is_retired(image) && !is_among(disk->chain, image) &&
                ha_image_depth(disk->chain->pdata[0], image) < 0)
                g_ptr_array_add(dropped, image);
        }
    }
    return dropped;
}
