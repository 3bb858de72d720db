// SPDX-License-Identifier: GPL-3.0-or-later
// The trace of a request, as one node reports it. fields.h explains the lists.
#pragma once

#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/request_words.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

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

    static void fields(auto& json, auto& step)
    {
        json("ms", step.ms);
        json("event", step.event, {.isRequired = true});
        json("node", step.node, {.isWritten = !step.node.isEmpty()});
        json("role", step.role, {.isWritten = !step.role.isEmpty()});
        json("owner", step.owner, {.isWritten = !step.owner.isEmpty()});
        json("dots", step.dots, {.most = 1000, .isWritten = !step.dots.isEmpty()});
        json("detail", step.detail, {.most = 4096, .isWritten = !step.detail.isEmpty()});
    }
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
    // Only the node fills these in.
    qint64 beganUs = 0; // by its monotonic clock
    QString correlation = {};
    bool showsSteps = true;
    friend bool operator==(const ClientTrace&, const ClientTrace&) = default;

    static void fields(auto& json, auto& trace)
    {
        json("id", trace.id, {.most = 16, .isRequired = true});
        json("node", trace.node);
        json("op", trace.op);
        json("key", trace.key, {.isRequired = true});
        json("began_ms", trace.beganMs);
        json.onlyWritten([&](auto& more) { more(field::beganUs, trace.beganUs); });
        json("outcome", trace.outcome);
        json("ms", trace.ms);
        json("needed", trace.needed, {.isWritten = trace.needed > 0});
        json("error", trace.error, {.most = 8192, .isWritten = !trace.error.isEmpty()});
        json.onlyWritten([&](auto& more) {
            more("correlation", trace.correlation, {.isWritten = !trace.correlation.isEmpty()});
        });
        json("step_count", trace.stepCount);
        json("steps", trace.steps, {.most = 10'000, .isWritten = trace.showsSteps});
    }
};

} // namespace ringmaster
