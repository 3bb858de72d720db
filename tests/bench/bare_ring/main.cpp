// SPDX-License-Identifier: GPL-3.0-or-later
// bare_ring PORT NODES FOLDER: what the kernel and the disk alone charge for replicated PUTs. Runs one
// process for each node; this one is node 0, and the others end with it. FOLDER gets their journals.
#include "tests/bench/bare_ring/node.h"
#include "tests/bench/bare_ring/system_call.h"

#include <QByteArray>

#include <algorithm>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <unistd.h>

using namespace ringmaster::bare;

namespace {

// Accepted sockets inherit the option.
int socketWithoutDelay()
{
    const int on = 1;
    const int made = checked(::socket(AF_INET, SOCK_STREAM, 0), "socket");
    checked(::setsockopt(made, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on)), "setsockopt");
    return made;
}

// port: 0 for any.
int listenOnLoopback(quint16 port)
{
    const sockaddr_in address{
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
    const int listener = socketWithoutDelay();
    checked(::bind(listener, reinterpret_cast<const sockaddr*>(&address), sizeof(address)), "bind");
    checked(::listen(listener, SOMAXCONN), "listen");
    return listener;
}

// Element [a][b] is node a's end of its TCP connection with node b.
std::vector<std::vector<int>> connectAll(int nodes)
{
    const int listener = listenOnLoopback(0);
    sockaddr address = {};
    socklen_t size = sizeof(address);
    checked(::getsockname(listener, &address, &size), "getsockname");
    std::vector links(nodes, std::vector(nodes, -1));
    for (int a = 0; a < nodes; ++a) {
        for (int b = 0; b < a; ++b) {
            links[a][b] = socketWithoutDelay();
            checked(::connect(links[a][b], &address, size), "connect");
            links[b][a] = checked(::accept(listener, nullptr, nullptr), "accept");
        }
    }
    ::close(listener);
    return links;
}

} // namespace

int main(int argc, char** argv)
{
    const quint16 port = argc == 4 ? QByteArray(argv[1]).toUShort() : 0;
    const int nodes = argc == 4 ? QByteArray(argv[2]).toInt() : 0;
    if (port == 0 || nodes < 3 || nodes > 15 || nodes % 3 != 0) {
        std::fputs("Usage: bare_ring PORT NODES FOLDER, with 3, 6, 9, 12 or 15 nodes\n", stderr);
        return 2;
    }
    const std::vector<std::vector<int>> links = connectAll(nodes);
    int self = nodes - 1;
    while (self > 0 && checked(::fork(), "fork") > 0)
        --self;
    for (int other = 0; other < nodes; ++other) {
        if (other != self)
            std::ranges::for_each(links[other], ::close);
    }
    const std::string journal = std::string(argv[3]) + "/journal-" + std::to_string(self);
    Node(self, links[self], self == 0 ? listenOnLoopback(port) : -1, journal).run();
}
