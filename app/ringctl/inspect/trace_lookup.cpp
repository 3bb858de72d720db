// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/inspect/trace_lookup.h"

#include "app/ringctl/parts/await.h"

#include <QElapsedTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 settlesWithinMs = 1500; // much longer than a commit and a message take

ClientError traceNotFound(const QString& id, const QStringList& silent)
{
    ClientError error;
    error.status = 404;
    error.word = ErrorWord::Absent;
    error.message =
        u"No node has the trace %1. Each node keeps its last 1000 traces in memory. Under load, only a request with --trace is sure to get one."_s
            .arg(id);
    if (!silent.isEmpty())
        error.message += u" No answer from %1."_s.arg(silent.join(u", "_s));
    return error;
}

// Skips unreachable members: waiting for a frozen node would take seconds.
Members reachableOf(const Members& members)
{
    Members reachable;
    for (const MemberSnapshot& member : members) {
        if (member.reachable)
            reachable.append(member);
    }
    return reachable;
}

} // namespace

ClientResult<Timeline> lookUpTrace(const Members& members, const QString& id)
{
    const auto answers = askMembers<ClientTrace>(
        members, [&](NodeClient& client, QObject* context, ClientCallback<ClientTrace> done) {
            client.trace(id, context, std::move(done));
        });
    QList<ClientTrace> copies;
    QStringList silent;
    for (const auto& [member, answer] : answers) {
        if (answer)
            copies.append(*answer);
        else if (answer.error().word == ErrorWord::Malformed)
            return std::unexpected(answer.error());
        else if (answer.error().word != ErrorWord::Absent)
            silent.append(member);
    }
    if (copies.isEmpty())
        return std::unexpected(traceNotFound(id, silent));
    return timelineOf(copies);
}

std::optional<Timeline> traceOfRequestNow(const Invocation& in, const QString& id,
                                          const std::optional<ClientTrace>& fallback)
{
    std::optional<Timeline> found;
    if (fallback)
        found = timelineOf({*fallback});
    const auto members = id.isEmpty() ? ClientResult<Members>() : membersOf(in);
    if (!members || members->isEmpty())
        return found;
    const Members reachable = reachableOf(*members);
    QElapsedTimer clock;
    clock.start();
    while (true) {
        auto looked = lookUpTrace(reachable, id);
        if (!looked)
            return found;
        found = std::move(*looked);
        if (isComplete(*found) || clock.elapsed() > settlesWithinMs)
            return found;
        pauseFor(std::chrono::milliseconds(20));
    }
}

} // namespace ringmaster::ctl
