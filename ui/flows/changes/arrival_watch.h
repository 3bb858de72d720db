// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what a running plan has really copied: asks each receiver, about twice a second, how many keys it
// holds of the ranges that move to it. Which node sent a key cannot be measured. GUI thread.
//
// These counts have no tombstones, but the plan's objects include them. So the watch also predicts keys: the
// objects of each flow, times the share of keys among all objects of the flow's giver.
#pragma once

#include "ui/flows/changes/plan_forecast.h"
#include "ui/session/session.h"

#include <QMap>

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

    const QStringList& receivers() const { return m_receivers; }
    qint64 keys(const QString& receiver) const { return m_keys.value(receiver); }
    qint64 keys() const; // of all receivers
    // These two leave out the flows of a giver until the giver has answered.
    qint64 predictedKeys(const QString& receiver) const;
    qint64 predictedKeys() const;
    // False if a giver has tombstones, so that predictedKeys() is an estimate.
    bool isPredictionExact() const;
    // The nodes that did not answer the latest count; keys() has their earlier numbers.
    const QStringList& silent() const { return m_silent; }

Q_SIGNALS:
    void counted();
    void finished();

private:
    void count();
    void askGiver(const QString& giver);
    void askReceiver(const QString& receiver);
    void noteAnswer(const QString& node, bool hasAnswered);
    void endCount();

    const PlanForecast& m_forecast;
    Session& m_session;
    QStringList m_receivers;
    QMap<QString, double> m_keyShares;             // by giver: keys divided by objects
    QMap<QString, qint64> m_keys;                  // by receiver
    QMap<QString, QList<qint64>> m_firstDensities; // by receiver
    QStringList m_silent;
    QTimer m_next;
    std::unique_ptr<QObject> m_asking; // deleting it drops the answers of its count
    qsizetype m_awaited = 0;
    bool m_isLastCount = false;
};

} // namespace ringmaster
