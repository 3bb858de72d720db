// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/import_command.h"

#include "app/ringctl/keys/import_options.h"
#include "app/ringctl/keys/import_preview.h"
#include "app/ringctl/keys/redis_import.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"

#include <QFileInfo>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString textOfLineFailure(const BulkFailure& failure)
{
    const QString key = failure.key.isEmpty() ? QString() : shown(failure.key) + u": "_s;
    return u"line %1: %2%3"_s.arg(QString::number(failure.line), key, failure.error.message);
}

FileFindings scanWholeFile(const ReadOptions& reading)
{
    FileScan scan(reading);
    Progress progress(u"checking"_s, QFileInfo(reading.fileName).size());
    while (scan.step())
        progress.show(scan.preview().count, scan.bytesRead());
    return scan.findings();
}

// One real import of a file.
class ImportRun {
public:
    ImportRun(const Invocation& in, const FileImport& file, BulkOptions options)
        : m_in(in)
        , m_job(nodesForManyKeys(in), file, options)
        , m_run(m_job, u"importing"_s)
    {
        QObject::connect(&m_job, &BulkJob::failed, &m_job,
                         [this](const BulkFailure& failure) { take(failure); });
        QObject::connect(&m_job, &BulkJob::progressed, &m_job, [this] {
            m_run.setVerb(m_job.feed().isChecking() ? u"checking"_s : u"importing"_s);
        });
    }

    ExitCode run()
    {
        m_run.run();
        const BulkReport& report = m_job.report();
        if (report.problem && !m_job.hasOpened())
            return fail(ExitCode::Failed, u"failed"_s, report.problem->message, m_in.json);
        printWarnings(report.warnings);
        m_in.json ? printAsJson() : printAsText();
        if (m_job.feed().findings().refusal)
            return ExitCode::Usage;
        endIfCancelled(report);
        const bool isUnfinished =
            m_job.feed().findings().isIncomplete || m_job.feed().importer().uncertain() > 0;
        if (report.problem || (report.failed == 0 && isUnfinished))
            return ExitCode::Failed;
        return report.failed > 0 ? m_codeOfFailures : ExitCode::Ok;
    }

private:
    void take(const BulkFailure& failure)
    {
        if (!failure.key.isEmpty())
            m_codeOfFailures = exitCodeFor(failure.error);
        m_mayExist += failure.error.mayExist ? 1 : 0;
        if (m_job.options().keepsGoing)
            m_run.note(u"ringctl: "_s + textOfLineFailure(failure));
    }

    // Returns an empty text if the import has reached the end of the file.
    QString whyStopped() const
    {
        const BulkReport& report = m_job.report();
        if (m_job.feed().findings().refusal)
            return refusalText(m_job.feed().findings());
        if (report.isCancelled)
            return u"Interrupted."_s;
        if (report.problem)
            return report.problem->message;
        return report.failed > 0 && !m_job.options().keepsGoing ? textOfLineFailure(report.failures.first())
                                                                : QString();
    }

    QString advice() const
    {
        const BulkReport& report = m_job.report();
        if (report.problem || report.isCancelled)
            return {};
        if (report.failed > 1 && m_job.feed().hasSorted())
            return u" Mend the cause, and import the whole file again. The next failure: "_s +
                   textOfLineFailure(report.failures.at(1));
        return u" With --keep-going the import skips bad lines."_s;
    }

    // Records are written in parallel, so the first failure need not be the earliest line.
    QString stateOfEarlierRecords() const
    {
        const Importer& importer = m_job.feed().importer();
        if (importer.written() + importer.failed() == 0)
            return u"nothing was written"_s;
        if (m_job.report().isCancelled)
            return u"some records are written"_s;
        if (m_job.hasGaps())
            return u"other lines failed too, perhaps earlier ones: do not resume at this line"_s;
        if (m_job.feed().hasSorted() && importer.failed() > 0)
            return u"earlier records are written, and so are some later ones"_s;
        return u"earlier records are written"_s;
    }

