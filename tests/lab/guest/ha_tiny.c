/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_tiny - a ticking guest of a few KiB without an operating system: a multiboot kernel that sends the same ticks as
 * ha_guest, and boots in a fraction of a second of CPU time even under emulation. It needs 2 MiB of memory.
 *
 * Its command line is the Linux guest's: hactl.name, hactl.address, hactl.recorder. Its network card is an rtl8139, the
 * one that sends with the fewest registers, or else a virtio card; without one it is silent, and only halts. It has no ARP:
 * ticks go to the broadcast MAC address. With hactl.off=S it goes off S seconds after the power button was pressed, and
 * without it never. Where it has a virtio serial port, it opens the first channel and reads nothing: a guest agent that
 * hangs.
 *
 * hactl.records=N appends numbered records to each virtio disk, with a request at every Nth tick (write_records).
 * hactl.fill=MIB fills that much memory before the first tick and keeps changing a part of it, so that a migration has
 * something to copy; with hactl.idle=1 it changes none. hactl.tick=MS sets the time between ticks, up to 54 ms. For
 * nested guests, where every exit is expensive, hactl.slow=1 ticks every 220 ms. hactl.sweep=MIB reads 1024 other pages
 * of that much memory with each tick.
 *
 * Freestanding, 32 bit: gcc -m32 -ffreestanding -nostdlib, linked at 1 MiB. The registers: OSDev's and the RTL8139C
 * datasheet's names.
 */
#include "tests/lab/guest/ha_tiny_fill.h"
#include "tests/lab/guest/ha_tiny_net.h"
#include "tests/lab/guest/ha_tiny_port.h"
#include "tests/lab/ticks/ha_tick.h"

#include <stdbool.h>
#include <stddef.h>

#define MULTIBOOT_MAGIC 0x1badb002U
#define MULTIBOOT_HAS_COMMAND_LINE (1U << 2)
#define TIMER_VECTOR 0x20U
#define TIMER_HZ 1193182U /* over a divisor of 16 bits; 0 is the slowest, 18 a second */
#define MS_PER_S 1000U
#define NS_PER_MS 1000000ULL
#define SLOW_BEAT_MS 55U
#define SLOW_BEATS_PER_TICK 4U
#define PAGE_BYTES 4096U
#define KIB_PER_MIB 1024U
#define DIRTY_PAGES 16U
#define SWEEP_PAGES 1024U

#define PIC_1 0x20U
#define PIC_2 0xa0U
#define PIT_DATA 0x40U
#define PIT_COMMAND 0x43U
#define CMOS_INDEX 0x70U
#define CMOS_DATA 0x71U
#define COM1 0x3f8U
#define PM_STATUS 0x600U /* where SeaBIOS puts the chipset's power management */
#define PM_ENABLE 0x602U
#define PM_CONTROL 0x604U
#define PM_POWER_BUTTON 0x100U
#define PM_OFF 0x2000U
#define PCI_ADDRESS 0xcf8U
#define PCI_DATA 0xcfcU
#define PCI_ID_RTL8139 0x813910ecU
#define PCI_COMMAND 0x04U
#define PCI_BAR0 0x10U
#define PCI_IO_AND_BUS_MASTER 0x05U
#define PCI_SLOTS 32U

#define RTL_MAC 0x00U
#define RTL_TSD0 0x10U  /* status of the first of four descriptors */
#define RTL_TSAD0 0x20U /* its buffer's address */
#define RTL_COMMAND 0x37U
#define RTL_CONFIG1 0x52U
#define RTL_RESET 0x10U
#define RTL_TRANSMIT 0x04U
#define RTL_DESCRIPTORS 4U

#define PCI_ID_VIRTIO_SERIAL 0x10031af4U
#define VIRTIO_FEATURES 0x04U
#define VIRTIO_QUEUE_PAGE 0x08U
#define VIRTIO_QUEUE_SIZE 0x0cU
#define VIRTIO_QUEUE 0x0eU
#define VIRTIO_NOTIFY 0x10U
#define VIRTIO_STATUS 0x12U
#define VIRTIO_QUEUE_MAX 1024U
#define VIRTIO_DRIVER_OK 0x07U
#define SERIAL_MULTIPORT 0x02U
#define SERIAL_CONTROL_OUT 3U /* the queue */
#define SERIAL_DEVICE_READY 0U
#define SERIAL_PORT_READY 3U
#define SERIAL_PORT_OPEN 6U
#define SERIAL_MESSAGES 3U

