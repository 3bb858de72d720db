// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/delete_prefix.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/bulk/jobs/delete_job.h"
#include "nodecore/admin/bulk/jobs/list_job.h"
#include "nodecore/client/client_json.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxListed = 10;

struct Outcome {
    qint64 counted = 0;
    qint64 deleted = 0;
    QList<BulkFailure> left;                 // keys that could not be deleted
    std::optional<ClientError> listingError; // set if the keys could not be listed to the end
    ListingGaps gaps;                        // of the latest listing
    QString receiptProblem;                  // why the receipt has stopped the delete
    bool isInterrupted = false;
    bool isDryRun = false;
};

ClientResult<Outcome> countKeys(const Invocation& in, const QByteArray& prefix, BulkOptions options)
{
    ListJob job(in.nodes, {.prefix = prefix, .gaps = PrefixListing::Gaps::GoOnAfterWait},
                ListJob::Keeps::Count, options);
    BulkRun(job, u"counting"_s).run();
    if (const std::optional<ClientError>& problem = job.report().problem)
        return std::unexpected(*problem);
    endIfCancelled(job.report());
    Outcome outcome;
    outcome.counted = job.report().done;
    outcome.gaps = job.gaps();
    outcome.isDryRun = options.isDryRun;
    return outcome;
}

// An undo refuses a file with any other line.
bool holdsOtherLines(const QString& path)
{
    constexpr qint64 longestLine = qint64{1} << 20;
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) && !file.atEnd() &&
           !removedKeyFrom(file.readLine(longestLine));
}

// A receipt holds no values, so an undo needs a history on some replica of each key.
Result<void> checkIsUndoable(const Invocation& in)
{
    if (const QString path = in.value(u"receipt"_s); path == u"-" || path == u"/dev/null")
        return failure(ErrorCode::Malformed, u"--receipt needs the name of a file. Nothing was deleted."_s);
    const ClientResult<ClusterSnapshot> cluster = snapshotOf(in);
    const ClientResult<Members> members = membersToAsk(in);
    if (!cluster || !members)
        return failure(ErrorCode::Unavailable, (cluster ? members.error() : cluster.error()).message);
    const auto ask = [key = *Key::fromBytes("k")](NodeClient& client, QObject* context, auto done) {
        client.history(key, context, done);
    };
    QStringList lacking;
    for (const auto& each : askMembers<ClientKeyHistory>(*members, ask)) {
        if (!each.answer || each.answer->keeps == 0)
            lacking.append(each.member);
    }
    if (lacking.size() < std::min<qsizetype>(cluster->replicas, members->size()))
        return {};
    return failure(
        ErrorCode::Conflict,
        u"The receipt could not be undone, because no history is known to be kept on %1. That needs --history, and 32 MiB of free space. Nothing was deleted."_s
            .arg(lacking.join(u", "_s)));
}

// Lists the keys again, so they need not fit into memory. Deleting keys does not invalidate the listing's
// cursor.
void deleteAll(const Invocation& in, const QByteArray& prefix, BulkOptions options, QFile& receipt,
               Outcome& outcome)
{
    // The count has waited for the missing replicas already.
    const auto gaps = outcome.gaps.isEmpty() ? PrefixListing::Gaps::GoOnAfterWait : PrefixListing::Gaps::GoOn;
    DeleteJob job(in.nodes, keysFrom(PrefixListing{.prefix = prefix, .gaps = gaps}), options);
    QObject::connect(&job, &BulkJob::failed, &job,
                     [&outcome](const BulkFailure& failure) { outcome.left.append(failure); });
    QObject::connect(&job, &DeleteJob::receiptGrew, &job, [&](const QByteArray& line) {
        const qint64 written = receipt.isOpen() ? receipt.write(line) : line.size();
        if (written == line.size())
            return;
        outcome.receiptProblem = written < 0 ? receipt.errorString() : u"there is no room"_s;
        receipt.resize(receipt.size() - std::max<qint64>(written, 0)); // a torn line would spoil the file
        job.cancel();
    });
    BulkRun(job, options.isDryRun ? u"checking"_s : u"deleting"_s).run();
    outcome.listingError = job.report().problem;
    outcome.gaps = job.gaps();
    outcome.deleted = job.report().done;
    outcome.isInterrupted = job.report().isCancelled;
}

ExitCode codeOf(const Outcome& outcome)
{
    if (outcome.listingError)
        return exitCodeFor(*outcome.listingError);
    if (!outcome.left.isEmpty())
        return exitCodeFor(outcome.left.first().error);
    if (!outcome.gaps.isEmpty())
        return exitCodeFor(outcome.gaps.error());
    return outcome.isInterrupted ? ExitCode::Failed : ExitCode::Ok;
}

