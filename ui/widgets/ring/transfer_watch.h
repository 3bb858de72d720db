// SPDX-License-Identifier: GPL-3.0-or-later
// The data that nodes are copying to each other. Asks every member once a second, but only while the ring
// changes or data is moving.
#pragma once

#include "nodecore/client/ring_change.h"

#include <QObject>

#include <memory>

namespace ringmaster {

class Session;

// Data on its way from one member to another.
struct RingFlow {
    QString from;
    QString to;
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

    // While it is off, it asks nothing and has no flows.
    void setOn(bool on);
    const RingFlows& flows() const { return m_flows; }

Q_SIGNALS:
    void changed();

private:
    bool isWorthAsking() const;
    void ask();
    void take(const RingFlows& flows);

    Session& m_session;
    bool m_on = false;
    RingFlows m_flows;
    std::unique_ptr<QObject> m_asking; // deleted: its answers are ignored
};

} // namespace ringmaster