#define PCI_ID_VIRTIO_DISK 0x10011af4U
#define VIRTIO_NEXT 1U
#define VIRTIO_DEVICE_WRITES 2U
#define VIRTIO_NO_INTERRUPT 1U
#define DISK_CAPACITY 0x14U
#define DISK_HAS_FLUSH 0x200U
#define DISK_READ 0U
#define DISK_WRITE 1U
#define DISK_FLUSH 4U
#define SECTOR_BYTES 512U
#define DISKS_MAX 4U
#define RECORDS_MAX 32768U /* the first 16 MiB; what lies behind them is not looked at */

#define ETHERTYPE_IPV4 0x0800U
#define IP_HEADER_BYTES 20U
#define UDP_HEADER_BYTES 8U
#define IPPROTO_UDP_NUMBER 17U
#define SOURCE_PORT 7006U

struct multiboot_info {
    uint32_t flags, memory_lower, memory_upper, boot_device;
    const char *command_line;
};

struct frame {
    uint8_t to[6], from[6];
    uint16_t type;
    uint8_t version_and_length, service;
    uint16_t ip_bytes, id, fragment;
    uint8_t time_to_live, protocol;
    uint16_t ip_checksum;
    uint8_t source[4], destination[4];
    uint16_t source_port, destination_port, udp_bytes, udp_checksum;
    struct ha_tick tick;
} __attribute__((packed));

/* A legacy virtio queue. The device dictates its size, which differs between versions of QEMU, and so where its rings are. */
struct queue {
    struct {
        uint64_t address;
        uint32_t bytes;
        uint16_t flags, next;
    } descriptors[2U * VIRTIO_QUEUE_MAX]; /* the rings follow the last one that the device knows */
    volatile struct ring {
        uint16_t flags, index, entries[];
    } *available, *used;
} __attribute__((aligned(PAGE_BYTES)));

struct disk {
    struct queue queue;
    struct {
        uint32_t type, reserved;
        uint64_t sector;
    } request;
    char data[SECTOR_BYTES];
    volatile uint8_t status;
    uint16_t port;
};

struct serial_control {
    uint32_t port;
    uint16_t event, value;
};

struct gate {
    uint16_t offset_low, selector, type, offset_high;
};

/* The header that the loader looks for, and the way in: a stack, then C. */
__asm__(".pushsection .text\n"
        ".globl _start\n"
        ".align 4\n"
        ".long 0x1badb002, 0, -0x1badb002\n"
        "_start: cli; cld\n"
        "movl $stack_end, %esp\n"
        "pushl %ebx\n"
        "call run\n"
        ".globl timer\n"
        "timer: pushl %eax\n"
        "incl beats\n"
        "movb $0x20, %al\n"
        "outb %al, $0x20\n"
        "popl %eax\n"
        "iret\n"
        ".section .bss\n"
        ".align 16\n"
        ".skip 8192\n"
        "stack_end:\n"
        ".popsection\n");
extern const char timer[];

volatile uint32_t beats; /* of the timer */
static struct gate gates[TIMER_VECTOR + 1];
static struct frame frame __attribute__((aligned(4)));
static struct queue control_out;
static struct disk disks[DISKS_MAX];
static unsigned n_disks;
static uint32_t beat_ms = HA_TICK_INTERVAL_MS;

static void say(const char *text)
{
    for (; *text; text++) {
        out8(COM1, (uint8_t)*text);
    }
}

/* The value of KEY in the command line, or NULL; it ends with a blank or the line. */
static const char *option(const char *line, const char *key)
{
    for (const char *at = line; at && *at; at++) {
        size_t i = 0;

        while (key[i] && at[i] == key[i]) {
            i++;
        }
        if (!key[i] && (at == line || at[-1] == ' ')) {
            return at + i;
        }
    }
    return NULL;
}

