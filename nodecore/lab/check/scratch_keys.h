// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of one run: a random prefix that nobody else uses, and the removal of the keys below it. Lives on
// one thread.
#pragma once

#include "nodecore/admin/bulk/key_remover.h"

namespace ringmaster::check {

// The beginning of the prefixes of all runs.
inline constexpr char commonPrefix[] = "ringmaster-check-";

class ScratchKeys : public QObject {
public:
    enum class Sweep {
        IfRemovalFailed,
        Always, // the caller does not know all keys that may exist
    };

    explicit ScratchKeys(const QByteArray& beginning = commonPrefix);

    const QByteArray& prefix() const { return m_prefix; }
    // The nodes to use from now on; removals under way keep theirs.
    void setNodes(const QList<QUrl>& nodes) { m_nodes = nodes; }

    // Removes the key in the background. REQUIRES: it begins with prefix(), and is passed once.
    void remove(const KeyToRemove& key);
    // Waits for the removals. A sweep then lists the prefix, which walks through all keys of the cluster, and
    // removes what it finds. Calls done later, with false if keys may be left. Call it once.
    void finish(Sweep sweep, std::function<void(bool isClean)> done);

private:
    void proceed();
    void proceedLater();
    void sweepPage(const QString& cursor);

    QByteArray m_prefix;
    QList<QUrl> m_nodes;
    NodeClient m_lister{QList<QUrl>()};
    Retries m_retries{std::chrono::seconds(2)};
    std::unique_ptr<KeyRemover> m_remover; // only while it has work, so that the next one has fresh addresses
    bool m_mayBeLeft = false;
    bool m_isListing = false;
    bool m_hasSwept = false;
    std::optional<QString> m_nextCursor; // of the sweep
    std::function<void(bool)> m_done;
};

} // namespace ringmaster::check
