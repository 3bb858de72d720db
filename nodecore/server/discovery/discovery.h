// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a node registered, and carries out what verdict.h makes of the registry's listings. Runs on the
// node's thread.
#pragma once

#include "nodecore/engine/node/node.h"
#include "nodecore/io/peer/transport.h"
#include "nodecore/protocol/words/discovery_words.h"
#include "nodecore/server/discovery/registry.h"
#include "nodecore/server/discovery/verdict.h"

#include <QTimer>

namespace ringmaster {

// All references must outlive the Discovery.
struct DiscoveryPorts {
    Node& node;
    PeerTransport& transport;
    const Clock& clock;
    Random& random;
    Log& log;
};

class Discovery {
public:
    // The longest time from leave() until hasLeft().
    static constexpr std::chrono::seconds leaveTimeout{2};

    // Begins when the event loop runs. avroAddress: as announced to clients; may be empty.
    // REQUIRES: checkIsBuiltIn() succeeds.
    Discovery(DiscoveryOptions options, QString avroAddress, DiscoveryPorts ports);

    // Call this when the members, the ring or the node's health have changed. Does not call the node.
    void nodeChanged();
    // Removes the node from the registry, and does nothing afterwards.
    void leave();
    bool hasLeft() const { return m_stage == Stage::Left; }

    const DiscoveryStats& stats() const { return m_stats; }

private:
    enum class Stage { Running, Leaving, Left };

    RegistryEntry ownEntry() const;
    DiscoveryView view() const;
    Registration registration() const;
    void renew();
    void renewSoon();
    void renewed(Result<Listing> listing);
    void deregister();
    void judge();
    void reportHealth(const QString& problem);
    void reportVerdict(const DiscoveryVerdict& verdict);

    DiscoveryOptions m_options;
    QString m_avroAddress;
    DiscoveryPorts m_ports;
    QByteArray m_ownMark;
    Stage m_stage = Stage::Running;
    bool m_isRenewing = false;
    bool m_isRenewalWanted = false; // something has changed during the running renewal
    Registration m_sent;
    std::optional<Listing> m_listing; // nothing while the registry fails
    MonoTime m_listedAt;
    std::optional<MonoTime> m_listeningSince; // see DiscoveryView::hasListened
    DiscoveryVerdict::Step m_step = DiscoveryVerdict::Step::Wait;
    DiscoveryStats m_stats;
    QTimer m_renewTimer;
    QTimer m_judgeTimer;
    std::unique_ptr<Registry> m_registry;
};

} // namespace ringmaster