static unsigned read_number(const char *text)
{
    unsigned number = 0;

    for (; text && *text >= '0' && *text <= '9'; text++) {
        number = number * 10U + (unsigned)(*text - '0');
    }
    return number;
}

static bool read_address(const char *text, uint8_t ret_address[4])
{
    for (size_t i = 0; text && i < 4; i++) {
        unsigned part = 0;

        for (; *text >= '0' && *text <= '9'; text++) {
            part = part * 10U + (unsigned)(*text - '0');
        }
        ret_address[i] = (uint8_t)part;
        text += *text == '.';
    }
    return text != NULL;
}

static uint32_t pci_read(unsigned slot, unsigned offset)
{
    out32(PCI_ADDRESS, 0x80000000U | (slot << 11U) | offset);
    return in32(PCI_DATA);
}

/* The first port of such a device after @skipped others, 0 if there is none; it is switched on. */
static uint16_t find_device(uint32_t id, unsigned skipped)
{
    for (unsigned slot = 0; slot < PCI_SLOTS; slot++) {
        if (pci_read(slot, 0) == id && skipped-- == 0) {
            uint16_t port = (uint16_t)(pci_read(slot, PCI_BAR0) & ~3U);

            (void)pci_read(slot, PCI_COMMAND); /* selects it */
            out32(PCI_DATA, PCI_IO_AND_BUS_MASTER);
            return port;
        }
    }
    return 0;
}

/* As find_device; it is reset, and may send. */
static uint16_t find_card(void)
{
    uint16_t port = find_device(PCI_ID_RTL8139, 0);

    if (port) {
        out8(port + RTL_CONFIG1, 0);
        out8(port + RTL_COMMAND, RTL_RESET);
        while (in8(port + RTL_COMMAND) & RTL_RESET) {
        }
        out8(port + RTL_COMMAND, RTL_TRANSMIT);
    }
    return port;
}

/* Resets the device, and starts it with one queue. */
static void open_queue(uint16_t port, uint32_t features, uint16_t number, struct queue *queue)
{
    uint8_t *start = (uint8_t *)queue->descriptors;
    size_t size;
    size_t end;

    out8(port + VIRTIO_STATUS, 0);
    out32(port + VIRTIO_FEATURES, features);
    out16(port + VIRTIO_QUEUE, number);
    size = in16(port + VIRTIO_QUEUE_SIZE);
    end = size * sizeof queue->descriptors[0] + sizeof(struct ring) + (size + 1U) * sizeof(uint16_t);
    queue->available = (struct ring *)&queue->descriptors[size];
    queue->used = (struct ring *)(start + (end + PAGE_BYTES - 1U) / PAGE_BYTES * PAGE_BYTES);
    queue->available->flags = VIRTIO_NO_INTERRUPT;
    out32(port + VIRTIO_QUEUE_PAGE, (uint32_t)(uintptr_t)start / PAGE_BYTES);
    out8(port + VIRTIO_STATUS, VIRTIO_DRIVER_OK);
}

static void open_channel(void)
{
    static const struct serial_control messages[SERIAL_MESSAGES] = {
        {0xffffffffU, SERIAL_DEVICE_READY, 1}, {1, SERIAL_PORT_READY, 1}, {1, SERIAL_PORT_OPEN, 1}};
    uint16_t port = find_device(PCI_ID_VIRTIO_SERIAL, 0);

    if (!port) {
        return;
    }
    open_queue(port, SERIAL_MULTIPORT, SERIAL_CONTROL_OUT, &control_out);
    for (uint16_t i = 0; i < SERIAL_MESSAGES; i++) {
        control_out.descriptors[i].address = (uintptr_t)&messages[i];
        control_out.descriptors[i].bytes = sizeof messages[i];
        control_out.available->entries[i] = i;
    }
    __asm__ volatile("" : : : "memory");
    control_out.available->index = SERIAL_MESSAGES;
    __asm__ volatile("" : : : "memory");
    out16(port + VIRTIO_NOTIFY, SERIAL_CONTROL_OUT);
    say("a guest agent that hangs\n");
}

