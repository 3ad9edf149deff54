/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_tiny_net - lets the tiny guest send with a virtio 1.0 network card, which is what `hactl vm create` gives a VM. */
#pragma once

#include <stdbool.h>
#include <stdint.h>

#define HA_TINY_NET_FRAME_MAX 256U

/* Finds the first card on any PCI bus and starts it. Its registers must lie below 4 GiB. */
bool ha_tiny_net_open(uint8_t ret_mac[6]);

/* Copies the frame. It is dropped while the card is behind. */
void ha_tiny_net_send(const void *frame, uint32_t bytes);
