/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qemu_guest - the words in the memory of tests/bench/qemu_guest.c that hold its parameters and its progress counter.
 */
#pragma once

#define QEMU_GUEST_WORDS 0x200000U
#define QEMU_GUEST_FROM 0x400000U /* the memory that it uses begins here */

enum {
    QEMU_GUEST_USED,   /* pages; QEMU's loader device sets these three */
    QEMU_GUEST_HOT,    /* pages, a divisor of those */
    QEMU_GUEST_RATE,   /* pages a second */
    QEMU_GUEST_WRITTEN /* pages so far; 0 until the memory is filled */
};
