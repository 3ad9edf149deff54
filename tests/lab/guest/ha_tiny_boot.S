/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_tiny_boot - a boot sector that starts the tiny guest as a multiboot loader would.
 *
 * Sector 1 of the disk holds the command line, and the guest follows as a flat binary of at most 63 sectors. The linker
 * is given its addresses: GUEST_FROM, GUEST_BYTES, GUEST_END (with its .bss) and GUEST_ENTRY.
 */
#define BUFFER 0x8000
#define SECTORS 64

    .code16
    .globl _start
_start:
    xorw %ax, %ax
    movw %ax, %ds
    movw %ax, %ss
    movw $0x7c00, %sp
    movw $request, %si
    movb $0x42, %ah /* extended read; the BIOS has put the drive into %dl */
    int $0x13
    jnc 1f
    int $0x18 /* try the next boot device */
1:  cli
    movb $2, %al /* A20 */
    outb %al, $0x92
    lgdt table
    movl %cr0, %eax
    orb $1, %al
    movl %eax, %cr0
    ljmp $8, $flat

    .code32
flat:
    movw $16, %ax
    movw %ax, %ds
    movw %ax, %es
    movw %ax, %ss
    cld
    movl $BUFFER + 512, %esi
    movl $GUEST_FROM, %edi
    movl $GUEST_BYTES, %ecx
    rep movsb
    movl $GUEST_END, %ecx
    subl %edi, %ecx
    xorl %eax, %eax
    rep stosb
    movl $info, %ebx
    movl $GUEST_ENTRY, %eax
    jmp *%eax

    .align 8
segments:
    .quad 0, 0x00cf9b000000ffff, 0x00cf93000000ffff
table:
    .word 23
    .long segments
    .align 4
request:
    .word 16, SECTORS, BUFFER, 0
    .quad 1
info: /* it has a command line, and tells nothing about the memory */
    .long 4, 0, 0, 0, BUFFER

    .org 510
    .word 0xaa55
    .section .note.GNU-stack, "", @progbits
