// SPDX-License-Identifier: GPL-3.0-or-later
// Changes the strict prefixes, so that no key is ordinary on one node while it is strict on another.
//
// The changer stores ClusterSettings::nextStrict. From then on each member that knows of it refuses the keys
// that change their kind, and passes two stages:
//
// Quiet: none of its writes or hints is under way. Once all members are quiet, no value moves any more.
//
// Clear: it holds no value of a key that becomes strict, and no open vote of a key that becomes ordinary.
//
// The changer ends the change when all members are clear. It cancels the change if a member has such a value,
// does not take part, or is not clear within five minutes.
#pragma once

#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/strict/acceptor.h"

#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::strict {

using VoterStates = std::map<NodeId, wire::VoterState>; // the latest of each reachable member

class PrefixChange {
public:
    using Done = std::function<void(Result<void>)>;
    struct Hooks {
        std::function<std::vector<NodeId>()> members; // all that may hold data, this node included
        std::function<bool()> isDeciding;             // about a key that changes its kind
        std::function<void()> progressed;
    };

    PrefixChange(const Ports& ports, const Voter& voter, const VoterStates& states, Hooks hooks)
        : m_ports(ports)
        , m_voter(voter)
        , m_states(states)
        , m_hooks(std::move(hooks))
    {}

    // Calls done when the members use the prefixes, or with the reason why nothing was changed.
    void begin(const StrictPrefixes& wanted, Done done);
    // Call this periodically, and when the settings or the states have changed.
    void proceed();
    bool hasRequest() const { return m_request.has_value(); }

    // The digest of the settings, and this node's stage in their change.
    quint64 settings() const { return m_settings; }
    wire::PrefixStage stage() const { return m_stage; }

private:
    struct Request {
        StrictPrefixes wanted;
        Done done;
        std::optional<Error> failure = {};
    };

    std::optional<Error> objection() const;
    std::optional<wire::PrefixStage> stageOf(NodeId member) const;
    std::optional<NodeId> memberBelow(wire::PrefixStage stage) const;
    void becomeQuiet();
    void becomeClear();
    void scan(const QByteArray& prefix, const ObjectCursor& from);
    void scanned(const PrefixScan& step, const Result<ObjectPage>& page);
    void reach(wire::PrefixStage stage);
    void endIfDecided();
    void end(std::optional<Error> failure);
    void answerIfOver();

    const Ports& m_ports;
    Preloader m_preloader{m_ports.store};
    const Voter& m_voter;
    const VoterStates& m_states;
    Hooks m_hooks;
    quint64 m_settings = 0;
    MonoTime m_since;
    wire::PrefixStage m_stage = wire::PrefixStage::Busy;
    bool m_isWorking = false; // on the next stage
    std::optional<Request> m_request;
};

} // namespace ringmaster::strict
