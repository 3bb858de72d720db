// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the writes of a cluster. A node logs only the keys of which it is a replica, so the watch follows
// every member, also those that join later, and drops the repetitions (write_filter.h).
//
// Every write that a primary stores is reported at least once, unless gapFound() says otherwise. To keep that
// across restarts of the program, handle each signal's writes before you store position(). The signals come
// from the event loop.
#pragma once

#include "nodecore/client/watch/node_watch.h"
#include "nodecore/client/watch/watch_position.h"
#include "nodecore/client/watch/write_filter.h"

#include <map>

namespace ringmaster {

class ClusterWatch : public QObject {
    Q_OBJECT
public:
    struct Options {
        QList<QUrl> nodes;
        // The members at the start. If there are none, the watch follows just `nodes`, and names them by
        // their addresses. That is for users who may not list the members.
        QList<MemberSnapshot> members = {};
        QString cluster = {};    // member lists of other clusters are ignored
        QString onlyMember = {}; // empty: all
        QByteArray prefix = {};
        WatchPosition position = {}; // where an earlier watch has ended
        // Without tokens, skip what the nodes have logged so far. A node that joins later, or that does not
        // answer at the start, is always read from its oldest change.
        bool startsNow = true;
        // If not 0, every node without a token is read from up to this many changes before its newest one.
        quint64 lookBack = 0;
    };
    explicit ClusterWatch(Options options);

    const WatchPosition& position() const { return m_options.position; }

Q_SIGNALS:
    // Every node has answered or failed once. answering: the number of those that have answered.
    void started(int answering);
    void writesCame(const QString& node, const QList<ringmaster::WatchedWrite>& writes);
    // The node cannot tell what has happened since its token. The watch continues with its newest change.
    // Also emitted once for a member that is gone for good before its log was read to the end.
    void gapFound(const QString& node, const QString& message);
    void nodeFailed(const QString& node, const ringmaster::ClientError& error);
    void nodeReturned(const QString& node);
    // Waiting will not help: no node is followed, and one refuses this client or keeps no log; different
    // nodes answer at one of the addresses in `nodes`; or `onlyMember` was removed and does not answer.
    void refused(const ringmaster::ClientError& error);

private:
    void askForMembers();
    void followMembers(const QList<MemberSnapshot>& members);
    void dropGoneMembers();
    void finishWith(const MemberSnapshot& former);
    bool isFinishedWith(const MemberSnapshot& former) const;
    bool isWatched(const QString& node) const;
    void follow(const QString& node, const QUrl& url);
    void takePage(const QString& node, const ClientFeedPage& page);
    void takeOutcome(const QString& node);
    std::optional<ClientError> refusalByAll() const;

    Options m_options;
    NodeClient m_client;
    QTimer m_memberTimer;
    std::map<QString, std::unique_ptr<NodeWatch>> m_watches;
    QList<MemberSnapshot> m_members; // the latest list
    // Watches that began after their member had left the ring, so that the end of its log is final.
    QSet<QString> m_lastReads;
    WriteFilter m_filter;
    QSet<QString> m_reportedFailures;
    bool m_hasStarted = false;
};

} // namespace ringmaster
