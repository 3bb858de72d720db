// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the cluster's keys with a prefix, page by page, as rows are wanted. GUI thread.
//
// The cluster lists keys in ring order and looks at a bounded number of keys for each page, so with a rare
// prefix many pages are empty: the listing then goes on by itself until it has rows to show.
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/flows/bulk/packed_keys.h"

#include <QObject>

#include <memory>

namespace ringmaster {

class KeyListing : public QObject {
    Q_OBJECT
public:
    enum class State {
        Reading,
        Paused, // there is more
        Ended,  // all keys are here
        Full,   // there are more keys than are kept in memory
        Failed, // see problem(); more() tries again
    };

    // client must outlive the listing.
    explicit KeyListing(NodeClient& client, QObject* parent = nullptr);

    // Forgets all keys and begins anew.
    void begin(const QByteArray& prefix);
    // Reads another page. Does nothing while one is being read, and at the end.
    void more();
    // Stops reading; more() goes on.
    void pause();

    State state() const { return m_state; }
    const PackedKeys& keys() const { return m_keys; }
    const QByteArray& prefix() const { return m_prefix; }
    const QString& problem() const { return m_problem; }
    double share() const; // of the ring that was looked through, 0 to 1

Q_SIGNALS:
    void begun();                       // keys() is about to be emptied
    void arrived(int first, int count); // rows of keys()
    void stateChanged();

private:
    void ask();
    void take(const ClientResult<ClientKeysPage>& page);
    void enter(State state);

    NodeClient& m_client;
    QByteArray m_prefix;
    PackedKeys m_keys;
    QString m_cursor;
    int m_nextSlot = 0;
    int m_wanted = 0; // rows after which the listing pauses
    State m_state = State::Ended;
    QString m_problem;
    std::unique_ptr<QObject> m_call; // deleted: its answer is ignored
};

} // namespace ringmaster
