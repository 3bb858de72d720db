// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/undo_receipt.h"

#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/bulk/jobs/undo_job.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<qint64> openReceipt(QFile& file)
{
    if (!file.open(QIODevice::ReadOnly) || file.isSequential())
        return failure(ErrorCode::Malformed, u"%1 cannot be read as a file."_s.arg(file.fileName()));
    return countReceipt(file).transform_error([&file](const Error& error) {
        return Error{error.code, u"%1, %2. Nothing was written."_s.arg(file.fileName(), error.message)};
    });
}

void printUndoneJson(qint64 count, const BulkReport& report, bool isDryRun)
{
    QJsonArray left;
    for (const BulkFailure& failure : report.failures) {
        QJsonObject object{{u"error"_s, failure.error.message}};
        setBytesField(object, u"key"_s, failure.key);
        left.append(object);
    }
    QJsonObject json{{u"counted"_s, count},
                     {u"back"_s, isDryRun ? 0 : report.done},
                     {u"not_back"_s, report.failed},
                     {u"left"_s, left}};
    if (isDryRun)
        json.insert(u"would_be_back"_s, report.done);
    printJson(json);
}

void printUndoneText(qint64 count, const UndoJob& job)
{
    const BulkReport& report = job.report();
    const QString keys = u"%1 of %2"_s.arg(report.done).arg(counted(count, u"key"_s));
    print(job.options().isDryRun
              ? u"would bring back %1. This was a dry run. Nothing was written."_s.arg(keys)
              : u"brought back "_s + keys);
    for (const BulkFailure& failure : report.failures)
        note(u"%1: %2"_s.arg(shown(failure.key), failure.error.message));
    if (report.failed > report.failures.size())
        note(u"... and %1 more"_s.arg(report.failed - report.failures.size()));
    if (report.problem)
        note(report.problem->message);
    if (job.mayBeRepeated() && !job.options().isDryRun)
        note(u"Run the command again to bring back the remaining keys."_s);
}

// Scripts rely on a dry run that ends with 0 for every valid receipt.
ExitCode codeOfUndo(const UndoJob& job)
{
    if (job.options().isDryRun && !job.report().isCancelled)
        return ExitCode::Ok;
    if (job.mayBeRepeated() || job.mayHaveDoubled())
        return ExitCode::Failed;
    return job.report().failed > 0 ? ExitCode::Conflict : ExitCode::Ok;
}

} // namespace

ExitCode undoReceipt(const Invocation& in)
{
    for (const QString& option : {u"to"_s, u"content-type"_s, u"quorum"_s, u"timeout"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s, u"--%1 cannot be combined with --receipt."_s.arg(option),
                        in.json);
    }
    const Result<BulkOptions> options = bulkOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    auto file = std::make_unique<QFile>(in.value(u"receipt"_s));
    const Result<qint64> count = openReceipt(*file);
    if (!count)
        return fail(count.error(), in.json);
    if (!in.json)
        print(u"The receipt names %1."_s.arg(counted(*count, u"deleted key"_s)));
    if (*count == 0) {
        if (in.json)
            printUndoneJson(0, {}, options->isDryRun);
        return ExitCode::Ok;
    }
    NodeClient client(in.nodes);
    const auto cluster = snapshotWithRingOf(client);
    if (!cluster && options->isDryRun) {
        printWarnings(
            {u"Only the receipt is checked, not what would come back. "_s + cluster.error().message});
        if (in.json)
            printUndoneJson(*count, {}, false);
        return ExitCode::Ok;
    }
    if (!cluster)
        return fail(cluster.error(), in.json);
    if (const auto declined = options->isDryRun ? std::nullopt : confirm(in))
        return *declined;
    UndoJob job(*cluster, nodesForManyKeys(in), std::move(file), *options);
    BulkRun(job, options->isDryRun ? u"checking"_s : u"undoing"_s).run();
    for (const QString& warning : job.report().warnings)
        note(warning);
    in.json ? printUndoneJson(*count, job.report(), options->isDryRun) : printUndoneText(*count, job);
    return codeOfUndo(job);
}

} // namespace ringmaster::ctl
