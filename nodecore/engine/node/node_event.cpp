// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/node_event.h"

namespace ringmaster {

namespace {

struct LogWriter {
    Log& log;

    void operator()(const MembersChanged&) const {}
    void operator()(const RingChanged&) const {}
    void operator()(const RequestFinished& request) const
    {
        if (!log.takesDebug())
            return;
        log.write({Severity::Debug,
                   "request",
                   request.ok ? QStringLiteral("{kind} succeeded") : QStringLiteral("{kind} failed"),
                   {{"kind", QString::fromLatin1(nameOfKind(request.kind))},
                    {"correlation", QString::fromLatin1(request.correlation.text())},
                    {"took_us", request.took / std::chrono::microseconds(1)}}});
    }
    void operator()(const HintsReturned&) const {}
    void operator()(const StoreDamaged& damaged) const
    {
        log.write({Severity::Error,
                   "store-damaged",
                   QStringLiteral("the data folder is damaged: {reason}"),
                   {{"reason", damaged.reason}}});
    }
    void operator()(const AbsentMemberRemoved& removal) const
    {
        log.write({Severity::Warning,
                   "absent-member-removed",
                   QStringLiteral("a majority of the ring's members has seen {member} down for {absent_s} s: "
                                  "removing it (--auto-remove-after)"),
                   {{"member", removal.name}, {"absent_s", removal.absent / std::chrono::seconds(1)}}});
    }
};

} // namespace

const char* nameOfKind(RequestTrace::Kind kind)
{
    switch (kind) {
    case RequestTrace::Kind::Get:
        return "get";
    case RequestTrace::Kind::Put:
        return "put";
    case RequestTrace::Kind::Delete:
        break;
    }
    return "delete";
}

void logEvent(const NodeEvent& event, Log& log)
{
    std::visit(LogWriter{log}, event);
}

} // namespace ringmaster
