// SPDX-License-Identifier: GPL-3.0-or-later
// This node's copy of the AlertSettings, and the way to change the replicated ones. These are a reserved key,
// so a backup has them.
//
// Alerts matter most when the cluster is broken. So a read or a write that finds no majority of the key's
// primaries takes any node that answers, and the copy never expires. A majority's answer replaces the copy,
// because a restore brings back older revisions. Any other answer is merged with the copy, and so is that of
// a majority which has missed a write that the copy knows.
//
// On the node's thread. Callbacks run later, from the event loop, and not after the cache is destroyed.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/alerts/alert_settings.h"

#include <QObject>

#include <deque>

namespace ringmaster {

class AlertSettingsCache : public QObject {
    Q_OBJECT
public:
    using Change = std::function<Result<void>(AlertSettings&)>;
    using Done = std::function<void(const Result<void>&)>;

    // keys must outlive the cache. replicas: returns how many nodes hold each key now.
    AlertSettingsCache(KeyService& keys, std::function<int()> replicas, AlertSettings copy);

    const AlertSettings& settings() const { return m_copy; }
    bool isIdle() const { return m_tasks.empty(); }
    // Reads the key, and writes the copy back if a majority of the replicas lacks it.
    void refresh(Done done);
    // Reads the key, applies the change, counts it, and stores the result.
    void change(Change change, Done done);

Q_SIGNALS:
    void changed();

private:
    enum class Reach : std::uint8_t { Majority, AnyNode };
    struct Task {
        Change change; // empty: only a read
        Done done;
    };

    RequestOptions optionsFor(Reach reach) const;
    void read(Reach reach);
    void takeRead(const SiblingSet& stored, Reach reach);
    void applyChange(const VersionVector& context, Reach reach);
    void write(const AlertSettings& settings, const VersionVector& context, Reach reach);
    void adopt(const AlertSettings& settings);
    void endTask(const Result<void>& outcome);

    KeyService& m_keys;
    std::function<int()> m_replicas;
    AlertSettings m_copy;
    VersionVector m_known;    // the writes behind the copy, as far as this process has seen them
    std::deque<Task> m_tasks; // one after another, so that a slow read cannot undo a write
};

} // namespace ringmaster