static void start_timer(uint16_t divisor)
{
    uint32_t handler = (uint32_t)(uintptr_t)timer;
    uint16_t selector;
    struct {
        uint16_t limit;
        uint32_t base;
    } __attribute__((packed)) table = {sizeof gates - 1, (uint32_t)(uintptr_t)gates};

    __asm__ volatile("movw %%cs, %0" : "=r"(selector));
    gates[TIMER_VECTOR] = (struct gate){(uint16_t)handler, selector, 0x8e00U, (uint16_t)(handler >> 16U)};
    __asm__ volatile("lidt %0" : : "m"(table));
    out8(PIC_1, 0x11), out8(PIC_1 + 1, TIMER_VECTOR), out8(PIC_1 + 1, 0x04), out8(PIC_1 + 1, 0x01);
    out8(PIC_1 + 1, 0xfe), out8(PIC_2 + 1, 0xff); /* the timer alone */
    out8(PIT_COMMAND, 0x34), out8(PIT_DATA, (uint8_t)divisor), out8(PIT_DATA, (uint8_t)(divisor >> 8U));
    __asm__ volatile("sti");
}

/* Of the time of day and of the cycle counter, whose low bits differ with every boot. */
static uint64_t draw_boot(void)
{
    uint32_t low;
    uint32_t high;
    uint64_t boot = 0;

    for (uint8_t index = 0; index < 10; index++) {
        out8(CMOS_INDEX, index);
        boot = boot * 251U + in8(CMOS_DATA);
    }
    __asm__ volatile("rdtsc" : "=a"(low), "=d"(high));
    return (boot ^ low) * 0x9e3779b97f4a7c15ULL + high;
}

static bool fill_frame(uint16_t port, const char *line)
{
    const char *name = option(line, "hactl.name=");
    uint32_t sum = 0;

    frame = (struct frame){.to = {0xff, 0xff, 0xff, 0xff, 0xff, 0xff},
        .type = __builtin_bswap16(ETHERTYPE_IPV4),
        .version_and_length = 0x45,
        .ip_bytes = __builtin_bswap16(IP_HEADER_BYTES + UDP_HEADER_BYTES + sizeof frame.tick),
        .time_to_live = 64,
        .protocol = IPPROTO_UDP_NUMBER,
        .source_port = __builtin_bswap16(SOURCE_PORT),
        .destination_port = __builtin_bswap16(HA_TICK_PORT),
        .udp_bytes = __builtin_bswap16(UDP_HEADER_BYTES + sizeof frame.tick),
        .tick = {.magic = __builtin_bswap32(HA_TICK_MAGIC), .boot = __builtin_bswap64(draw_boot())}};
    if (!name || !read_address(option(line, "hactl.address="), frame.source) ||
        !read_address(option(line, "hactl.recorder="), frame.destination)) {
        return false;
    }
    for (size_t i = 0; i < HA_TICK_NAME_SIZE - 1 && name[i] && name[i] != ' '; i++) {
        frame.tick.name[i] = name[i];
    }
    if (!port && !ha_tiny_net_open(frame.from)) {
        return false;
    }
    for (unsigned i = 0; port && i < sizeof frame.from; i++) {
        frame.from[i] = in8((uint16_t)(port + RTL_MAC + i));
    }
    for (const uint8_t *at = &frame.version_and_length; at < (const uint8_t *)&frame.source_port; at += 2) {
        sum += (uint32_t)at[0] << 8U | at[1];
    }
    sum = (sum & 0xffffU) + (sum >> 16U);
    frame.ip_checksum = __builtin_bswap16((uint16_t) ~(sum + (sum >> 16U)));
    return true;
}

static void send(uint16_t port, uint64_t sequence)
{
    uint16_t descriptor = (uint16_t)(sequence % RTL_DESCRIPTORS * 4U);

    frame.tick.sequence = __builtin_bswap64(sequence);
    frame.tick.guest_monotonic_ns = __builtin_bswap64((uint64_t)beats * beat_ms * NS_PER_MS);
    if (!port) {
        ha_tiny_net_send(&frame, sizeof frame);
        return;
    }
    out32(port + RTL_TSAD0 + descriptor, (uint32_t)(uintptr_t)&frame);
    out32(
        port + RTL_TSD0 + descriptor, sizeof frame); /* the card has read it when this returns: it is an emulated one */
}

