// SPDX-License-Identifier: GPL-3.0-or-later
// Peers that refuse this node, and their reasons: another cluster, other settings, another protocol, or a
// name that is taken.
//
// A node that all its members refuse does not belong to the cluster, whatever its own record says. It must
// not acknowledge anything, because nobody would ever see the data. An unreachable peer does not count as
// refusing. A refusal is valid until the peer at that address accepts this node. A plain value.
#pragma once

#include <QHash>
#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

class PeerRefusals {
public:
    // The peer at this address refuses this node, or this node refuses the peer. The reason is a whole
    // sentence.
    void refused(const QString& address, const QString& reason)
    {
        // The number of addresses is limited by the member table and --join; this bound only guards against
        // bugs.
        constexpr qsizetype most = 8192;
        if (m_reasons.size() < most)
            m_reasons.insert(address, reason);
    }
    void accepted(const QString& address) { m_reasons.remove(address); }

    // Returns the reasons of the peers at these addresses, one sentence each, at most four; nothing if none
    // of them refuses.
    std::optional<QString> reasonsOf(const QStringList& addresses) const
    {
        constexpr qsizetype mostNamed = 4;
        QStringList reasons;
        for (const QString& address : addresses) {
            const auto found = m_reasons.constFind(address);
            if (found != m_reasons.constEnd() && reasons.size() < mostNamed)
                reasons.append(QStringLiteral("%1: %2").arg(address, *found));
        }
        return reasons.isEmpty() ? std::nullopt : std::optional(reasons.join(QLatin1Char(' ')));
    }

private:
    QHash<QString, QString> m_reasons; // by address
};

} // namespace ringmaster
