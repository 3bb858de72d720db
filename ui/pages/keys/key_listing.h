// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that a query has found so far, sorted. The search can be repeated: the keys stay meanwhile, and
// those that it has not found again are dropped at its end. GUI thread.
//
// If an index gives the first keys of a new list, only those are rows until the search ends. So no row
// appears between two others.
#pragma once

#include "nodecore/client/listing/key_search.h"
#include "nodecore/client/listing/sorted_keys.h"
#include "ui/pages/keys/index_use.h"

#include <QElapsedTimer>

namespace ringmaster {

class KeyListing : public QObject {
    Q_OBJECT
public:
    static constexpr int mostKeys = 2'000'000;
    static constexpr qint64 mostBytes = 48 * 1024 * 1024; // of the keys

    enum class State {
        Waiting, // for run()
        Reading,
        Stopped,  // by the user
        Complete, // see gaps()
        Full,     // there are more keys than are kept in memory
        Failed,   // see problem()
    };
    enum class Cause {
        User,
        Change, // of the cluster; such a search shows no progress
    };

    // known: keys that are shown until the first search has ended. The state is Waiting.
    KeyListing(KeyQuery query, SortedKeys known, SortedKeys::Stamp stamp);

    // Prepares another search. stamp: larger than every stamp before.
    void repeat(SortedKeys::Stamp stamp, Cause cause);
    void run(const QList<QUrl>& nodes, const IndexUse& index); // if Waiting
    void suspend();                                            // from Reading to Waiting
    void stop();                                               // from Reading or Waiting to Stopped
    void resume();                                             // from Stopped or Failed to Waiting

    // Take knowledge from elsewhere. add() ignores keys for which there is no room.
    void add(const QList<QByteArray>& keys, SortedKeys::Stamp stamp);
    void addEvenIfFull(const QList<QByteArray>& keys, SortedKeys::Stamp stamp);
    void remove(const QByteArray& key);
    void removeOlder(const QByteArray& prefix, SortedKeys::Stamp stamp);
    void markOutdated() { m_isOutdated = true; }
    // From now on every key is a row.
    void showAllKeys();

    const KeyQuery& query() const { return m_query; }
    const SortedKeys& keys() const { return m_keys; }
    SortedKeys rows() const;
    bool showsOnlyFirstKeys() const { return m_rows == Rows::First; }
    bool readsIndex() const { return m_search->readsIndex(); }
    bool hasBegun() const { return share() > 0 || !m_search->passed().isEmpty(); }
    SortedKeys::Stamp stamp() const { return m_stamp; }
    State state() const { return m_state; }
    Cause cause() const { return m_cause; }
    bool hasAll() const { return m_hasAll; }         // the latest search that has ended had no gaps
    bool isOutdated() const { return m_isOutdated; } // keys may have changed since the search began
    double share() const { return m_search->share(); }
    const ListingGaps& gaps() const { return m_gaps; } // of the latest search that was Complete
    const QString& problem() const { return m_search->error().message; }
    // The time for which the search has run, and the time since its last page.
    std::chrono::milliseconds took() const { return m_took; }
    std::chrono::milliseconds idleFor() const { return std::chrono::milliseconds(m_sincePage.elapsed()); }

Q_SIGNALS:
    void found(const QList<QByteArray>& keys); // one page; may be empty
    void keysChanged();                        // or the rows
    void ended();                              // the state is Complete, Full or Failed

private:
    enum class Rows { Undecided, First, All };

    bool isFull() const { return m_keys.size() >= mostKeys || m_keys.bytes() >= mostBytes; }
    void plan(const IndexUse& index);
    void take(const QList<QByteArray>& keys);
    void conclude();

    KeyQuery m_query;
    SortedKeys m_keys;
    std::unique_ptr<KeySearch> m_search;
    ListingGaps m_gaps;
    SortedKeys::Stamp m_stamp = 0;
    State m_state = State::Waiting;
    Cause m_cause = Cause::User;
    Rows m_rows = Rows::Undecided;
    bool m_isPlanned = false; // the present search
    bool m_hasAll = false;
    bool m_isOutdated = false;
    std::chrono::milliseconds m_took{0};
    QElapsedTimer m_sincePage;
};

} // namespace ringmaster
