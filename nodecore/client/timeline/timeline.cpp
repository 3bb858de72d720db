// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/timeline/timeline.h"

#include "nodecore/client/client_json.h"

#include <QJsonArray>

#include <algorithm>
#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const ClientTraceStep* find(const QList<ClientTraceStep>& steps, TraceEvent event)
{
    const auto found = std::find_if(steps.begin(), steps.end(),
                                    [&](const ClientTraceStep& step) { return step.event == event; });
    return found == steps.end() ? nullptr : &*found;
}

bool isAny(const QList<ClientTraceStep>& steps, const std::function<bool(const ClientTraceStep&)>& is)
{
    return std::any_of(steps.begin(), steps.end(), is);
}

bool isHint(const ClientTraceStep& step, TraceEvent event, const QString& owner)
{
    return step.event == event && step.owner == owner;
}

// True if a fallback has confirmed that it keeps a hint for owner.
bool hasHintKept(const QList<ClientTraceStep>& steps, const QString& owner)
{
    return isAny(steps, [&](const auto& step) { return isHint(step, TraceEvent::HintKept, owner); });
}

double toMicroseconds(double ms)
{
    return std::round(ms * 1000) / 1000;
}

} // namespace

bool isOfRound(const ClientTraceStep& step)
{
    return (step.event == TraceEvent::Asked || step.event == TraceEvent::Answered) &&
           (step.detail == u"read" || step.detail == u"prepare" || step.detail == u"accept");
}

bool hasRounds(const ClientTrace& request)
{
    return isAny(request.steps, isOfRound);
}

QString voteWord(const ClientTraceStep& step)
{
    return step.detail == u"prepare"  ? u"promised"_s
           : step.detail == u"accept" ? u"accepted"_s
                                      : u"answered"_s;
}

// A round ends with its majority, and waits for nobody else.
QStringList unansweredNodes(const QList<ClientTraceStep>& steps)
{
    QStringList silent;
    for (const ClientTraceStep& step : steps) {
        if (step.event == TraceEvent::Asked && !isOfRound(step))
            silent.append(step.node);
        else if (step.event == TraceEvent::Answered || step.event == TraceEvent::Missing)
            silent.removeOne(step.node);
    }
    return silent;
}

QStringList openHints(const QList<ClientTraceStep>& steps)
{
    QStringList open;
    for (const ClientTraceStep& step : steps) {
        const bool isReturned = isAny(steps, [&](const ClientTraceStep& other) {
            return isHint(other, TraceEvent::HintReturned, step.owner) && other.node == step.node;
        });
        if (step.event == TraceEvent::HintKept && !isReturned)
            open.append(step.node + u' ' + step.owner);
    }
    return open;
}

Timeline timelineOf(const QList<ClientTrace>& copies)
{
    // If there are two traces, the node that received the request has the step "forwarded".
    const auto taker = std::find_if(copies.begin(), copies.end(), [](const ClientTrace& copy) {
        return find(copy.steps, TraceEvent::Forwarded) != nullptr;
    });
    if (taker == copies.end())
        return {copies.first(), copies.first().node};
    const ClientTraceStep forwarded = *find(taker->steps, TraceEvent::Forwarded);
    Timeline timeline{*taker, forwarded.node};
    const auto coordinated = std::find_if(
        copies.begin(), copies.end(), [&](const ClientTrace& copy) { return copy.node == forwarded.node; });
    if (coordinated == copies.end())
        return timeline; // the coordinator's answer carried its steps so far
    // The coordinator's own trace is complete: replace the steps that came with its answer.
    QList<ClientTraceStep>& steps = timeline.request.steps;
    steps.erase(std::remove_if(steps.begin(), steps.end(),
                               [&](const ClientTraceStep& step) { return !(step == forwarded); }),
                steps.end());
    for (ClientTraceStep step : coordinated->steps) {
        step.ms = toMicroseconds(step.ms + forwarded.ms);
        steps.append(step);
    }
    std::stable_sort(steps.begin(), steps.end(),
                     [](const ClientTraceStep& a, const ClientTraceStep& b) { return a.ms < b.ms; });
    timeline.request.needed = coordinated->needed;
    return timeline;
}

bool isComplete(const Timeline& timeline)
{
    const ClientTrace& request = timeline.request;
    if (request.outcome == RequestTrace::Outcome::UnderWay || !unansweredNodes(request.steps).isEmpty())
        return false;
    if (find(request.steps, TraceEvent::Minted) == nullptr)
        return true; // a read, or a write that failed early
    // For each missing primary a fallback or the coordinator will keep a hint: wait for it.
    return !isAny(request.steps, [&](const ClientTraceStep& step) {
        const bool isAway = step.event == TraceEvent::Missing && step.role == ReplicaRole::Primary;
        return isAway && !hasHintKept(request.steps, step.node);
    });
}

QJsonObject timelineJson(const Timeline& timeline)
{
    const ClientTrace& request = timeline.request;
    QJsonArray steps;
    for (const ClientTraceStep& step : request.steps) {
        QJsonObject object{{u"ms"_s, step.ms}, {u"event"_s, step.event.text()}};
        for (const auto& [name, value] :
             {std::pair{u"node"_s, step.node}, std::pair{u"role"_s, step.role.text()},
              std::pair{u"owner"_s, step.owner}, std::pair{u"detail"_s, step.detail}}) {
            if (!value.isEmpty())
                object.insert(name, value);
        }
        if (!step.dots.isEmpty())
            object.insert(u"dots"_s, QJsonArray::fromStringList(step.dots));
        steps.append(object);
    }
    QJsonObject object{{u"id"_s, request.id},
                       {u"node"_s, request.node},
                       {u"coordinator"_s, timeline.coordinator},
                       {u"op"_s, request.op.text()},
                       {u"began_ms"_s, request.beganMs},
                       {u"outcome"_s, request.outcome.text()},
                       {u"ms"_s, request.ms},
                       {u"needed"_s, request.needed},
                       {u"steps"_s, steps}};
    setBytesField(object, u"key"_s, request.key);
    if (!request.error.isEmpty())
        object.insert(u"error"_s, request.error);
    return object;
}

} // namespace ringmaster
