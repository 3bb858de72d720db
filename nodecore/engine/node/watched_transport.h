// SPDX-License-Identifier: GPL-3.0-or-later
// Calls `sent` for each queued message, so that the node can notice peers that do not answer. Sends nothing
// to a peer for which `isAccepted` returns false.
#pragma once

#include "nodecore/base/env/transport.h"

#include <functional>
#include <utility>

namespace ringmaster {

class WatchedTransport final : public Transport {
public:
    WatchedTransport(Transport& under, std::function<bool(NodeId)> isAccepted,
                     std::function<void(NodeId)> sent)
        : m_under(under)
        , m_isAccepted(std::move(isAccepted))
        , m_sent(std::move(sent))
    {}

    SendResult send(NodeId to, const QByteArray& message) override
    {
        const SendResult result = m_isAccepted(to) ? m_under.send(to, message) : SendResult::NoLink;
        if (result == SendResult::Queued)
            m_sent(to);
        return result;
    }
    LinkTerms termsWith(NodeId to) const override { return m_under.termsWith(to); }
    std::optional<quint16> versionInUse() const override { return m_under.versionInUse(); }
    qint64 queuedBytes(NodeId to) const override { return m_under.queuedBytes(to); }
    void setPeers(const QList<QString>& addresses) override { m_under.setPeers(addresses); }

private:
    Transport& m_under;
    std::function<bool(NodeId)> m_isAccepted;
    std::function<void(NodeId)> m_sent;
};

} // namespace ringmaster
