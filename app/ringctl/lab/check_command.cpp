// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/interrupt.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/keys/export_stream.h"
#include "app/ringctl/lab/followed_cluster.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/lab/check/live_checker.h"

#include <QEventLoop>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;
using check::LiveChecker;
using check::Promise;

namespace {

struct PromiseWords {
    QString id; // in JSON
    QString sentence;
    QString unit; // of its count
};

PromiseWords wordsOf(Promise promise)
{
    switch (promise) {
    case Promise::NoWriteLost:
        return {u"no_write_lost"_s, u"No acknowledged write is lost"_s, u"write"_s};
    case Promise::ContextsAdvance:
        return {u"contexts_advance"_s, u"Contexts do not go backwards"_s, u"answer"_s};
    case Promise::DeletedStaysDeleted:
        return {u"deleted_stays_deleted"_s, u"Deleted or replaced values stay gone"_s, u"read"_s};
    case Promise::LocksExclude:
        return {u"locks_exclude"_s,
                u"A strict lock is linearizable: it has one holder, and its versions rise"_s,
                u"acquisition"_s};
    case Promise::CountersAreExact:
        return {u"counters_are_exact"_s, u"A strict counter is linearizable: it counts each increment once"_s,
                u"increment"_s};
    case Promise::StrictReadsAreFresh:
        break;
    }
    return {u"strict_reads_are_fresh"_s, u"Strict quorums read every acknowledged write"_s, u"read"_s};
}

QJsonObject witnessJson(const check::Witness& witness)
{
    QJsonArray steps;
    for (const check::Step& step : witness.steps) {
        steps.append(QJsonObject{{u"client"_s, step.client + 1},
                                 {u"node"_s, step.node},
                                 {u"began_ms"_s, step.beganMs},
                                 {u"ended_ms"_s, step.endedMs},
                                 {u"text"_s, check::describe(step)}});
    }
    return {{u"promise"_s, wordsOf(witness.promise).id},
            {u"key"_s, QString::fromLatin1(witness.key)},
            {u"objection"_s, witness.objection},
            {u"steps"_s, steps}};
}

QJsonObject checkJson(const LiveChecker& checker)
{
    const check::Counts& counts = checker.counts();
    QJsonObject checked;
    for (const Promise promise : check::allPromises) {
        if (kindOf(promise) == check::KeyKind::Ordinary || checker.kind() == check::KeyKind::Strict)
            checked.insert(wordsOf(promise).id, counts.of(promise));
    }
    const QString verdict = checker.witness()       ? u"violated"_s
                            : counts.isConclusive() ? u"kept"_s
                                                    : u"inconclusive"_s;
    return {{u"verdict"_s, verdict},
            {u"seconds"_s, std::chrono::duration<double>(checker.duration()).count()},
            {u"operations"_s, counts.operations},
            {u"failed"_s, counts.failed},
            {u"checked"_s, checked},
            {u"verified_keys"_s, counts.verifiedKeys},
            {u"unverified_keys"_s, counts.unverifiedKeys},
            {u"violation"_s, checker.witness() ? QJsonValue(witnessJson(*checker.witness())) : QJsonValue()},
            {u"key_prefix"_s, QString::fromLatin1(checker.prefix())},
            {u"keys_may_be_left"_s, checker.mayHaveLeftKeys()}};
}

void printWitness(const check::Witness& witness)
{
    print(u"VIOLATED: %1."_s.arg(wordsOf(witness.promise).sentence));
    print(u"%1 of the %2 on %3 show it:\n"_s.arg(QString::number(witness.steps.size()),
                                                 counted(witness.outOf, u"operation"_s), shown(witness.key)));
    QList<QStringList> rows;
    for (const check::Step& step : witness.steps) {
        rows.append({QString::number(rows.size() + 1), QString::number(step.beganMs, 'f', 1),
                     QString::number(step.endedMs, 'f', 1), shown(check::describe(step).toUtf8())});
    }
    print(table({u"STEP"_s, u"FROM ms"_s, u"TO ms"_s, u"OPERATION"_s}, rows, {0, 1, 2}));
    print(u'\n' + shown(witness.objection.toUtf8()));
}

void printCounts(const LiveChecker& checker)
{
    const check::Counts& counts = checker.counts();
    print(u"%1: %2 in %3 s, %4 failed.\n"_s.arg(
        counts.isConclusive() ? u"No violation"_s : u"Too few requests succeeded for a verdict"_s,
        counted(counts.operations, u"operation"_s),
        QString::number(std::chrono::duration<double>(checker.duration()).count(), 'f', 1),
        QString::number(counts.failed)));
    QList<QStringList> rows;
    for (const Promise promise : check::allPromises) {
        if (kindOf(promise) == checker.kind())
            rows.append({wordsOf(promise).sentence, counted(counts.of(promise), wordsOf(promise).unit)});
    }
    print(table({u"PROMISE"_s, u"CHECKED"_s}, rows));
    if (counts.unverifiedKeys > 0)
        print(u"\n%1 of %2 got no final verdict: a replica was away, or the members have changed."_s.arg(
            QString::number(counts.unverifiedKeys),
            counted(counts.verifiedKeys + counts.unverifiedKeys, u"key"_s)));
}

void runUntilFinished(LiveChecker& checker, double seconds)
{
    const auto totalMs = static_cast<int>(seconds * 1000);
    cli::Interrupt interrupt; // ends the check early; the keys are still verified and removed
    Progress progress(u"checking"_s, totalMs);
    QEventLoop loop;
    QTimer redrawing;
    QObject::connect(&checker, &LiveChecker::finished, &loop, &QEventLoop::quit);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &checker, &LiveChecker::stop);
    QObject::connect(&redrawing, &QTimer::timeout, &loop, [&] {
        progress.show(checker.counts().verifiedKeys, checker.duration().count(),
                      counted(checker.counts().operations, u"operation"_s));
    });
    redrawing.start(std::chrono::milliseconds(250));
    QTimer::singleShot(totalMs, Qt::PreciseTimer, &checker, &LiveChecker::stop);
    loop.exec();
}

