/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qemu_guest - the guest that tests/model/qemu_model.h assumes: a multiboot kernel that writes to random pages of a hot
 * set. It writes a thousandth of its rate at each timer interrupt and halts in between. That costs little CPU, and the
 * interrupts that it misses while QEMU throttles it lower the rate as they would a real guest's.
 *
 * Freestanding, 32 bit, linked at 1 MiB.
 */
#include "tests/bench/qemu_guest.h"

#include <stdint.h>

#define PAGE_BYTES 4096U
#define TICKS_PER_S 1000U
#define PIT_DIVISOR 1193U
#define TIMER_VECTOR 8U /* where the BIOS has left it */
#define INTERRUPT_GATE 0x8e00U

void guest_run(void);
void guest_tick(void);

__asm__(".text\n"
        ".align 4\n"
        ".long 0x1badb002, 0, -0x1badb002\n"
        ".globl _start\n"
        "_start: mov $0x1f0000, %esp\n"
        "    call guest_run\n"
        "guest_tick: push %eax\n"
        "    mov $0x20, %al\n"
        "    out %al, $0x20\n"
        "    pop %eax\n"
        "    ret $8\n"); /* not iret, which KVM cannot emulate; interrupts stay off */

static void put(uint16_t port, uint8_t value)
{
    __asm__ volatile("outb %0, %1" : : "a"(value), "Nd"(port));
}

static volatile uint32_t *at(uint32_t address)
{
    return (volatile uint32_t *)address; /* NOLINT(performance-no-int-to-ptr): physical memory */
}

static void start_timer(void)
{
    static uint16_t gates[TIMER_VECTOR + 1][4];
    uint32_t handler = (uint32_t)(uintptr_t)guest_tick, base = (uint32_t)(uintptr_t)gates;
    uint16_t table[] = {sizeof gates - 1, (uint16_t)base, (uint16_t)(base >> 16)}, selector = 0;

    __asm__ volatile("mov %%cs, %0" : "=r"(selector));
    gates[TIMER_VECTOR][0] = (uint16_t)handler;
    gates[TIMER_VECTOR][1] = selector;
    gates[TIMER_VECTOR][2] = INTERRUPT_GATE;
    gates[TIMER_VECTOR][3] = (uint16_t)(handler >> 16);
    __asm__ volatile("lidt %0" : : "m"(table) : "memory");
    put(0x21, 0xfe); /* the timer alone */
    put(0x43, 0x34);
    put(0x40, PIT_DIVISOR & 0xffU);
    put(0x40, PIT_DIVISOR >> 8);
}

void guest_run(void)
{
    volatile uint32_t *words = at(QEMU_GUEST_WORDS);
    uint32_t hot = words[QEMU_GUEST_HOT], stride = words[QEMU_GUEST_USED] / hot * PAGE_BYTES, random = 1, credit = 0;

    for (uint32_t page = 0; page < words[QEMU_GUEST_USED]; page++)
        *at(QEMU_GUEST_FROM + page * PAGE_BYTES) = 1;
    start_timer();
    for (;;) {
        __asm__ volatile("sti; hlt; cli");
        for (credit += words[QEMU_GUEST_RATE]; credit >= TICKS_PER_S; credit -= TICKS_PER_S) {
            random ^= random << 13;
            random ^= random >> 17;
            random ^= random << 5;
            *at(QEMU_GUEST_FROM + random % hot * stride) = random;
            words[QEMU_GUEST_WRITTEN]++;
        }
    }
}
