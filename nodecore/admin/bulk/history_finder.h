// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a member whose history of a key has certain versions. Asks one member after another, the key's
// primaries first, so most keys need one request. A member that is slow to answer does not hold up the
// search, and is asked last until it answers again. Asynchronous, on one thread.
#pragma once

#include "nodecore/client/cluster_ring.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QSet>

namespace ringmaster {

class HistoryFinder : public QObject {
public:
    // A history stays on its node when the ring changes, so some members after the primaries are asked too.
    static constexpr qsizetype mostAsked = 12;
    using IsUnfit = std::function<bool(const ClientVersion&)>;
    enum class Unreachable : quint8 { AreAskedLast, AreLeftOut };

    explicit HistoryFinder(const ClusterSnapshot& cluster, QObject* parent = nullptr);

    // Calls done with the first history that has all of the dots, or else with the one that has the most.
    // Fails instead if a member that might have them all does not answer. Never calls done before it returns,
    // or after this object is destroyed. Versions that are unfit count as missing.
    void find(const Key& key, const QStringList& dots, ClientCallback<ClientKeyHistory> done,
              IsUnfit isUnfit = {}, Unreachable unreachable = Unreachable::AreAskedLast);

private:
    struct Search {
        Key key;
        QStringList dots;
        ClientCallback<ClientKeyHistory> done;
        IsUnfit isUnfit;
        QStringList members = {}; // still to be asked
        int unanswered = 0;
        bool hasEnded = false;
        ClientKeyHistory best = {};
        qsizetype dotsInBest = 0;
        std::optional<ClientError> error = {};
    };
    using SearchPtr = std::shared_ptr<Search>;
    void askNext(const SearchPtr& search);
    void take(const SearchPtr& search, ClientResult<ClientKeyHistory> history);

    MemberList m_members;
    Partitioner m_partitioner;
    ClusterRing m_ring;
    MemberClients m_clients;
    QSet<QString> m_silent; // members
};

} // namespace ringmaster
