// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the proposals and promises for this node's keys from the primaries of all rings in its history.
//
// The sources have the same view as this node, so they vote in no earlier view any more. A majority of each
// ring therefore holds whatever an earlier view has chosen, or can still choose.
#pragma once

#include "nodecore/engine/strict/acceptor.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace ringmaster::strict {

class Pull {
public:
    Pull(const Ports& ports, Voter& voter, std::function<void()> progressed)
        : m_ports(ports)
        , m_voter(voter)
        , m_progressed(std::move(progressed))
    {}

    // Call this periodically while a pull is needed. Begins anew in another view. sharesView: whether a node
    // has reported this node's view.
    void proceed(const std::function<bool(NodeId)>& sharesView);
    void handle(NodeId from, const wire::PullReply& reply);

    // In the present view.
    bool isComplete() const;
    // True if a majority of some keys' primaries was removed unheard, so decisions may be lost.
    bool lacksMajority() const;

private:
    struct Source {
        std::optional<wire::PullRequest::Cursor> next = wire::PullRequest::Cursor(); // nothing: all is stored
        bool isVoter = true;
        wire::RequestId asked;
        std::optional<MonoTime> askedAt;
        bool isStoring = false;
    };
    using Primaries = std::vector<NodeId>;

    void beginAnew();
    void ask(NodeId node, Source& source);
    void store(const wire::PullReply& page, const std::function<void(bool)>& done);
    int votersHeardOf(const Primaries& primaries) const;
    bool isGone(NodeId node) const;

    const Ports& m_ports;
    Voter& m_voter;
    std::function<void()> m_progressed;
    quint64 m_view = 0;
    std::set<Primaries> m_groups; // of this node's keys, in any ring
    std::map<NodeId, Source> m_sources;
};

} // namespace ringmaster::strict
