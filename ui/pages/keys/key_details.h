// SPDX-License-Identifier: GPL-3.0-or-later
// What the replicas know of the keys that are on the screen. Asks for a few keys at a time and remembers the
// latest answers. GUI thread.
#pragma once

#include "nodecore/client/listing/key_summary.h"
#include "ui/session/key_value_port.h"

#include <QCache>
#include <QDeadlineTimer>
#include <QSet>

namespace ringmaster {

struct KeyDetail {
    int siblings = 0; // 0: no value is known
    bool isAbsent = false;
    qint64 bytes = 0;
    QString preview = {}; // one line
    QDeadlineTimer expiry{QDeadlineTimer::Forever};
    QStringList differing = {}; // nodes that have answered with another copy than most
    QString exception = {};     // "n4 differs", "n4 does not have it", "n4 is silent"
};

// Replicas that hold the same dots agree; those outside the largest such group differ.
KeyDetail detailOf(const KeySummary& summary);

class KeyDetails : public QObject {
    Q_OBJECT
public:
    static constexpr int mostKept = 2000;
    static constexpr int mostAtOnce = 8;

    // client must outlive this object.
    explicit KeyDetails(NodeClient& client, QObject* parent = nullptr);

    // Asks for those of these keys that are not known, in this order, and for no others any more.
    void want(const QList<QByteArray>& keys);
    // Asks again for what is wanted. The old answers stay until the new ones arrive.
    void refresh();
    // Asks for this key at once, wanted or not.
    void check(const Key& key);
    // Null: not known. Valid until the next call of any function.
    const KeyDetail* of(const QByteArray& key) const { return m_known.object(key); }

Q_SIGNALS:
    void arrived(const QByteArray& key); // of() has its answer

private:
    void askNext();

    NodeClient& m_client;
    QCache<QByteArray, KeyDetail> m_known;
    QSet<QByteArray> m_fresh; // keys that were answered since the last refresh()
    QList<QByteArray> m_wanted;
    std::map<QByteArray, PendingCall> m_calls; // by key
};

} // namespace ringmaster
