// SPDX-License-Identifier: GPL-3.0-or-later
// Data about a node's work: traces, statistics, hints, conflicts. Plain values; see
// resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/protocol/words/request_words.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>
#include <utility>

namespace ringmaster {

struct ClientTraceStep {
    double ms = 0; // since the request began on the reporting node
    ApiWord<TraceEvent> event;
    QString node;              // empty: the reporting node
    ApiWord<ReplicaRole> role; // empty if it does not matter
    QString owner;             // the node for which a fallback or a hint is used; otherwise empty
    QStringList dots;
    QString detail;
    friend bool operator==(const ClientTraceStep&, const ClientTraceStep&) = default;
};

struct ClientTrace {
    QString id;
    QString node; // the reporting node
    ApiWord<RequestTrace::Kind> op;
    QByteArray key;
    qint64 beganMs = 0; // by that node's clock
    ApiWord<RequestTrace::Outcome> outcome;
    double ms = 0;  // until the answer
    int needed = 0; // R or W
    QString error;
    int stepCount = 0;
    QList<ClientTraceStep> steps; // empty in a listing
    friend bool operator==(const ClientTrace&, const ClientTrace&) = default;
};

struct ClientConflict {
    QByteArray key;
    int siblings = 0;
};
struct ClientConflictsPage {
    QList<ClientConflict> conflicts;
    QString nextCursor; // empty on the last page
};

} // namespace ringmaster
