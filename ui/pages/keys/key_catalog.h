// SPDX-License-Identifier: GPL-3.0-or-later
// What the Keys page knows of the cluster's keys: a listing of all keys for the tree, and a listing of the
// user's query for the table. The query goes first. GUI thread.
//
// After a change in the cluster, a search that was quick is repeated, for at most a tenth of the time. A slow
// search, and a search in values, is repeated only by refresh().
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "ui/pages/keys/group_scout.h"
#include "ui/pages/keys/key_listing.h"

#include <QTimer>

namespace ringmaster {

class KeyCatalog : public QObject {
    Q_OBJECT
public:
    // client: names the nodes to ask; must outlive the catalog. The catalog is inactive at first.
    explicit KeyCatalog(const NodeClient& client, QObject* parent = nullptr);

    // An inactive catalog sends no request; its searches go on when it is active again.
    void setActive(bool isActive);
    // Afterwards shown() has the keys that are known to match, until its search has found the others.
    void setQuery(const KeyQuery& query);
    // Chooses the end at which an index begins a list.
    void setOrder(KeyOrder order);
    // Gives all() a key of each group below the prefix soon, if an index helps. Emits nothing before it
    // returns.
    void findGroups(const QByteArray& prefix);
    void refresh();
    void stop();
    void resume(); // after stop() or a failure

    // These two notice created and deleted keys. A failed search goes on when other members answer.
    void followCluster(const ClusterSnapshot& cluster);
    void followEvent(const QJsonObject& event);
    void noteChange(); // some keys may have been created or deleted
    void notePresent(const QByteArray& key);
    void noteAbsent(const QByteArray& key);

    const KeyListing& all() const { return m_all; }
    const KeyListing& shown() const { return m_matches ? *m_matches : m_all; }
    // True if all() has every key with this prefix.
    bool hasAllWith(const QByteArray& prefix) const;
    // True if the listing is outdated, and will stay so until refresh().
    static bool needsRefresh(const KeyListing& listing);

Q_SIGNALS:
    void shownKeysChanged();
    void allKeysChanged(); // also if hasAllWith() has changed
    void stateChanged();   // of a listing, or its progress

private:
    QList<KeyListing*> listings();
    void connectMatches();
    void schedule();
    void repeatOutdated();

    const NodeClient& m_client;
    SortedKeys::Stamp m_stamp = 0; // the latest
    KeyListing m_all;
    std::unique_ptr<KeyListing> m_matches; // null while the query is empty
    IndexUse m_index;
    GroupScout m_scout;
    QTimer m_afterChange;
    bool m_isActive = false;
    qint64 m_copies = -1; // the sum of the members' counts of keys; -1 before the first facts
    QStringList m_reachable;
};

} // namespace ringmaster
