// SPDX-License-Identifier: GPL-3.0-or-later
// Merges the traces that several nodes keep of one request. Pure.
//
// If the node that received the request forwarded it, that node and the coordinator each keep a trace under
// the same id. The coordinator's times are shifted by the time of forwarding, so they are early by one
// message delay.
#pragma once

#include "nodecore/protocol/answers/traces.h"

#include <QJsonObject>

namespace ringmaster {

struct Timeline {
    ClientTrace request; // from the node that received the request, with the steps of both traces by time
    QString coordinator;
    friend bool operator==(const Timeline&, const Timeline&) = default;
};

// copies: the traces of one id; at least one.
Timeline timelineOf(const QList<ClientTrace>& copies);

// True if no more steps are expected soon. Only the return of hints and answers of failed replicas can
// follow.
bool isComplete(const Timeline& timeline);

// The step asks or answers in a round of a strict key, which its detail names: read, prepare or accept.
bool isOfRound(const ClientTraceStep& step);
bool hasRounds(const ClientTrace& request);
// What the answer to such a round says: "answered", "promised" or "accepted".
QString voteWord(const ClientTraceStep& step);

// Nodes that were asked and have neither answered nor been given up.
QStringList unansweredNodes(const QList<ClientTraceStep>& steps);
// Hints that have not been returned: "n5 n4" where n5 keeps one for n4.
QStringList openHints(const QList<ClientTraceStep>& steps);

QJsonObject timelineJson(const Timeline& timeline);

} // namespace ringmaster
