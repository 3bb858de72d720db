// SPDX-License-Identifier: GPL-3.0-or-later
// The protection of a node's ports. A node is closed by default: it listens beyond loopback only with TLS, or
// with NodeHostOptions::insecure. Single-threaded; needs an event loop.
#pragma once

#include "nodecore/io/peer/datagram_keys.h"
#include "nodecore/io/tls/identity.h"
#include "nodecore/protocol/words/security.h"
#include "nodecore/server/host/node_host.h"

#include <QTimer>

namespace ringmaster {

class LoginWatch;

// Returns what the log repeats every hour: that the node is insecure, or that its certificate expires soon.
std::vector<LogEntry> securityWarnings(const NodeSecurity& security, const QDateTime& now);

class NodeDoors {
public:
    // Returns Malformed, with what to do, if a port would be open to the network, or if the TLS files are
    // unfit. May wait for the resolver. log must outlive the doors.
    [[nodiscard]] static Result<std::unique_ptr<NodeDoors>> open(const NodeHostOptions& options, Log& log);

    // Returns the options with TLS and keys for datagrams; unchanged if the node has no TLS. The doors must
    // outlive the transport.
    PeerTransportOptions forPeers(PeerTransportOptions options);
    // Return the makers of the streams of each port for clients; unencrypted ones if the node has no TLS.
    StreamMaker forHttp();
    StreamMaker forRedis();
    StreamMaker forAvro();

    // The watch hears of the failed handshakes of clients. It must outlive their streams.
    void reportRefusalsTo(LoginWatch& logins) { m_logins = &logins; }

    NodeSecurity security() const;
    // The hosts in the node's certificate.
    QStringList certifiedHosts() const;
    // Logs the securityWarnings() now and every hour.
    void startWarnings();
    // See TlsIdentity::reload.
    void reload();

private:
    NodeDoors(const NodeHostOptions& options, Log& log);
    StreamMaker door(TlsDoorRules rules);
    void dropUnlessOwn(int descriptor);
    void warn();

    const bool m_isInsecure;
    const bool m_servesOwnerOnly;
    bool m_hasLoggedUnknownUser = false;
    Log& m_log;
    LoginWatch* m_logins = nullptr;
    std::unique_ptr<TlsIdentity> m_identity; // null: no TLS
    DatagramKeys m_datagramKeys;
    QTimer m_warningTimer;
};

} // namespace ringmaster
