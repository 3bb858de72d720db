// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/lock/lock_command.h"

#include "app/ringctl/lock/lease.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/io/os/guarded_command.h"
#include "nodecore/protocol/words/field.h"

#include <QDeadlineTimer>
#include <QRandomGenerator>
#include <QSocketNotifier>

#include <limits>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

GuardedCommand::Deadlines deadlinesUnder(const Lease& lease)
{
    if (!lease.isHeld())
        return {};
    return {.terminate = lease.timeAt(70), .kill = lease.earliestEnd()};
}

std::optional<QDeadlineTimer> endOfLockWait(const Invocation& in)
{
    if (!in.isSet(u"wait"_s))
        return QDeadlineTimer(QDeadlineTimer::Forever);
    const QString given = in.value(u"wait"_s);
    const auto time = given == u"0" || given == u"0s" ? std::chrono::seconds(0) : parseTtl(given);
    return time ? std::optional(QDeadlineTimer(*time)) : std::nullopt;
}

ClientResult<void> checkLockKey(const Invocation& in, const Key& key)
{
    NodeClient client(in.nodes);
    const ClientResult<ClientValue> found = read(client, {key, {.isStale = true}});
    if (found && found->isStrict())
        return {};
    return std::unexpected(found ? notStrictError(key) : found.error());
}

ClientResult<void> waitForLock(Lease& lease, QDeadlineTimer end)
{
    for (bool isFirst = true;; isFirst = false) {
        ClientResult<void> taken = lease.acquire();
        if (taken)
            return taken;
        ClientError& why = taken.error();
        const bool isBusy = why.word == ErrorWord::PreconditionFailed;
        if (isBusy) {
            const QString holder =
                why.body.value(field::siblings)[0][field::value].toString(u"another client"_s);
            why.message = u"The lock is held by %1."_s.arg(preview(holder.toUtf8(), 100));
        }
        if (!isBusy && !HedgedCalls::isTransient(why))
            return taken;
        if (end.hasExpired()) {
            why.message += u" Gave up because of --wait; the command was not run."_s;
            return taken;
        }
        if (isFirst)
            note(u"ringctl: %1 Waiting."_s.arg(why.message));
        pauseFor(std::chrono::milliseconds(QRandomGenerator::global()->bounded(50, 250)));
    }
}

struct LockedRun {
    GuardedCommand::Outcome outcome;
    QString problem; // why the last renewal has failed; empty if it has not
};

LockedRun renewWhileRunning(Lease& lease, const GuardedCommand& command)
{
    // Qt's timers do not count a suspension, so the clock is read often.
    constexpr std::chrono::milliseconds tick{100};
    LockedRun run;
    QEventLoop idle;
    QSocketNotifier running(command.descriptor(), QSocketNotifier::Read);
    QObject::connect(&running, &QSocketNotifier::activated, &idle, [&] {
        running.setEnabled(false);
        run.outcome = command.finish();
        idle.quit();
    });
    while (running.isEnabled()) {
        QTimer::singleShot(tick, &idle, &QEventLoop::quit);
        idle.exec();
        if (!running.isEnabled() || !lease.isHeld() || bootTimeNow() < lease.renewalTime())
            continue;
        const ClientResult<void> renewed = lease.renew();
        command.setDeadlines(deadlinesUnder(lease));
        run.problem = renewed ? QString() : renewed.error().message;
    }
    return run;
}

void releaseLock(Lease& lease)
{
    if (!lease.isHeld())
        return;
    const ClientResult<void> released = lease.release();
    if (!released && lease.isHeld())
        note(u"ringctl: warning: The lock may stay until its lease ends. "_s + released.error().message);
}

ExitCode runUnderLock(const Invocation& in, Lease& lease)
{
    const auto command = GuardedCommand::start(
        in.arguments.mid(1), u"FENCING_TOKEN=%1"_s.arg(lease.fencingToken()), deadlinesUnder(lease));
    if (!command) {
        releaseLock(lease);
        return fail(command.error(), in.json);
    }
    const auto [outcome, problem] = renewWhileRunning(lease, **command);
    if (outcome.isStopped && !lease.wasTakenAway())
        return fail(
            ExitCode::Quorum, u"lock_lost"_s,
            u"The lease was not renewed in time, so the command was stopped. %1"_s.arg(problem).trimmed(),
            in.json);
    // A lease that has only run out is no failure here: the guard would have stopped the command before.
    releaseLock(lease);
    if (lease.wasTakenAway())
        return fail(ExitCode::Quorum, u"lock_lost"_s,
                    u"The lock was lost: its key has changed, or is no longer strict. "_s +
                        (outcome.isStopped
                             ? u"The command was stopped."_s
                             : u"The command has ended with exit code %1."_s.arg(outcome.exitCode)),
                    in.json);
    return static_cast<ExitCode>(outcome.exitCode);
}

ExitCode lockAndRun(const Invocation& in)
{
    const Result<Key> key = keyFrom(in);
    if (!key)
        return fail(key.error(), in.json);
    const auto ttl = parseTtl(in.value(u"ttl"_s));
    if (!ttl)
        return fail(ExitCode::Usage, u"usage"_s, u"--ttl: "_s + ttl.error().message, in.json);
    const std::optional<QDeadlineTimer> end = endOfLockWait(in);
    if (!end)
        return fail(ExitCode::Usage, u"usage"_s, u"--wait needs a time such as 0, 90s or 10m."_s, in.json);
    Lease lease(in.nodes, *key, *ttl);
    const ClientResult<void> taken =
        checkLockKey(in, *key).and_then([&] { return waitForLock(lease, *end); });
    return taken ? runUnderLock(in, lease) : fail(taken.error(), in.json);
}

} // namespace

Command lockCommand()
{
    return {
        .name = u"lock"_s,
        .arguments = u"KEY -- COMMAND..."_s,
        .argumentCount = 2,
        .summary = u"Run a command while holding a lock on a strict key."_s,
        .help =
            u"Waits for the lock, renews it, and passes its fencing number to the command in $FENCING_TOKEN. If renewals fail, the command and its children are stopped before the lease can end. The exit code is the command's; 4 if the lock was lost; 6 if the key is not strict, or still held after --wait."_s,
        .options = {{u"ttl"_s, u"The lease: how long a dead holder keeps the lock (default 30s)."_s,
                     u"TIME"_s, u"30s"_s},
                    {u"wait"_s, u"Give up after this time; 0 tries once. Default: no limit."_s, u"TIME"_s},
                    keyBase64Option()},
        .run = lockAndRun,
        .optionalCount = std::numeric_limits<int>::max() - 2};
}

} // namespace ringmaster::ctl