    void printAsJson() const
    {
        const BulkReport& report = m_job.report();
        QJsonObject json{{u"imported"_s, report.done},     {u"skipped"_s, report.skipped},
                         {u"failed"_s, report.failed},     {u"may_exist"_s, m_mayExist},
                         {u"has_gaps"_s, m_job.hasGaps()}, {u"seconds"_s, m_run.seconds()},
                         {u"message"_s, whyStopped()}};
        addFindings(json, m_job.feed().findings(), m_job.feed().repeats());
        printJson(json);
    }

    void printAsText() const
    {
        const BulkReport& report = m_job.report();
        const FileFindings& findings = m_job.feed().findings();
        for (const QString& sentence :
             findings.refusal ? QStringList() : notesOn(findings, m_job.feed().repeats()))
            note(u"ringctl: "_s + sentence);
        printWarnings(warningsOn(findings));
        if (const QString problem = whyStopped(); !problem.isEmpty())
            note(u"ringctl: %1\n  The import stopped; %2.%3"_s.arg(problem, stateOfEarlierRecords(),
                                                                   advice()));
        if (const qint64 uncertain = m_job.feed().importer().uncertain(); uncertain > 0)
            note(
                u"ringctl: A node failed during the import, so %1 with siblings may have one of them twice, which would also outlast a delete. Import the file again when all nodes are up."_s
                    .arg(counted(uncertain, u"key"_s)));
        QString line = u"imported %1 in %2 s"_s.arg(counted(report.done, u"key"_s), m_run.secondsText());
        if (report.skipped > 0)
            line += u", skipped %1 existing"_s.arg(report.skipped);
        if (report.failed > 0)
            line += u", %1 failed"_s.arg(counted(report.failed, u"line"_s));
        if (m_mayExist > 0)
            line += u", of which %1 may have been written"_s.arg(m_mayExist);
        print(line);
    }

    const Invocation& m_in;
    ImportJob m_job;
    BulkRun m_run;
    qint64 m_mayExist = 0; // of the failed lines
    ExitCode m_codeOfFailures = ExitCode::Failed;
};

std::optional<OnConflict> onConflictNamed(const QString& name)
{
    if (name == "replace"_L1)
        return OnConflict::Replace;
    if (name == "sibling"_L1)
        return OnConflict::Sibling;
    return name == "skip"_L1 ? std::optional(OnConflict::Skip) : std::nullopt;
}

} // namespace

ExitCode importFile(const Invocation& in)
{
    const auto onConflict = onConflictNamed(in.value(u"on-conflict"_s));
    if (!onConflict)
        return fail(ExitCode::Usage, u"usage"_s, u"--on-conflict must be replace, sibling or skip."_s,
                    in.json);
    Result<BulkOptions> options = bulkOptionsOf(in);
    if (!options)
        return fail(options.error(), in.json);
    options->keepsGoing = in.isSet(u"keep-going"_s);
    const bool isOfRedis = RedisAddress::isMeantBy(in.arguments.at(0));
    for (const QCommandLineOption& option : isOfRedis ? readingOptions() : redisImportOptions()) {
        if (const QString name = option.names().last(); in.isSet(name))
            return fail(ExitCode::Usage, u"usage"_s,
                        u"--%1 is only for an import from %2."_s.arg(name, isOfRedis ? u"a file"_s
                                                                                     : u"redis://HOST"_s),
                        in.json);
    }
    if (isOfRedis)
        return importFromRedis(in, *onConflict, *options);
    const Result<ReadOptions> reading = readOptionsOf(in);
    if (!reading)
        return fail(ExitCode::Usage, u"usage"_s, reading.error().message, in.json);
    const FileImport file{.reading = *reading,
                          .onConflict = *onConflict,
                          .acceptsOrdinary = in.isSet(u"ordinary"_s),
                          .scan = std::bind_front(scanWholeFile, *reading)};
    return options->isDryRun ? previewImport(in, file, *options) : ImportRun(in, file, *options).run();
}

} // namespace ringmaster::ctl
