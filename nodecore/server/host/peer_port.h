// SPDX-License-Identifier: GPL-3.0-or-later
// A node's port for its peers. Owns the links and the datagrams, and passes on what arrives on them, unless
// an injected fault loses it. On the node's thread.
#pragma once

#include "nodecore/io/peer/datagrams.h"
#include "nodecore/io/peer/transport.h"
#include "nodecore/io/stream/address.h"

#include <functional>

namespace ringmaster {

class ClusterProtocol;
class Node;
class NodeFaults;

class PeerPort final : private PeerHandler {
public:
    // All must stay valid until close().
    struct Receivers {
        Node* node = nullptr;
        ClusterProtocol* protocol = nullptr;
        NodeFaults* faults = nullptr; // may be null
        std::function<void(const QString& address, const Refusal& why)> refused;
    };

    // log must outlive the port.
    PeerPort(const PeerTransportOptions& options, Log& log);

    // Takes the same port number for links and datagrams; a free one if the wanted port is 0.
    [[nodiscard]] Result<void> listen(const HostPort& wanted, const QHostAddress& resolved);
    // Begins to make links, and to deliver.
    void start(Receivers receivers);
    // Delivers nothing more.
    void close();

    PeerTransport& transport() { return m_transport; }
    PeerDatagrams& datagrams() { return m_datagrams; }

private:
    Hello hello() const override;
    void greeted(const Hello& peer) override;
    std::optional<Error> judge(const Hello& peer) const override;
    void linkUp(const Hello& peer) override;
    void offerChanged(NodeId peer, const ProtocolOffer& offer) override;
    void linkDown(NodeId peer) override;
    bool receive(NodeId from, QByteArrayView message) override;
    void refused(const QString& address, const Refusal& why) override;
    void linkFailed(const QString& address, const QString& why) override;
    void logged(const LogEntry& entry) override;

    Log& m_log;
    Receivers m_to;
    PeerTransport m_transport;
    PeerDatagrams m_datagrams;
};

} // namespace ringmaster
