// SPDX-License-Identifier: GPL-3.0-or-later
// A connection to a server on this machine, with or without TLS, that has one round trip under way at a time.
#pragma once

#include "tests/bench/app_load/options.h"

#include <QSslSocket>

#include <functional>
#include <memory>
#include <vector>

namespace ringmaster::bench {

class Link {
public:
    // Gets all bytes that have arrived since the request. Returns false if the answer is not complete yet. It
    // may send the next request before it returns true.
    using Reader = std::function<bool(const QByteArray& received)>;

    // Blocks until the handshake has ended.
    explicit Link(const Options& options);

    void send(const QByteArray& request, Reader reader);
    bool isOpen() const { return m_socket.state() == QAbstractSocket::ConnectedState; }
    bool isWaiting() const { return m_reader != nullptr; }

private:
    void read();

    QByteArray m_received;
    Reader m_reader;
    QSslSocket m_socket;
};

using Links = std::vector<std::unique_ptr<Link>>;

// Opens a link for each client.
Links openLinks(const Options& options);
// Runs the event loop until no link waits for an answer. Returns false if a link is closed. The caller of the
// program limits the time.
[[nodiscard]] bool awaitAnswers(const Links& links);

} // namespace ringmaster::bench
