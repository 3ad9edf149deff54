/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Registers: Virtual I/O Device (VIRTIO) 1.1, sections 2.6, 4.1.4 and 5.1. */
#include "tests/lab/guest/ha_tiny_net.h"

#include "tests/lab/guest/ha_tiny_port.h"

#include <stddef.h>

#define PCI_ADDRESS 0xcf8U
#define PCI_DATA 0xcfcU
#define PCI_FUNCTIONS (32U << 8U) /* of the first 32 buses */
#define PCI_ID_MODERN 0x10411af4U
#define PCI_ID_TRANSITIONAL 0x10001af4U
#define PCI_COMMAND 0x04U
#define PCI_BAR0 0x10U
#define PCI_CAPABILITIES 0x34U
#define PCI_MEMORY_AND_BUS_MASTER 0x06U
#define PCI_VENDOR_CAPABILITY 0x09U

#define REGION_COMMON 1U
#define REGION_NOTIFY 2U
#define REGION_DEVICE 4U
#define STATUS_DRIVER 0x03U
#define STATUS_FEATURES_OK 0x08U
#define STATUS_DRIVER_OK 0x04U
#define FEATURE_MAC 0x20U
#define FEATURE_VERSION_1 0x01U /* in the second word */
#define NO_INTERRUPT 1U
#define TRANSMIT_QUEUE 1U
#define QUEUE_SIZE 16U
#define HEADER_BYTES 12U

struct common {
    uint32_t device_feature_select, device_feature, driver_feature_select, driver_feature;
    uint16_t msix_config, n_queues;
    uint8_t status, generation;
    uint16_t queue_select, queue_size, queue_msix_vector, queue_enable, queue_notify_offset;
    uint32_t descriptors[2], available[2], used[2];
};

static volatile struct {
    uint64_t address;
    uint32_t bytes;
    uint16_t flags, next;
} descriptors[QUEUE_SIZE] __attribute__((aligned(16)));
static volatile struct {
    uint16_t flags, index, ring[QUEUE_SIZE + 1];
} available;
static volatile struct {
    uint16_t flags, index;
    uint32_t ring[2 * QUEUE_SIZE + 1];
} used;
static volatile uint8_t buffers[QUEUE_SIZE][HEADER_BYTES + HA_TINY_NET_FRAME_MAX];
static volatile uint16_t *doorbell;

static void pci_select(uint32_t function, uint32_t offset)
{
    out32(PCI_ADDRESS, 0x80000000U | function << 8U | offset);
}

static uint32_t pci_read(uint32_t function, uint32_t offset)
{
    pci_select(function, offset);
    return in32(PCI_DATA);
}

/* Returns: the offset of the capability that describes the region, or 0. */
static uint32_t find_capability(uint32_t function, uint32_t region)
{
    for (uint32_t at = pci_read(function, PCI_CAPABILITIES) & 0xfcU; at != 0;) {
        uint32_t head = pci_read(function, at);

        if ((head & 0xffU) == PCI_VENDOR_CAPABILITY && head >> 24U == region) {
            return at;
        }
        at = head >> 8U & 0xfcU;
    }
    return 0;
}

static volatile uint8_t *find_region(uint32_t function, uint32_t region)
{
    uint32_t at = find_capability(function, region);
    uint32_t bar = pci_read(function, PCI_BAR0 + 4U * (pci_read(function, at + 4U) & 0xffU));

    // NOLINTNEXTLINE(performance-no-int-to-ptr): a physical address
    return (volatile uint8_t *)(uintptr_t)((bar & ~0xfU) + pci_read(function, at + 8U));
}

static void start(uint32_t function, uint8_t ret_mac[6])
{
    volatile struct common *common = (volatile void *)find_region(function, REGION_COMMON);
    const volatile uint8_t *mac = find_region(function, REGION_DEVICE);
    uint32_t stride = pci_read(function, find_capability(function, REGION_NOTIFY) + 16U);

    pci_select(function, PCI_COMMAND);
    out32(PCI_DATA, PCI_MEMORY_AND_BUS_MASTER);
    common->status = 0;
    common->status = STATUS_DRIVER;
    common->driver_feature_select = 0;
    common->driver_feature = FEATURE_MAC;
    common->driver_feature_select = 1;
    common->driver_feature = FEATURE_VERSION_1;
    common->status = STATUS_DRIVER | STATUS_FEATURES_OK;
    available.flags = NO_INTERRUPT;
    common->queue_select = TRANSMIT_QUEUE;
    common->queue_size = QUEUE_SIZE;
    common->descriptors[0] = (uint32_t)(uintptr_t)descriptors;
    common->available[0] = (uint32_t)(uintptr_t)&available;
    common->used[0] = (uint32_t)(uintptr_t)&used;
    common->queue_enable = 1;
    doorbell = (volatile void *)(find_region(function, REGION_NOTIFY) + (size_t)stride * common->queue_notify_offset);
    common->status = STATUS_DRIVER | STATUS_FEATURES_OK | STATUS_DRIVER_OK;
    for (unsigned i = 0; i < 6; i++) {
        ret_mac[i] = mac[i];
    }
}

bool ha_tiny_net_open(uint8_t ret_mac[6])
{
    for (uint32_t function = 0; function < PCI_FUNCTIONS; function += 8) {
        uint32_t id = pci_read(function, 0);

        if ((id == PCI_ID_MODERN || id == PCI_ID_TRANSITIONAL) && find_capability(function, REGION_COMMON)) {
            start(function, ret_mac);
            return true;
        }
    }
    return false;
}

void ha_tiny_net_send(const void *frame, uint32_t bytes)
{
    uint16_t slot = available.index % QUEUE_SIZE;

    if ((uint16_t)(available.index - used.index) >= QUEUE_SIZE) {
        return;
    }
    for (uint32_t i = 0; i < bytes; i++) {
        buffers[slot][HEADER_BYTES + i] = ((const uint8_t *)frame)[i];
    }
    descriptors[slot].address = (uintptr_t)buffers[slot];
    descriptors[slot].bytes = HEADER_BYTES + bytes;
    available.ring[slot] = slot;
    available.index++;
    *doorbell = TRANSMIT_QUEUE;
}
