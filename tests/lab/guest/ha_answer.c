/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_answer - the ticking guest's agent and web server, and what can go wrong with them.
 *
 * Usage: ha_answer AGENT_PORT|- ADDRESS
 *
 * It answers QEMU's guest agent protocol (guest-sync, guest-sync-delimited, guest-ping, guest-network-get-interfaces,
 * guest-get-time, guest-fsfreeze-freeze and -thaw) on a virtio port, and any request on TCP port 80 with "200 OK". A
 * datagram to UDP port 7777 breaks it: "a" the agent, "s" the service, "p" the kernel, which panics. "c" closes the
 * agent's channel and the service, as a shutdown does.
 */
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define CONTROL_PORT 7777
#define SERVICE_PORT 80

static void send_text(int fd, const char *text)
{
    size_t left = strlen(text);

    while (left > 0) {
        ssize_t n = write(fd, text, left);
        if (n <= 0)
            return;
        text += n;
        left -= (size_t)n;
    }
}

/* ---- the agent ---- */

static void answer_sync(int fd, const char *line)
{
    const char *id = strstr(line, "\"id\"");
    char reply[64];

    if (strstr(line, "guest-sync-delimited"))
        send_text(fd, "\xff");
    snprintf(reply, sizeof reply, "{\"return\": %lld}\n", id ? atoll(id + strcspn(id, "-0123456789")) : 0LL);
    send_text(fd, reply);
}

/* Nothing is really frozen. After "lab-fail-freeze" a freeze fails halfway. Returns: whether it was such a command. */
static int answer_freeze(int fd, const char *line)
{
    static const char refusal[] = "{\"error\": {\"class\": \"GenericError\", \"desc\": \"the guest is frozen\"}}\n";
    static int frozen, fails;
    int refused = 0;

    if (strstr(line, "guest-fsfreeze-freeze")) {
        refused = frozen || fails;
        frozen = 1;
    } else if (strstr(line, "guest-fsfreeze-thaw")) {
        frozen = 0;
    } else if (strstr(line, "lab-fail-freeze")) {
        fails = 1;
    } else if (strstr(line, "guest-get-time")) {
        refused = frozen;
    } else {
        return 0;
    }
    send_text(fd, refused ? refusal : "{\"return\": 1}\n");
    return 1;
}

static void answer_line(int fd, const char *line, const char *address)
{
    char reply[512];

    if (strstr(line, "guest-sync")) {
        answer_sync(fd, line);
    } else if (strstr(line, "guest-ping")) {
        send_text(fd, "{\"return\": {}}\n");
    } else if (strstr(line, "guest-network-get-interfaces")) {
        snprintf(reply, sizeof reply,
            "{\"return\": [{\"name\": \"eth0\", \"ip-addresses\": [{\"ip-address-type\": \"ipv4\", \"ip-address\": "
            "\"%s\", "
            "\"prefix\": 16}]}]}\n",
            address);
        send_text(fd, reply);
    } else if (!answer_freeze(fd, line)) {
        send_text(
            fd, "{\"error\": {\"class\": \"CommandNotFound\", \"desc\": \"the lab's guest has no such command\"}}\n");
    }
}

static void serve_agent(int fd, const char *address)
{
    static char line[4096];
    static size_t len;
    ssize_t n = read(fd, line + len, sizeof line - 1 - len);

    if (n <= 0) { /* nobody is connected */
        usleep(100000);
        return;
    }
    len += (size_t)n;
    line[len] = '\0';
    if (!strchr(line, '\n') && len < sizeof line - 1)
        return;
    answer_line(fd, line, address);
    len = 0;
}

/* ---- the service ---- */

static int listen_at(int type, int port)
{
    int fd = socket(AF_INET, type, 0), yes = 1;
    struct sockaddr_in here = {.sin_family = AF_INET, .sin_port = htons((unsigned short)port)};

    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (fd < 0 || bind(fd, (struct sockaddr *)&here, sizeof here) < 0 || (type == SOCK_STREAM && listen(fd, 8) < 0)) {
        perror("ha_answer: port");
        exit(1);
    }
    return fd;
}

static void serve_web(int fd)
{
    char request[1024];
    int client = accept(fd, NULL, NULL);

    if (client < 0)
        return;
    if (read(client, request, sizeof request) > 0)
        send_text(client, "HTTP/1.0 200 OK\r\nContent-Length: 3\r\n\r\nok\n");
    close(client);
}

/* ---- what breaks it ---- */

static void break_it(int control, int *agent, int *service)
{
    char word = 0;

    if (recv(control, &word, 1, 0) != 1)
        return;
    printf("ha_answer: told to break '%c'\n", word);
    fflush(stdout);
    if (word == 'c')
        close(*agent);
    if (word == 'a' || word == 'c')
        *agent = -1;
    if (word == 's' || word == 'c') {
        close(*service);
        *service = -1;
    }
    if (word == 'p') {
        int trigger = open("/proc/sysrq-trigger", O_WRONLY);
        send_text(trigger, "c");
    }
}

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    int agent = strcmp(argv[1], "-") == 0 ? -1 : open(argv[1], O_RDWR);
    int service = listen_at(SOCK_STREAM, SERVICE_PORT), control = listen_at(SOCK_DGRAM, CONTROL_PORT);

    for (;;) {
        struct pollfd all[] = {{agent, POLLIN, 0}, {service, POLLIN, 0}, {control, POLLIN, 0}};
        if (poll(all, 3, -1) < 0)
            return 1;
        if (agent >= 0 && all[0].revents)
            serve_agent(agent, argv[2]);
        if (service >= 0 && all[1].revents)
            serve_web(service);
        if (all[2].revents)
            break_it(control, &agent, &service);
    }
}
