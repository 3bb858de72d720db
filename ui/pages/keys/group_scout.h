// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the groups one level below an indexed prefix: it reads a few keys of a group, and skips the others.
// GUI thread.
//
// The steps for a prefix are bounded, so the scout misses groups that follow thousands of keys without a
// group. It also gives up at a failure. The listing of all keys finds such groups later.
#pragma once

#include "nodecore/client/listing/range_calls.h"

#include <QSet>

#include <memory>

namespace ringmaster {

class GroupScout : public QObject {
    Q_OBJECT
public:
    static constexpr int keysPerStep = 10;
    static constexpr int mostSteps = 200;

    // Does nothing if the prefix has been explored since reset(). Emits nothing before it returns.
    void explore(const QByteArray& prefix, const QList<QUrl>& nodes);
    // Drops the requests under way. Must not be called from a slot of found().
    void reset();

Q_SIGNALS:
    void found(const QList<QByteArray>& keys);

private:
    void step(const ClientRange& range, int stepsLeft);

    std::unique_ptr<NodeClient> m_client; // null while nothing has been explored
    QSet<QByteArray> m_explored;
};

} // namespace ringmaster
