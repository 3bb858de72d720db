// SPDX-License-Identifier: GPL-3.0-or-later
// Asks two nodes for their hash trees once a second, and for the keys below the cursor when the hashes there
// change. After each move it leads the path from the cursor down to the first slot that differs. GUI thread.
#pragma once

#include "nodecore/client/inspection/replica_calls.h"
#include "ui/pages/replicas/tree_pair.h"
#include "ui/session/session.h"

#include <QTimer>

namespace ringmaster {

using NodePair = std::array<QString, 2>;

struct ListedKeys {
    SlotRange slots;
    QList<ComparedKey> keys = {};
    bool isComplete = true;
    QString problem = {};
};

class TreeWatch : public QObject {
    Q_OBJECT
public:
    // session must outlive the watch.
    explicit TreeWatch(Session& session);

    // range: nothing for all slots that both nodes replicate.
    void compare(const NodePair& nodes, std::optional<SlotRange> range);
    void setActive(bool isActive);
    const NodePair& nodes() const { return m_nodes; }
    const std::optional<SlotRange>& range() const { return m_range; }

    // Nothing until both nodes have answered, and while one of them does not; see problem().
    const std::optional<TreePair>& trees() const { return m_trees; }
    const std::optional<ListedKeys>& keys() const { return m_keys; }
    const QString& problem() const { return m_problem; }
    int cursorLevel() const { return m_cursor.level; } // the cursor lies on the path of trees()

    void moveTo(TreePlace place);
    void moveSideways(int children);
    void moveDown(int levels);
    void moveToNextDifference();

Q_SIGNALS:
    void changed();

private:
    void askTrees();
    void takeTrees(const TreePair& trees);
    void fail(size_t side, const ClientError& error);
    void listKeys();
    void askPage(size_t side, const QString& cursor, int pagesLeft);
    ClientSharedRange sharedWith(size_t side, SlotRange slots) const { return {m_nodes.at(1 - side), slots}; }

    Session& m_session;
    NodePair m_nodes;
    std::optional<SlotRange> m_range;
    TreePlace m_cursor;
    int m_knownLevels = 0; // the path is decided down to this level; the rest follows the differences
    std::optional<TreePair> m_trees;
    std::optional<ListedKeys> m_keys;
    QString m_problem;

    // The listing that is under way or shown: its slots, and the branches that it was made for.
    SlotRange m_listedSlots;
    std::array<ClientTreePath::Branch, 2> m_listedBranches;
    std::array<CopyListing, 2> m_listings;
    int m_sidesListing = 0;

    QTimer m_next;
    // The contexts of the calls that are under way; deleting one cancels its calls.
    std::unique_ptr<QObject> m_treeCalls;
    std::unique_ptr<QObject> m_keyCalls;
};

} // namespace ringmaster