ExitCode runCheck(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Writer))
        return *refused;
    const auto seconds = in.realValue(u"seconds"_s, 0.1, 7 * 86400);
    const auto rate = in.realValue(u"rate"_s, 1, 1e6);
    if (!seconds || !rate)
        return fail(seconds ? rate.error() : seconds.error(), in.json);
    const auto survey = followedCluster(in);
    if (!survey)
        return fail(survey.error(), in.json);
    const bool wantsStrict = in.isSet(u"strict"_s);
    LiveChecker checker((*survey)->snapshot(), *rate,
                        wantsStrict ? check::KeyKind::Strict : check::KeyKind::Ordinary);
    if (wantsStrict && checker.kind() != check::KeyKind::Strict)
        return fail(
            ExitCode::Conflict, u"conflict"_s,
            u"The cluster has no strict keys. Give the check some with \"ringctl strict add check/\"."_s,
            in.json);
    QFile history(in.value(u"history"_s));
    const auto historyFailed = [&] {
        return fail(ExitCode::Failed, u"failed"_s,
                    u"%1 cannot be written: %2"_s.arg(history.fileName(), history.errorString()), in.json);
    };
    bool isHistoryWhole = true;
    if (in.isSet(u"history"_s)) {
        if (!wantsStrict)
            return fail(ExitCode::Usage, u"usage"_s, u"--history needs --strict."_s, in.json);
        if (const Result<void> allowed = mayWriteTo(history.fileName(), in); !allowed)
            return fail(allowed.error(), in.json);
        if (!history.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
            return historyFailed();
        checker.strictWorkload()->writeHistoryTo([&](const QJsonObject& line) {
            isHistoryWhole = isHistoryWhole &&
                             history.write(QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n') > 0;
        });
    }
    QObject::connect(survey->get(), &LiveSurvey::changed, &checker, &LiveChecker::follow);
    runUntilFinished(checker, *seconds);
    if (in.json)
        printJson(checkJson(checker));
    else if (checker.witness())
        printWitness(*checker.witness());
    else
        printCounts(checker);
    if (checker.mayHaveLeftKeys() && !in.json)
        noteLeftKeys(checker.prefix());
    if (checker.witness())
        return ExitCode::Failed;
    if (history.isOpen() && !(isHistoryWhole && history.flush()))
        return historyFailed();
    return checker.counts().isConclusive() ? ExitCode::Ok : ExitCode::Quorum;
}

} // namespace

QList<Command> checkCommands()
{
    return {
        {u"check"_s,
         {},
         0,
         u"Check under load that the cluster keeps its promises."_s,
         u"Four clients read, write, merge and delete keys of their own through all nodes, and every "
         "answer is judged. Nodes may be killed and links cut meanwhile. At the first violation the "
         "check prints the shortest sequence of operations that shows it, and ends with exit code 1. "
         "Exit code 4: too few requests succeeded for a verdict. The keys begin with ringmaster-check- "
         "and are removed, also after Ctrl-C."_s,
         {{u"seconds"_s, u"Duration in seconds (default 10)."_s, u"S"_s, u"10"_s},
          {u"strict"_s,
           u"Check strict keys instead: the clients contend for locks and counters below the first strict prefix, whose histories must be linearizable."_s},
          {u"history"_s, u"With --strict: write each call and each return to this file, as JSON lines."_s,
           u"FILE"_s},
          overwriteOption(),
          {u"rate"_s, u"Operations per second, at most (default %1)."_s.arg(LiveChecker::defaultRate), u"R"_s,
           QString::number(LiveChecker::defaultRate)}},
         runCheck}};
}

} // namespace ringmaster::ctl
