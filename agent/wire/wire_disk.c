/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_disk.h"

#include "agent/wire/wire_text.h"

WireDiskOrder *wire_disk_order_new(guint64 request_id, const char *node, const char *const *words)
{
    WireDiskOrder *order = g_new0(WireDiskOrder, 1);
    *order = (WireDiskOrder){request_id, g_strdup(node), g_strdupv((char **)words)};
    return order;
}

void wire_disk_order_free(WireDiskOrder *order)
{
    if (!order)
        return;
    g_free(order->node);
    g_strfreev(order->words);
    g_free(order->by);
    g_free(order);
}

void wire_disk_order_put(const WireDiskOrder *order, Hactl__DiskOrder *ret_message)
{
    hactl__disk_order__init(ret_message);
    ret_message->has_request_id = order->request_id != 0;
    ret_message->request_id = order->request_id;
    ret_message->node = order->node;
    ret_message->n_words = g_strv_length(order->words);
    ret_message->words = order->words;
    ret_message->by = order->by;
}

WireDiskOrder *wire_disk_order_take(const Hactl__DiskOrder *message, GError **error)
{
    if (message->n_words == 0) {
        g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "disk_order.words is empty");
        return NULL;
    }
    if (!wire_text_count("disk_order.words", message->n_words, WIRE_DISK_WORDS_MAX, error) ||
        (message->by && !wire_text_label("disk_order.by", message->by, WIRE_LABEL_MAX, error)) ||
        (message->node && !wire_text_node("disk_order.node", message->node, error)))
        return NULL;
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    for (gsize i = 0; i < message->n_words; i++) {
        if (!wire_text_prose("disk_order.words", message->words[i], error))
            return NULL;
        g_strv_builder_add(words, message->words[i]);
    }
    g_auto(GStrv) list = g_strv_builder_end(words);
    WireDiskOrder *order = wire_disk_order_new(message->request_id, message->node, (const char *const *)list);
    order->by = g_strdup(message->by);
    return order;
}
