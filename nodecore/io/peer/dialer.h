// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps connections to a list of addresses. Dials again when a connection failed or was lost, after a delay
// that doubles from 100 ms to 2 s, with a random variation of half of it.
#pragma once

#include "nodecore/base/types.h"

#include <QList>
#include <QObject>
#include <QString>

#include <functional>
#include <map>
#include <memory>

namespace ringmaster {

class PeerDialer : public QObject {
    Q_OBJECT
public:
    static constexpr Duration firstDelay = std::chrono::milliseconds(100);
    static constexpr Duration lastDelay = std::chrono::seconds(2);
    // An address may fail for this long after the end of a connection before that is a problem.
    static constexpr Duration timeToRestart = std::chrono::seconds(2);

    // isWanted: called before each attempt. An address that is not wanted is not dialled again until wake().
    PeerDialer(std::function<bool(const QString& address)> isWanted, Duration timeout, QObject* parent);
    ~PeerDialer() override;

    // Replaces the list. Existing connections to removed addresses are not affected.
    void setAddresses(const QList<QString>& addresses);
    // Call this when the connection to the address has ended. lasted: it was a working link for a while, so
    // the delays start again from the shortest.
    void connectionEnded(const QString& address, bool lasted);
    // Checks again whether addresses are wanted.
    void wake();

Q_SIGNALS:
    void connected(int descriptor, const QString& address);
    // Emitted only if the reason differs from that of the previous attempt.
    void failed(const QString& address, const QString& why);
    // Like failed(), but only for attempts that fail after timeToRestart.
    void keepsFailing(const QString& address, const QString& why);

private:
    class Target;
    void dial(Target& target);
    void dialSoon(Target& target);
    void attemptFailed(const QString& address, const QString& why);

    std::function<bool(const QString& address)> m_isWanted;
    Duration m_timeout;
    std::map<QString, std::unique_ptr<Target>> m_targets;
};

} // namespace ringmaster