static void disk_submit(struct disk *disk, uint32_t type, uint32_t sector)
{
    struct queue *queue = &disk->queue;

    disk->request.type = type;
    disk->request.sector = sector;
    queue->descriptors[0].address = (uintptr_t)&disk->request;
    queue->descriptors[0].bytes = sizeof disk->request;
    queue->descriptors[0].flags = VIRTIO_NEXT;
    queue->descriptors[0].next = type == DISK_FLUSH ? 2 : 1;
    queue->descriptors[1].address = (uintptr_t)disk->data;
    queue->descriptors[1].bytes = sizeof disk->data;
    queue->descriptors[1].flags = type == DISK_READ ? VIRTIO_NEXT | VIRTIO_DEVICE_WRITES : VIRTIO_NEXT;
    queue->descriptors[1].next = 2;
    queue->descriptors[2].address = (uintptr_t)&disk->status;
    queue->descriptors[2].bytes = sizeof disk->status;
    queue->descriptors[2].flags = VIRTIO_DEVICE_WRITES;
    __asm__ volatile("" : : : "memory");
    queue->available->index++; /* every entry of the ring names descriptor 0 */
    __asm__ volatile("" : : : "memory");
    out16(disk->port + VIRTIO_NOTIFY, 0);
}

static bool disk_is_busy(const struct disk *disk)
{
    __asm__ volatile("" : : : "memory");
    return disk->queue.used->index != disk->queue.available->index;
}

static bool sector_is_empty(struct disk *disk, uint32_t sector)
{
    do {
        disk_submit(disk, DISK_READ, sector);
        while (disk_is_busy(disk)) {
            __asm__ volatile("hlt" : : : "memory");
        }
    } while (disk->status != 0);
    return disk->data[0] == 0;
}

