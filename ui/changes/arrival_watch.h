// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what a running plan has really copied: asks each receiver, about twice a second, how many keys it
// holds of the ranges that move to it. Unlike the plan's figures, these counts have no tombstones. GUI
// thread.
#pragma once

#include "ui/changes/plan_forecast.h"
#include "ui/session/session.h"

#include <memory>

namespace ringmaster {

class ArrivalWatch : public QObject {
    Q_OBJECT
public:
    // forecast and session must outlive the watch.
    ArrivalWatch(const PlanForecast& forecast, Session& session);

    void start(); // before any key moves
    // Counts once more, emits finished(), and stops.
    void finish();

    qint64 keys(const QString& giver, const QString& receiver) const;
    qint64 keys() const; // of all flows
    // The receivers that did not answer the latest count; keys() has their earlier numbers.
    const QStringList& silent() const { return m_silent; }

Q_SIGNALS:
    void counted();
    void finished();

private:
    void count();
    void endCount();

    const PlanForecast& m_forecast;
    Session& m_session;
    QStringList m_receivers;
    QMap<QString, QMap<QString, qint64>> m_keys;   // by receiver, then by giver
    QMap<QString, QList<qint64>> m_firstDensities; // by receiver
    QStringList m_silent;
    QTimer m_next;
    std::unique_ptr<QObject> m_asking; // deleting it drops the answers of its count
    qsizetype m_awaited = 0;
    bool m_isLastCount = false;
};

} // namespace ringmaster
