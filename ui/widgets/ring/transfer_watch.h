// SPDX-License-Identifier: GPL-3.0-or-later
// The data that nodes are copying to each other, by the events of all members.
#pragma once

#include "nodecore/protocol/answers/ring_change.h"

#include <QDeadlineTimer>
#include <QMap>
#include <QObject>

#include <memory>

namespace ringmaster {

class Session;

// Data on its way from one member to another.
struct RingFlow {
    QString from;
    QString to;
    qint64 keys = 0;     // already copied
    qint64 keysLeft = 0; // estimated
    friend bool operator==(const RingFlow&, const RingFlow&) = default;
};

struct RingFlows {
    QList<RingFlow> flows;        // sorted by receiver, then by sender
    qint64 keys = 0;              // already copied
    qint64 keysLeft = 0;          // estimated
    std::optional<double> leftMs; // until the slowest flow ends; empty: not known
    friend bool operator==(const RingFlows&, const RingFlows&) = default;
};

// Each flow is told by its receiver, or by its sender if the receiver did not answer.
RingFlows flowsFrom(const QList<ClientProgress>& told);

class TransferWatch : public QObject {
    Q_OBJECT
public:
    // session: must outlive the watch.
    TransferWatch(Session& session, QObject* parent);

    const RingFlows& flows() const { return m_flows; }

Q_SIGNALS:
    void changed();

private:
    struct Report {
        ClientProgress progress;
        QDeadlineTimer isValid;
    };
    void take(const QJsonObject& event);
    void update();

    QMap<QString, Report> m_reports; // by node
    RingFlows m_flows;
};

} // namespace ringmaster