/* Record N is in sector N, and the records have no holes. */
static uint32_t first_empty_sector(struct disk *disk)
{
    uint32_t low = 1;
    uint32_t high = in32(disk->port + DISK_CAPACITY);

    high = high < RECORDS_MAX ? high : RECORDS_MAX;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2U;

        if (sector_is_empty(disk, middle)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

/* A record is a line of text, padded with zeros: the boot in hexadecimal and the record's number. */
static void write_record(struct disk *disk, uint32_t number)
{
    uint64_t boot = __builtin_bswap64(frame.tick.boot);
    uint32_t power = 1;
    size_t at = 0;

    for (; at < 16; at++, boot <<= 4U) {
        disk->data[at] = "0123456789abcdef"[boot >> 60U];
    }
    disk->data[at++] = ' ';
    while (number / power >= 10U) {
        power *= 10U;
    }
    for (; power > 0; power /= 10U) {
        disk->data[at++] = (char)('0' + number / power % 10U);
    }
    disk->data[at] = '\n';
    disk_submit(disk, DISK_WRITE, number);
}

/* Begins the first write, behind the records of earlier boots. Needs the timer. */
static bool open_disks(void)
{
    for (; n_disks < DISKS_MAX; n_disks++) {
        struct disk *disk = &disks[n_disks];

        disk->port = find_device(PCI_ID_VIRTIO_DISK, n_disks);
        if (!disk->port) {
            break;
        }
        open_queue(disk->port, DISK_HAS_FLUSH, 0, &disk->queue);
    }
    if (n_disks == 0) {
        say("no virtio disk: no records are written\n");
        return false;
    }
    write_record(&disks[0], first_empty_sector(&disks[0]));
    return true;
}

/* One step: write and flush on one disk after the other, and only then acknowledge. It never waits, so the guest ticks
 * on while a disk hangs. */
static void write_records(void)
{
    static uint32_t number;
    static unsigned at;
    struct disk *disk = &disks[at];

    if (disk_is_busy(disk)) {
        return;
    }
    number = disk->request.type == DISK_WRITE ? (uint32_t)disk->request.sector : number;
    if (disk->status != 0) {
        write_record(disk, number);
    } else if (disk->request.type == DISK_WRITE) {
        disk_submit(disk, DISK_FLUSH, 0);
    } else if (++at < n_disks) {
        write_record(&disks[at], number);
    } else {
        frame.tick.record = __builtin_bswap32(number);
        at = 0;
        write_record(&disks[0], number + 1);
    }
}

/* One byte is enough: QEMU sends the whole page again. */
static void touch_pages(uint32_t pages)
{
    volatile uint8_t *memory = (volatile uint8_t *)HA_TINY_FILL_FROM;

    for (uint32_t page = 0; page < pages; page++) {
        memory[page * PAGE_BYTES] = (uint8_t)(beats | 1U);
    }
}

/* The step exceeds the 64 KiB that the host maps for one page fault. It is prime, so every page has its turn. */
static void sweep_pages(uint32_t mib)
{
    static uint32_t page;
    volatile uint8_t *memory = (volatile uint8_t *)HA_TINY_FILL_FROM;

    for (uint32_t i = 0; mib && i < SWEEP_PAGES; i++) {
        page = (page + 17U) % ((mib << 20U) / PAGE_BYTES);
        (void)memory[page * PAGE_BYTES];
    }
}

/* The button is seen as long as nobody clears it. @pressed_at: in beats; 0: it was not pressed. */
static void obey_button(uint32_t patience, uint32_t *pressed_at)
{
    if (!*pressed_at && in16(PM_STATUS) & PM_POWER_BUTTON) {
        *pressed_at = beats;
        say("the power button was pressed\n");
    }
    if (*pressed_at && beats - *pressed_at >= patience) {
        say("off\n");
        out16(PM_CONTROL, PM_OFF);
    }
}

__attribute__((used, noreturn)) static void run(const struct multiboot_info *info)
{
    const char *line = info->flags & MULTIBOOT_HAS_COMMAND_LINE ? info->command_line : NULL;
    uint16_t port = find_card();
    bool ticks = fill_frame(port, line);
    const char *off = option(line, "hactl.off=");
    bool slow = read_number(option(line, "hactl.slow=")) != 0;
    uint32_t record_pace = read_number(option(line, "hactl.records="));
    bool records = ticks && record_pace != 0;
    uint32_t fill_mib = read_number(option(line, "hactl.fill="));
    uint32_t dirty_pages = fill_mib && !option(line, "hactl.idle=") ? DIRTY_PAGES : 0;
    uint32_t sweep_mib = read_number(option(line, "hactl.sweep="));
    uint32_t tick_ms = read_number(option(line, "hactl.tick="));
    uint32_t beats_per_tick = slow ? SLOW_BEATS_PER_TICK : 1U;
    uint32_t patience;
    uint32_t looked_at = 0;
    uint32_t pressed_at = 0;

    tick_ms = tick_ms ? tick_ms : HA_TICK_INTERVAL_MS;
    beat_ms = ticks && !slow ? tick_ms : SLOW_BEAT_MS;
    patience = read_number(off) * (MS_PER_S / beat_ms);
    say(ticks ? "tiny guest ticks\n" : "tiny guest without a network card: silent\n");
    open_channel();
    ha_tiny_fill(fill_mib, 1U + info->memory_upper / KIB_PER_MIB);
    out16(PM_ENABLE, off ? PM_POWER_BUTTON : 0);
    start_timer(ticks && !slow ? TIMER_HZ * tick_ms / MS_PER_S : 0);
    records = records && open_disks();
    for (uint64_t sequence = 1;;) {
        __asm__ volatile("hlt");
        if (beats - looked_at < beats_per_tick) {
            continue;
        }
        looked_at = beats;
        if (off) {
            obey_button(patience, &pressed_at);
        }
        if (records && (uint32_t)sequence % record_pace == 0) {
            write_records();
        }
        touch_pages(dirty_pages);
        sweep_pages(sweep_mib);
        if (ticks) {
            send(port, sequence++);
        }
    }
}
