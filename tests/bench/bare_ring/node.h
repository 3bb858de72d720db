// SPDX-License-Identifier: GPL-3.0-or-later
// Passes a write along like a real node with N=3 and W=2, but neither parses, hashes nor keeps it. Node 0 has
// the clients, and picks a random replica in each of three zones; node i is in zone i mod 3. The replica in
// node 0's zone coordinates, as in Coordinator::usualCoordinatorOf(). It stores the write, sends it to the
// other two, and answers when one of these has stored it too. Each turn of the loop sends each peer at most
// one piece.
#pragma once

#include "tests/bench/bare_ring/journal.h"

#include <random>
#include <unordered_set>

namespace ringmaster::bare {

class Node {
public:
    // links: a connected socket for each node, and -1 for this one. listener: -1 except on node 0.
    Node(std::uint8_t self, const std::vector<int>& links, int listener, const std::string& journal);

    [[noreturn]] void run();

private:
    struct Peer {
        int socket = -1;
        std::string received = {};
        std::string toSend = {};
    };

    void watch(int descriptor) const;
    void read(int socket);
    void beginWrite(int client);
    void handle(const Message& message);
    void passOnDurable(Message write);
    void send(std::uint8_t to, Message::Kind kind, Message message);
    void endTurn();

    const std::uint8_t m_self;
    const int m_listener;
    const int m_poller;
    Journal m_journal;
    std::vector<Peer> m_peers;
    std::minstd_rand m_random;
    std::vector<Message> m_toStore;
    std::unordered_set<std::uint32_t> m_unanswered;
    std::uint32_t m_lastId = 0;
    std::array<char, 1 << 16> m_buffer = {};
};

} // namespace ringmaster::bare