void printOutcome(const Outcome& outcome)
{
    const QString keys = u"%1 of %2"_s.arg(outcome.deleted).arg(counted(outcome.counted, u"key"_s));
    print(outcome.isDryRun ? u"would delete %1. This was a dry run. Nothing was deleted."_s.arg(keys)
                           : u"deleted "_s + keys);
    for (const BulkFailure& one : outcome.left.first(qMin(maxListed, outcome.left.size())))
        note(u"%1 could not be deleted: %2"_s.arg(shown(one.key), one.error.message));
    if (outcome.left.size() > maxListed)
        note(u"... and %1 more"_s.arg(outcome.left.size() - maxListed));
    if (outcome.listingError)
        note(u"The remaining keys could not be listed: %1"_s.arg(outcome.listingError->message));
    if (!outcome.gaps.isEmpty())
        note(u"Some keys may be left. "_s + outcome.gaps.words());
    if (!outcome.receiptProblem.isEmpty())
        note(
            u"The delete has stopped, because the receipt cannot grow: %1. It names all keys that were deleted."_s
                .arg(outcome.receiptProblem));
    if (codeOf(outcome) != ExitCode::Ok && !outcome.isDryRun)
        note(u"Run the command again to delete the remaining keys."_s);
}

ExitCode report(const Invocation& in, const QByteArray& prefix, const Outcome& outcome)
{
    if (!in.json) {
        printOutcome(outcome);
        return codeOf(outcome);
    }
    QJsonArray left;
    for (const BulkFailure& one : outcome.left) {
        QJsonObject object{{u"error"_s, one.error.message}};
        setBytesField(object, u"key"_s, one.key);
        left.append(object);
    }
    QJsonObject object{{u"counted"_s, outcome.counted},
                       {u"deleted"_s, outcome.deleted},
                       {u"interrupted"_s, outcome.isInterrupted},
                       {u"dry_run"_s, outcome.isDryRun},
                       {u"left"_s, left}};
    setBytesField(object, u"prefix"_s, prefix);
    if (outcome.listingError)
        object.insert(u"error"_s, outcome.listingError->message);
    else if (!outcome.gaps.isEmpty())
        object.insert(u"error"_s, outcome.gaps.words());
    if (!outcome.receiptProblem.isEmpty())
        object.insert(u"receipt_error"_s, outcome.receiptProblem);
    printJson(object);
    return codeOf(outcome);
}

} // namespace

ExitCode deletePrefix(const Invocation& in)
{
    for (const QString& option : {u"context"_s, u"quorum"_s, u"timeout"_s, u"trace"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s,
                        u"--%1 cannot be combined with --prefix. Nothing was deleted."_s.arg(option),
                        in.json);
    }
    const auto prefix = keyBytesFrom(in, in.value(u"prefix"_s));
    if (!prefix)
        return fail(prefix.error(), in.json);
    // An unset "$PREFIX" must not delete everything.
    if (prefix->isEmpty())
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--prefix is empty, which would match every key of the cluster. Nothing was deleted."_s,
                    in.json);
    if (holdsOtherLines(in.value(u"receipt"_s)))
        return fail(ExitCode::Usage, u"usage"_s,
                    u"%1 exists, and is no receipt. Nothing was deleted."_s.arg(in.value(u"receipt"_s)),
                    in.json);
    const Result<BulkOptions> options = bulkOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    const auto count = countKeys(in, *prefix, *options);
    if (!count)
        return fail(count.error(), in.json);
    Outcome outcome = *count;
    if (outcome.counted == 0 && !outcome.gaps.isEmpty())
        return fail(outcome.gaps.error(), in.json);
    if (!in.json)
        print(u"%1%2 with the prefix %3"_s.arg(outcome.gaps.isEmpty() ? QString() : u"at least "_s,
                                               counted(outcome.counted, u"key"_s), shown(*prefix)));
    if (outcome.counted == 0)
        return in.json ? report(in, *prefix, outcome) : ExitCode::Ok;
    if (const Result<void> undoable = in.isSet(u"receipt"_s) ? checkIsUndoable(in) : Result<void>();
        !undoable)
        return fail(undoable.error(), in.json);
    if (const auto declined = options->isDryRun ? std::nullopt : confirm(in))
        return *declined;
    QFile receipt(in.value(u"receipt"_s));
    if (in.isSet(u"receipt"_s) && !options->isDryRun &&
        !receipt.open(QIODevice::Append | QIODevice::Unbuffered, QFile::ReadOwner | QFile::WriteOwner))
        return fail(ExitCode::Failed, u"failed"_s,
                    u"The receipt cannot be written: %1. Nothing was deleted."_s.arg(receipt.errorString()),
                    in.json);
    deleteAll(in, *prefix, *options, receipt, outcome);
    return report(in, *prefix, outcome);
}

} // namespace ringmaster::ctl
