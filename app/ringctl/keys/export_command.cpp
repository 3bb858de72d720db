// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/export_command.h"

#include "app/ringctl/keys/export_stream.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/jobs/export_job.h"

#include <QFileInfo>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString textOfExportFailure(const BulkFailure& failure)
{
    return u"%1: %2"_s.arg(shown(failure.key), failure.error.message);
}

// Returns an empty text if the export is whole.
QString whyExportStopped(const ExportJob& job)
{
    const BulkReport& report = job.report();
    if (report.isCancelled)
        return u"Interrupted."_s;
    if (report.problem)
        return report.problem->message;
    return report.failed > 0 && !job.options().keepsGoing ? textOfExportFailure(report.failures.first())
                                                          : QString();
}

ExitCode codeOfExport(const ExportJob& job)
{
    if (job.report().problem)
        return ExitCode::Failed;
    if (!job.gaps().isEmpty())
        return exitCodeFor(job.gaps().error());
    return job.report().failed > 0 ? exitCodeFor(job.report().failures.last().error) : ExitCode::Ok;
}

void reportExport(const ExportJob& job, const BulkRun& run, bool json)
{
    const BulkReport& report = job.report();
    const bool isDryRun = job.options().isDryRun;
    const QString problem = whyExportStopped(job);
    if (!job.gaps().isEmpty())
        note(u"ringctl: The export may be incomplete. "_s + job.gaps().words());
    const QString keys = counted(report.done, u"key"_s);
    const QString skipped = report.failed > 0 ? u", skipped %1"_s.arg(report.failed) : QString();
    if (json)
        printJson({{u"exported"_s, report.done},
                   {u"failed"_s, report.failed},
                   {u"has_gaps"_s, !job.gaps().isEmpty()},
                   {u"dry_run"_s, isDryRun},
                   {u"message"_s, problem},
                   {u"warnings"_s, QJsonArray::fromStringList(report.warnings)}});
    else if (problem.isEmpty() && isDryRun)
        note(u"would export %1%2. This was a dry run. Nothing was written."_s.arg(keys, skipped));
    else if (problem.isEmpty())
        note(u"exported %1 in %2 s%3"_s.arg(keys, run.secondsText(), skipped));
    printWarnings(report.warnings);
    if (problem.isEmpty())
        return;
    const QString state = isDryRun                  ? u"this was a dry run"_s
                          : job.target().isAtomic() ? u"the file is unchanged"_s
                                                    : u"the output is incomplete"_s;
    const bool isAboutKey = !report.problem && !report.isCancelled;
    note(u"ringctl: %1\n  The export stopped; %2.%3"_s.arg(
        problem, state, isAboutKey ? u" With --keep-going the export skips such keys."_s : QString()));
}

ExitCode runExport(const Invocation& in, ExportForm form, BulkOptions options)
{
    const QString path = in.arguments.at(0);
    const bool json = in.json && !namesStandardOutput(path);
    options.keepsGoing = in.isSet(u"keep-going"_s);
    const PrefixListing listing{.prefix = in.value(u"prefix"_s).toUtf8(),
                                .gaps = options.keepsGoing ? PrefixListing::Gaps::GoOnAfterWait
                                                           : PrefixListing::Gaps::Fail};
    auto job = std::make_unique<ExportJob>(nodesForManyKeys(in), keysFrom(listing),
                                           ExportPlan{.target = exportTargetAt(path), .form = form}, options);
    BulkRun run(*job, u"exporting"_s);
    if (options.keepsGoing)
        QObject::connect(job.get(), &BulkJob::failed, job.get(), [&run](const BulkFailure& failure) {
            run.note(u"ringctl: "_s + textOfExportFailure(failure));
        });
    job->target().isAtomic() ? run.run() : run.runWithoutCancel();
    const BulkReport report = job->report();
    if (report.problem && !job->hasOpened())
        return fail(Error{ErrorCode::Unavailable, report.problem->message}, in.json);
    const bool isOfListing =
        report.problem && (report.problem->status == 0 || !report.problem->body.isEmpty());
    if (isOfListing)
        return fail(*report.problem, json);
    reportExport(*job, run, json);
    const ExitCode code = codeOfExport(*job);
    job.reset(); // removes an unfinished file
    endIfCancelled(report);
    return code;
}

} // namespace

ExitCode exportFile(const Invocation& in)
{
    const std::optional<RecordFormat> format = recordFormatNamed(in.value(u"format"_s));
    if (in.isSet(u"format"_s) && !format)
        return fail(ExitCode::Usage, u"usage"_s, u"--format must be jsonl, csv, tsv, json or xlsx."_s,
                    in.json);
    const QString path = in.arguments.at(0);
    const Result<ExportForm> form = ExportForm::of(path, format);
    if (!form)
        return fail(ExitCode::Usage, u"usage"_s, form.error().message, in.json);
    const Result<BulkOptions> options = bulkOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    if (const Result<void> allowed = mayWriteTo(path, in); !allowed)
        return fail(allowed.error(), in.json);
    const ExitCode code = runExport(in, *form, *options);
    const QString endings = QFileInfo(path).completeSuffix().toLower();
    if (code == ExitCode::Ok && !format && !endings.isEmpty() && !endings.contains(nameOf(form->format)) &&
        !endings.contains(u"ndjson"))
        note(u"The format is jsonl, with one record on each line; --format json makes one array."_s);
    return code;
}

} // namespace ringmaster::ctl
