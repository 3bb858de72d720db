// SPDX-License-Identifier: GPL-3.0-or-later
// How many writes the members keep for each member that could not be reached.
//
// Asks one member after another, often only while a member is unreachable or writes are still kept. GUI
// thread.
#pragma once

#include "ui/session/cluster_source.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QTimer>

namespace ringmaster {

class HintCounts : public QObject {
    Q_OBJECT
public:
    // source: must outlive the counts.
    explicit HintCounts(ClusterSource& source, QObject* parent = nullptr);

    qint64 owedTo(const QString& member) const;

private:
    void askAll();
    void askNext();
    void askIfDue();

    ClusterSource& m_source;
    QHash<QString, QHash<QString, qint64>> m_kept; // by the member that keeps them, then by owner
    QStringList m_toAsk;
    QTimer m_next;
    QDeadlineTimer m_askAnyway;
};

} // namespace ringmaster
