// SPDX-License-Identifier: GPL-3.0-or-later
// This node's durable RingHistory, and whether the node may vote.
#pragma once

#include "nodecore/engine/strict/ports.h"
#include "nodecore/engine/strict/ring_history.h"

#include <functional>
#include <optional>
#include <utility>

namespace ringmaster::strict {

class Electorate {
public:
    // changed: called when view() may have another value.
    Electorate(const Ports& ports, std::function<void()> changed)
        : m_ports(ports)
        , m_changed(std::move(changed))
    {}

    // Returns false if the stored history is damaged.
    [[nodiscard]] bool load();

    const RingHistory& history() const { return m_history; }
    // The digest of the history once it is durable, otherwise 0. Votes count only between equal views.
    quint64 view() const { return m_view; }
    bool isPrimary(NodeId node, const Key& key) const;

    // Appends the current ring unless it decides already. The first term needs begin().
    void followRing();
    void begin();
    // theirs: the history of a member that has the same current ring. A node with an older ring would append
    // that again.
    void merge(const RingHistory& theirs);
    void retireEarlierTerms();

    bool isVoter() const { return !m_isRecovering; }
    // The store may lack votes that this node has given. It gives no more until recovered().
    void doubt();
    // The node has pulled the votes of the others in the present view.
    void recovered();

private:
    void storeIfChanged();
    void store();

    const Ports& m_ports;
    std::function<void()> m_changed;
    RingHistory m_history;
    quint64 m_digest = 0; // of the history that was written last
    quint64 m_view = 0;
    bool m_isRecovering = false;
    std::optional<quint64> m_mark; // that this process has drawn since doubt()
    TimerId m_retry;
};

} // namespace ringmaster::strict
