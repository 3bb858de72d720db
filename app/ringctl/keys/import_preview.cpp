// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/import_preview.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/base/json_document.h"
#include "nodecore/client/client_ttl.h"

#include <QFileInfo>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype previewedRecords = 10;

ImportLimits limitsOfCluster(const Invocation& in)
{
    NodeClient client(in.nodes);
    return *await<ImportLimits>([&](QObject* context, auto done) { askImportLimits(client, context, done); });
}

// What the dry run could not find out; empty if there is nothing.
QString uncheckedPart(const ImportLimits& limits, const ImportPreview& found)
{
    constexpr qsizetype usualLimit = 1024 * 1024;
    QStringList sentences;
    if (!limits.problem.isEmpty())
        sentences << u"Only the file is checked, not what the cluster takes."_s << limits.problem;
    if (!limits.maxValueBytes && found.largestValue > usualLimit)
        sentences << u"A value has %1 bytes, which nodes take only with a larger --max-value-bytes."_s.arg(
            found.largestValue);
    return sentences.join(u' ');
}

void printScanJson(const FileScan& scan, const QString& problem, const QString& unchecked)
{
    const ImportPreview& found = scan.preview();
    QJsonArray first;
    for (const Record& record : found.records.mid(0, previewedRecords))
        first.append(documentFrom(*formatRecord(RecordFormat::JsonLines, record)).object());
    QJsonObject json{{u"dry_run"_s, true},
                     {u"records"_s, found.count},
                     {u"failed"_s, found.badLines + found.refused},
                     {u"unchecked"_s, unchecked},
                     {u"first"_s, first},
                     {u"message"_s, problem}};
    addFindings(json, scan.findings(), found.repeats);
    printJson(json);
}

void printScanText(const FileScan& scan, const QString& problem, const QString& unchecked)
{
    const ImportPreview& found = scan.preview();
    if (scan.findings().format)
        print(u"Detected: %1."_s.arg(formOf(scan.findings())));
    for (const QString& sentence : notesOn(scan.findings(), found.repeats))
        print(shown(sentence.toUtf8()));
    QList<QStringList> rows;
    for (const Record& record : found.records.mid(0, previewedRecords)) {
        const QString remark = record.values.size() > 1 ? counted(record.values.size(), u"sibling"_s)
                               : record.ttls.isEmpty()  ? QString()
                                                        : u"expires in "_s + ttlText(record.ttlOf(0));
        rows.append({QString::number(record.line), preview(record.key, 40),
                     preview(record.values.first(), 60), remark});
    }
    if (!rows.isEmpty())
        print(u'\n' + table({u"LINE"_s, u"KEY"_s, u"VALUE"_s, {}}, rows, {0}) + u'\n');
    printWarnings(warningsOn(scan.findings()));
    if (!unchecked.isEmpty())
        printWarnings({unchecked});
    if (!problem.isEmpty())
        note(u"ringctl: "_s + problem);
    const QString bad =
        found.badLines > 0 ? u"; %1 cannot be read"_s.arg(counted(found.badLines, u"line"_s)) : QString();
    const QString refused =
        found.refused > 0 ? u", of which the cluster refuses %1"_s.arg(found.refused) : QString();
    print(u"%1%2%3. This was a dry run. Nothing was written."_s.arg(counted(found.count, u"record"_s),
                                                                    refused, bad));
}

} // namespace

void scanToEnd(FileScan& scan, const QString& path)
{
    Progress progress(u"checking"_s, QFileInfo(path).size());
    while (scan.step())
        progress.show(scan.preview().count, scan.bytesRead());
}

QString refusalText(const FileFindings& findings)
{
    const FileRefusal refusal = findings.refusal.value_or(FileRefusal());
    return refusal.option.isEmpty() ? refusal.cause : u"%1 Give %2."_s.arg(refusal.cause, refusal.option);
}

QStringList warningsOn(const FileFindings& findings)
{
    QStringList warnings;
    for (const FileDoubt& doubt : findings.refusal ? QList<FileDoubt>() : findings.doubts)
        warnings.append(u"%1 %2, give %3."_s.arg(doubt.reading, doubt.condition, doubt.option));
    return warnings;
}

void printWarnings(const QStringList& warnings)
{
    for (const QString& warning : warnings)
        note(u"ringctl: warning: "_s + warning);
}

void addFindings(QJsonObject& to, const FileFindings& findings, const RepeatedKeys& repeats)
{
    to[u"detected"] = formOf(findings);
    to[u"notes"] = QJsonArray::fromStringList(notesOn(findings, repeats) + warningsOn(findings));
    to[u"warnings"] = QJsonArray::fromStringList(warningsOn(findings));
    to[u"expired"] = findings.expired;
    to[u"repeated"] = repeats.count();
}

ExitCode previewImport(const Invocation& in, const ReadOptions& options)
{
    const ImportLimits limits = limitsOfCluster(in);
    FileScan scan(options, limits);
    scanToEnd(scan, options.fileName);
    const bool isRefused = scan.findings().refusal.has_value();
    const QString problem = isRefused ? refusalText(scan.findings()) : scan.preview().problem;
    const QString unchecked = uncheckedPart(limits, scan.preview());
    in.json ? printScanJson(scan, problem, unchecked) : printScanText(scan, problem, unchecked);
    return isRefused ? ExitCode::Usage : problem.isEmpty() ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace ringmaster::ctl
