// SPDX-License-Identifier: GPL-3.0-or-later
// Shopping carts under the prefix "sample:", for a person who tries the cluster out. GUI thread.
#pragma once

#include "ui/session/session.h"

namespace ringmaster {

class SampleData : public QObject {
    Q_OBJECT
public:
    static constexpr int carts = 200;

    // session: must outlive this object.
    explicit SampleData(Session& session)
        : m_session(session)
    {}

    bool isBusy() const { return m_adding > 0 || m_call != nullptr; }

    // Writes those carts that do not exist.
    void add();
    // The next two act as the user would, through Session::port(), and select their key. They show hints and
    // conflicts, so they leave strict keys alone.
    // Changes a cart of which this node is a primary.
    void writeKeyOf(const QString& node);
    // Changes one cart in two ways: through a node of the largest side, and through one of the next.
    void writeOnBothSides();

    // Returns an ordinary cart that has all these nodes among its primaries, if there is one.
    std::optional<Key> cartOf(const QStringList& nodes) const;
    // The cluster's W, or as many as a smaller side has.
    static int quorumFor(const ClusterSide& side, const ClusterFacts& facts);

Q_SIGNALS:
    void said(const QString& message);
    void changed(); // isBusy()

private:
    using Then = std::function<void(const ClientValue& read)>;
    std::optional<Key> cartOrAny(const QStringList& nodes) const;
    void readThen(const Key& key, const Then& then);
    void write(UserPort& client, const WriteOrder& order, const std::function<void()>& then);

    Session& m_session;
    int m_adding = 0;
    int m_added = 0;
    int m_changes = 0;
    QString m_problem; // of the first write of add() that failed
    PendingCall m_call;
};

} // namespace ringmaster
