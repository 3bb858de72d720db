// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/bare_ring/node.h"

#include "tests/bench/bare_ring/system_call.h"

#include <algorithm>
#include <cstring>
#include <span>
#include <string_view>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace ringmaster::bare {

Node::Node(std::uint8_t self, const std::vector<int>& links, int listener, const std::string& journal)
    : m_self(self)
    , m_listener(listener)
    , m_poller(checked(::epoll_create1(0), "epoll_create1"))
    , m_journal(journal)
{
    for (const int link : links) {
        m_peers.push_back({.socket = link});
        watch(link);
    }
    watch(m_listener);
    watch(m_journal.descriptor());
}

void Node::watch(int descriptor) const
{
    epoll_event event{.events = EPOLLIN, .data = {.fd = descriptor}};
    if (descriptor >= 0)
        checked(::epoll_ctl(m_poller, EPOLL_CTL_ADD, descriptor, &event), "epoll_ctl");
}

void Node::run()
{
    for (std::array<epoll_event, 128> events = {};; endTurn()) {
        const int ready = std::max(0, ::epoll_wait(m_poller, events.data(), std::ssize(events), -1));
        for (const epoll_event& event : std::span(events).first(ready)) {
            if (event.data.fd == m_listener)
                watch(::accept(m_listener, nullptr, nullptr));
            else if (event.data.fd == m_journal.descriptor())
                std::ranges::for_each(m_journal.takeDurable(),
                                      [this](const Message& write) { passOnDurable(write); });
            else
                read(event.data.fd);
        }
    }
}

void Node::read(int socket)
{
    const ssize_t bytes = ::recv(socket, m_buffer.data(), m_buffer.size(), 0);
    const auto peer = std::ranges::find(m_peers, socket, &Peer::socket);
    if (bytes <= 0 && peer != m_peers.end())
        std::_Exit(1); // without all nodes there is nothing to measure
    if (bytes <= 0) {
        ::close(socket);
        return;
    }
    if (peer == m_peers.end())
        return beginWrite(socket); // a small request arrives in one piece
    std::string_view rest = peer->received.append(m_buffer.data(), bytes);
    for (Message message; !rest.empty(); rest.remove_prefix(message.size())) {
        std::memcpy(&message, rest.data(), std::min(rest.size(), sizeof(Message)));
        if (rest.size() < message.size())
            break;
        handle(message);
    }
    peer->received.erase(0, peer->received.size() - rest.size());
}

void Node::beginWrite(int client)
{
    Message write{.client = client};
    const std::size_t zones = write.replicas.size();
    for (std::size_t zone = 0; zone < zones; ++zone)
        write.replicas[zone] =
            static_cast<std::uint8_t>(zone + zones * (m_random() % (m_peers.size() / zones)));
    send(write.replicas.front(), Message::Kind::Forward, write);
}

void Node::handle(const Message& message)
{
    constexpr std::string_view answer = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    switch (message.kind) {
    case Message::Kind::Forward:
    case Message::Kind::Write:
        m_toStore.push_back(message);
        break;
    case Message::Kind::Stored:
        if (m_unanswered.erase(message.id) > 0)
            send(0, Message::Kind::Reply, message);
        break;
    case Message::Kind::Reply:
        (void)::send(message.client, answer.data(), answer.size(), MSG_NOSIGNAL); // the client may have gone
        break;
    }
}

void Node::passOnDurable(Message write)
{
    if (write.kind == Message::Kind::Write)
        return send(write.sender, Message::Kind::Stored, write);
    write.id = ++m_lastId;
    m_unanswered.insert(write.id);
    for (const std::uint8_t replica : write.replicas) {
        if (replica != m_self)
            send(replica, Message::Kind::Write, write);
    }
}

void Node::send(std::uint8_t to, Message::Kind kind, Message message)
{
    message.kind = kind;
    message.sender = m_self;
    if (to == m_self)
        handle(message);
    else
        m_peers[to].toSend.append(reinterpret_cast<const char*>(&message), message.size());
}

void Node::endTurn()
{
    for (Peer& peer : m_peers) {
        if (!peer.toSend.empty())
            checked(::send(peer.socket, peer.toSend.data(), peer.toSend.size(), 0), "send");
        peer.toSend.clear();
    }
    if (!m_toStore.empty())
        m_journal.submit(m_toStore);
    m_toStore.clear();
}

} // namespace ringmaster::bare
