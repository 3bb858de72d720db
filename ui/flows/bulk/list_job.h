// SPDX-License-Identifier: GPL-3.0-or-later
// Lists all keys with a prefix, so that a question can state their number and an act gets exactly these keys.
#pragma once

#include "nodecore/client/listing/key_search.h"
#include "ui/flows/bulk/key_job.h"

namespace ringmaster {

class ListJob : public KeyJob {
    Q_OBJECT
public:
    ListJob(QList<QUrl> nodes, QByteArray prefix, QObject* parent = nullptr);
    void begin() override { m_search.run(m_nodes); }
    void cancel() override;

Q_SIGNALS:
    // After finished(), if the list is complete.
    void listed(const ringmaster::ChosenKeys& keys);

private:
    void take(const QList<QByteArray>& keys);
    void conclude();

    QList<QUrl> m_nodes;
    KeySearch m_search;
    SortedKeys m_keys;
};

} // namespace ringmaster
