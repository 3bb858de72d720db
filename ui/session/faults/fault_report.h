// SPDX-License-Identifier: GPL-3.0-or-later
// The faults that are injected into one node, as the node reports them at /api/v1/faults.
#pragma once

#include <QJsonObject>
#include <QMap>
#include <QString>

#include <expected>

namespace ringmaster {

struct FaultReport {
    // What happens to the messages between the node and a peer.
    struct Link {
        bool cutOut = false; // messages to the peer are lost
        bool cutIn = false;  // messages from the peer are lost
        int delayMs = 0;     // of messages to the peer
        double loss = 0;     // share of the messages to the peer, 0 to 1
        friend bool operator==(const Link&, const Link&) = default;
    };

    QMap<QString, Link> links; // by peer
    int diskSlowMs = 0;
    bool diskFull = false;
    qint64 clockJumpMs = 0;
    friend bool operator==(const FaultReport&, const FaultReport&) = default;
};

// The error describes what is wrong with the answer.
std::expected<FaultReport, QString> faultReportFrom(const QJsonObject& answer);

} // namespace ringmaster
