// SPDX-License-Identifier: GPL-3.0-or-later
// What the replicas know of the keys that are on the screen or sorted. Asks for a few keys at a time and
// remembers the latest answers. GUI thread.
#pragma once

#include "nodecore/client/listing/key_summary.h"
#include "nodecore/client/listing/sorted_keys.h"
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
    QString kind = {};    // "counter", "set" or "map"; empty for other values
    QDeadlineTimer expiry{QDeadlineTimer::Forever};
    QStringList differing = {}; // nodes that have answered with another copy than most
    QString exception = {};     // "n4 differs", "n4 does not have it", "n4 is silent"
    friend bool operator==(const KeyDetail&, const KeyDetail&) = default;
};

// Replicas that hold the same dots agree; those outside the largest such group differ.
KeyDetail detailOf(const KeySummary& summary);

class KeyDetails : public QObject {
    Q_OBJECT
public:
    static constexpr int mostSurveyed = 10'000;
    static constexpr int mostKept = mostSurveyed + 2000;
    static constexpr int mostAtOnce = 8;

    // client must outlive this object.
    explicit KeyDetails(NodeClient& client, QObject* parent = nullptr);

    // Asks for those of these keys that are not known, in this order, and for no others any more.
    void want(const QList<QByteArray>& keys);
    // Asks again for what is wanted. The old answers stay until the new ones arrive.
    void refresh();
    // Also asks once for each of these keys, after the wanted ones. Replaces the previous survey, and does
    // not repeat its questions. refresh() does not concern these keys. REQUIRES: at most mostSurveyed keys.
    void survey(const SortedKeys& keys);
    // The number of the survey's keys that wait for their answer.
    int surveyLeft() const { return static_cast<int>(m_unanswered.size()); }
    // Asks for this key at once, wanted or not.
    void check(const Key& key);
    // Null: not known. Valid until the next call of any function.
    const KeyDetail* of(const QByteArray& key) const { return m_known.object(key); }

Q_SIGNALS:
    void arrived(const QByteArray& key); // of() has its answer
    void changed();                      // of() or surveyLeft()

private:
    void askNext();

    NodeClient& m_client;
    QCache<QByteArray, KeyDetail> m_known;
    QSet<QByteArray> m_fresh; // keys that were answered since the last refresh()
    QList<QByteArray> m_wanted;
    SortedKeys m_surveyed;
    QSet<QByteArray> m_unanswered;             // of m_surveyed
    std::map<QByteArray, PendingCall> m_calls; // by key
};

} // namespace ringmaster
