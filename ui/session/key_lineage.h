// SPDX-License-Identifier: GPL-3.0-or-later
// What the writers of the selected key's versions had read. Asks the holders for their clocks and histories
// whenever their copies change, and keeps no values. GUI thread.
#pragma once

#include "nodecore/client/node_client.h"

#include <QObject>

#include <memory>

namespace ringmaster {

class ClusterSource;

class KeyLineage : public QObject {
    Q_OBJECT
public:
    using Copies = QMap<QString, QList<ClientSibling>>; // by node

    // source: must outlive this object.
    explicit KeyLineage(ClusterSource& source)
        : m_source(source)
    {}

    void follow(const Key& key, const ClientPlacement& placement);
    void clear();

    // The copies that history() belongs to, with their clocks. They may be a moment older than the latest
    // placement.
    const Copies& copies() const { return m_copies; }
    // As mergedHistory() returns it. Empty if the values are large, or if no replica tells.
    const QList<ClientVersion>& history() const { return m_history; }

Q_SIGNALS:
    void changed();

private:
    struct Answers;

    void ask(const Key& key, const QString& node, bool withHistory, const std::shared_ptr<Answers>& answers);
    void take(Answers& answers);

    ClusterSource& m_source;
    Copies m_copies;
    QList<ClientVersion> m_history;
    QString m_askedFor;                // the nodes and dots of the latest placement
    bool m_isHeavy = false;            // the key's history has too many bytes to be fetched after each change
    std::unique_ptr<QObject> m_asking; // the context of the calls that are under way
};

} // namespace ringmaster
