// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/import_preview.h"

#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/base/json_document.h"
#include "nodecore/client/client_ttl.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype previewedRecords = 10;

// What a dry run has seen, besides its job's report.
struct DryImport {
    QList<Record> first;
    qsizetype largestValue = 0; // in bytes
    qint64 badLines = 0;
    std::optional<BulkFailure> earliestFailure;

    void addRecord(const Record& record)
    {
        if (first.size() < previewedRecords)
            first.append(record);
        for (const QByteArray& value : record.values)
            largestValue = std::max(largestValue, value.size());
    }
    void addFailure(const BulkFailure& failure)
    {
        badLines += failure.key.isEmpty() ? 1 : 0;
        if (!earliestFailure || failure.line < earliestFailure->line)
            earliestFailure = failure;
    }
};

QString problemOf(const ImportJob& job, const DryImport& seen)
{
    if (job.feed().findings().refusal)
        return refusalText(job.feed().findings());
    if (const std::optional<ClientError>& problem = job.report().problem)
        return problem->message;
    if (!seen.earliestFailure)
        return job.report().isCancelled ? u"Interrupted."_s : QString();
    const auto& [key, line, error] = *seen.earliestFailure;
    return u"Line %1: %2%3"_s.arg(QString::number(line),
                                  key.isEmpty() ? QString() : nameList({key}) + u": "_s, error.message);
}

// What the dry run could not find out; empty if there is nothing.
QString uncheckedPart(const WriteLimits& limits, const DryImport& seen)
{
    constexpr qsizetype usualLimit = 1024 * 1024;
    QStringList sentences;
    if (!limits.problem.isEmpty())
        sentences << u"Only the file is checked, not what the cluster takes."_s << limits.problem;
    if (!limits.maxValueBytes && seen.largestValue > usualLimit)
        sentences << u"A value has %1 bytes, which nodes take only with a larger --max-value-bytes."_s.arg(
            seen.largestValue);
    return sentences.join(u' ');
}

void printScanJson(const ImportJob& job, const DryImport& seen)
{
    QJsonArray first;
    for (Record record : seen.first) {
        for (QByteArray& value : record.values)
            value = value.left(ImportPreview::mostValueBytes);
        first.append(
            documentFrom(formatRecord(RecordFormat::JsonLines, record).value_or(QByteArray())).object());
    }
    QJsonObject json{{u"dry_run"_s, true},
                     {u"records"_s, job.feed().recordsRead()},
                     {u"skipped"_s, job.report().skipped},
                     {u"failed"_s, job.report().failed},
                     {u"unchecked"_s, uncheckedPart(job.limits(), seen)},
                     {u"first"_s, first},
                     {u"message"_s, problemOf(job, seen)}};
    addFindings(json, job.feed().findings(), job.feed().repeats());
    printJson(json);
}

void printScanText(const ImportJob& job, const DryImport& seen)
{
    const FileFindings& findings = job.feed().findings();
    if (findings.format)
        print(u"Detected: %1."_s.arg(formOf(findings)));
    for (const QString& sentence : notesOn(findings, job.feed().repeats()))
        print(shown(sentence.toUtf8()));
    QList<QStringList> rows;
    for (const Record& record : seen.first) {
        const QString remark = record.values.size() > 1 ? counted(record.values.size(), u"sibling"_s)
                               : record.ttls.isEmpty()  ? QString()
                                                        : u"expires in "_s + ttlText(record.ttlOf(0));
        rows.append({QString::number(record.line), preview(record.key, 40),
                     preview(record.values.first(), 60), remark});
    }
    if (!rows.isEmpty())
        print(u'\n' + table({u"LINE"_s, u"KEY"_s, u"VALUE"_s, {}}, rows, {0}) + u'\n');
    printWarnings(warningsOn(findings));
    if (const QString unchecked = uncheckedPart(job.limits(), seen); !unchecked.isEmpty())
        printWarnings({unchecked});
    if (const QString problem = problemOf(job, seen); !problem.isEmpty())
        note(u"ringctl: "_s + problem);
    QString line = counted(job.feed().recordsRead(), u"record"_s);
    if (const qint64 refused = job.report().failed - seen.badLines; refused > 0)
        line += u", of which the cluster refuses %1"_s.arg(refused);
    if (job.report().skipped > 0)
        line += u"; %1 would be skipped"_s.arg(job.report().skipped);
    if (seen.badLines > 0)
        line += u"; %1 cannot be read"_s.arg(counted(seen.badLines, u"line"_s));
    print(line + u". This was a dry run. Nothing was written."_s);
}

} // namespace

QString refusalText(const FileFindings& findings)
{
    const FileRefusal refusal = findings.refusal.value_or(FileRefusal());
    return refusal.option.isEmpty() ? refusal.cause : u"%1 Give %2."_s.arg(refusal.cause, refusal.option);
}

QStringList warningsOn(const FileFindings& findings)
{
    return findings.refusal ? QStringList() : findings.warnings();
}

void addFindings(QJsonObject& to, const FileFindings& findings, const RepeatedKeys& repeats)
{
    to[u"detected"] = formOf(findings);
    to[u"notes"] = QJsonArray::fromStringList(notesOn(findings, repeats) + warningsOn(findings));
    to[u"warnings"] = QJsonArray::fromStringList(warningsOn(findings));
    to[u"expired"] = findings.expired;
    to[u"repeated"] = repeats.count();
}

ExitCode previewImport(const Invocation& in, const FileImport& file, BulkOptions options)
{
    ImportJob job(in.nodes, file, options);
    DryImport seen;
    QObject::connect(&job.feed(), &ImportFeed::recordBegun, &job,
                     [&seen](const Record& record) { seen.addRecord(record); });
    QObject::connect(&job, &BulkJob::failed, &job,
                     [&seen](const BulkFailure& failure) { seen.addFailure(failure); });
    BulkRun(job, u"checking"_s).run();
    in.json ? printScanJson(job, seen) : printScanText(job, seen);
    if (job.feed().findings().refusal)
        return ExitCode::Usage;
    endIfCancelled(job.report());
    return job.report().isComplete() && !job.feed().findings().isIncomplete ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace ringmaster::ctl
