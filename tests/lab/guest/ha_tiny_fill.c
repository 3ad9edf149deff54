/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A 32-bit program reaches memory above 4 GiB through a window: a page of 4 MiB, whose entry in the page directory has
 * room for the higher bits of the address (PSE-36). */
#include "tests/lab/guest/ha_tiny_fill.h"

#define MIB_SHIFT 20U
#define WORDS_PER_MIB 0x40000U
#define WINDOW_MIB 4U
#define MIB_PER_4_GIB 4096U
#define ENTRY_LARGE_WRITABLE 0x83U
#define ENTRY_HIGH_SHIFT 13U
#define CR0_PAGING 0x80000000U
#define CR4_LARGE_PAGES 0x10U

static uint32_t directory[1024] __attribute__((aligned(4096)));

/* One MiB, by Marsaglia's xorshift, which repeats itself after 16 GiB. Returns the next @state. */
static uint32_t scramble(uint32_t address, uint32_t state)
{
    volatile uint32_t *words = (volatile uint32_t *)(uintptr_t)address;

#pragma GCC unroll 16
    for (uint32_t i = 0; i < WORDS_PER_MIB; i++) {
        state ^= state << 13U;
        state ^= state >> 17U;
        state ^= state << 5U;
        words[i] = state;
    }
    return state;
}

static uint32_t scramble_high(uint32_t at_mib, uint32_t state)
{
    uint32_t control;

    directory[0] = ENTRY_LARGE_WRITABLE;
    directory[1] = ENTRY_LARGE_WRITABLE | at_mib / WINDOW_MIB * WINDOW_MIB << MIB_SHIFT |
                   at_mib / MIB_PER_4_GIB << ENTRY_HIGH_SHIFT;
    __asm__ volatile("movl %0, %%cr4; movl %1, %%cr3" : : "r"(CR4_LARGE_PAGES), "r"(directory) : "memory");
    __asm__ volatile("movl %%cr0, %0" : "=r"(control));
    __asm__ volatile("movl %0, %%cr0" : : "r"(control | CR0_PAGING) : "memory");
    state = scramble((WINDOW_MIB + at_mib % WINDOW_MIB) << MIB_SHIFT, state);
    __asm__ volatile("movl %0, %%cr0" : : "r"(control) : "memory");
    return state;
}

void ha_tiny_fill(uint32_t mib, uint32_t low_mib)
{
    uint32_t state = 1;

    for (uint32_t at = HA_TINY_FILL_FROM >> MIB_SHIFT; mib > 0; at++, mib--) {
        if (at < low_mib) {
            state = scramble(at << MIB_SHIFT, state);
        } else {
            state = scramble_high(MIB_PER_4_GIB + at - low_mib, state);
        }
    }
}
