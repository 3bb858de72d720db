// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/import_command.h"

#include "app/ringctl/keys/byte_source.h"
#include "app/ringctl/keys/import_options.h"
#include "app/ringctl/keys/import_preview.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/bulk/import_feed.h"

#include <QEventLoop>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// One run of the command: passes bytes from the source to the feed while the feed wants them.
class ImportRun : public QObject {
    Q_OBJECT
public:
    ImportRun(const Invocation& in, const ReadOptions& reading, const ImportOptions& options);
    ExitCode run();

private:
    void connectFeed(const ImportOptions& options);
    void badLine(qint64 line, const QString& problem);
    ExitCode report(const FileFindings& findings);

    const Invocation& m_in;
    const ReadOptions m_reading;
    ByteSource m_source;
    ImportFeed m_feed;
    Progress m_checking{u"checking"_s, 0};
    Progress m_progress{u"importing"_s, 0};
    qint64 m_badLines = 0;
    qint64 m_mayExist = 0; // of these
    QString m_problem;     // why the import stopped
    QString m_advice;
    bool m_hasGaps = false; // records before that problem may be missing
    ExitCode m_problemCode = ExitCode::Failed;
    QEventLoop m_loop;
};

ImportRun::ImportRun(const Invocation& in, const ReadOptions& reading, const ImportOptions& options)
    : m_in(in)
    , m_reading(reading)
    , m_source(in.arguments.at(0))
    , m_feed(nodesForManyKeys(in), options, reading)
{
    connect(&m_source, &ByteSource::bytes, &m_feed, &ImportFeed::take);
    connect(&m_source, &ByteSource::ended, this, [this] {
        if (m_source.problem().isEmpty())
            m_feed.end();
        else
            m_feed.breakOff();
    });
    connectFeed(options);
}

void ImportRun::connectFeed(const ImportOptions& options)
{
    connect(&m_feed, &ImportFeed::progressed, this, [this] {
        m_source.setWanted(m_feed.wantsBytes());
        if (m_feed.isChecking())
            return m_checking.show(m_feed.recordsRead(), m_feed.bytesRead());
        m_checking.clear();
        m_progress.show(m_feed.importer().written(), m_feed.bytesDone());
    });
    connect(&m_feed, &ImportFeed::retrying, this, [this, options](const ClientError& error) {
        m_progress.clear();
        note(u"ringctl: %1 Retrying each key for up to %2 s."_s.arg(error.message)
                 .arg(std::chrono::duration_cast<std::chrono::seconds>(options.retryFor).count()));
    });
    connect(&m_feed, &ImportFeed::recordFailed, this,
            [this](qint64 line, const QByteArray& key, const ClientError& error) {
                if (!key.isEmpty())
                    m_problemCode = exitCodeFor(error);
                m_mayExist += error.mayExist ? 1 : 0;
                badLine(line, key.isEmpty() ? error.message : u"%1: %2"_s.arg(shown(key), error.message));
            });
    connect(&m_feed, &ImportFeed::sortingFailed, this, [this](const QString& problem) {
        m_problem = problem;
        m_problemCode = ExitCode::Failed;
        m_hasGaps = true;
    });
    connect(&m_feed, &ImportFeed::finished, &m_loop, &QEventLoop::quit);
}

ExitCode ImportRun::run()
{
    if (!m_source.open())
        return fail(ExitCode::Failed, u"failed"_s,
                    u"Cannot read %1: %2."_s.arg(m_in.arguments.at(0), m_source.problem()), m_in.json);
    m_progress = Progress(u"importing"_s, m_source.size());
    // What makes a file unreadable may stand at its end. A pipe cannot be read twice.
    if (m_source.size() > 0) {
        m_checking = Progress(u"checking"_s, m_source.size());
        m_feed.checkWholeFileFirst([this] {
            m_checking.clear();
            FileScan scan(m_reading);
            scanToEnd(scan, m_reading.fileName);
            return scan.findings();
        });
    }
    m_feed.setFileSize(m_source.size());
    m_source.setWanted(true);
    m_loop.exec();
    return report(m_feed.findings());
}

void ImportRun::badLine(qint64 line, const QString& problem)
{
    ++m_badLines;
    const QString message = u"line %1: %2"_s.arg(line).arg(problem);
    if (m_in.isSet(u"keep-going"_s)) {
        m_progress.clear();
        note(u"ringctl: "_s + message);
    } else if (m_problem.isEmpty()) {
        m_problem = message;
        m_advice = u" With --keep-going the import skips bad lines."_s;
        m_hasGaps = !m_source.problem().isEmpty(); // the report names that problem instead
        m_feed.stopAt(line);
    } else if (!std::exchange(m_hasGaps, true)) {
        if (m_feed.hasSorted())
            m_advice = u" Mend the cause, and import the whole file again. The next failure: "_s + message;
        m_feed.stop();
    }
}

ExitCode ImportRun::report(const FileFindings& findings)
{
    if (findings.refusal) {
        m_problem = refusalText(findings);
        m_problemCode = ExitCode::Usage;
        m_advice.clear();
    }
    m_progress.clear();
    const QString seconds = QString::number(m_progress.seconds(), 'f', 1);
    if (!m_source.problem().isEmpty())
        m_problem = u"%1 could not be read to its end: %2."_s.arg(
            m_in.arguments.at(0) == "-"_L1 ? u"The standard input"_s : m_in.arguments.at(0),
            m_source.problem());
    const bool bad = !m_problem.isEmpty() || m_badLines > 0;
    if (const QString warning = m_feed.importer().warning(); !warning.isEmpty())
        printWarnings({shown(warning.toUtf8())});
    if (m_in.json) {
        QJsonObject json{{u"imported"_s, m_feed.importer().written()},
                         {u"skipped"_s, m_feed.importer().skipped()},
                         {u"failed"_s, m_badLines},
                         {u"may_exist"_s, m_mayExist},
                         {u"has_gaps"_s, m_hasGaps},
                         {u"seconds"_s, m_progress.seconds()},
                         {u"message"_s, m_problem}};
        addFindings(json, findings, m_feed.repeats());
        printJson(json);
        return bad ? m_problemCode : ExitCode::Ok;
    }
    for (const QString& sentence : findings.refusal ? QStringList() : notesOn(findings, m_feed.repeats()))
        note(u"ringctl: "_s + sentence);
    printWarnings(warningsOn(findings));
    // Records are written in parallel, so the first failure need not be the earliest line.
    const QString earlier =
        m_feed.importer().written() + m_feed.importer().failed() == 0 ? u"nothing was written"_s
        : m_hasGaps ? u"other lines failed too, perhaps earlier ones: do not resume at this line"_s
        : m_feed.hasSorted() && m_feed.importer().failed() > 0
            ? u"earlier records are written, and so are some later ones"_s
            : u"earlier records are written"_s;
    if (!m_problem.isEmpty())
        note(u"ringctl: %1\n  The import stopped; %2.%3"_s.arg(m_problem, earlier, m_advice));
    if (const qint64 uncertain = m_feed.importer().uncertain(); uncertain > 0)
        note(u"ringctl: A node failed during the import and is not back. It may hold a second copy, with the "
             "same value, of %1.\n  %2"_s.arg(
                 counted(uncertain, u"key"_s),
                 m_in.value(u"on-conflict"_s) == "replace"_L1
                     ? u"Import the file again when it is back: this leaves one."_s
                     : u"\"ringctl conflicts\" shows them when it is back."_s));
    QString line = u"imported %1 in %2 s"_s.arg(counted(m_feed.importer().written(), u"key"_s), seconds);
    if (m_feed.importer().skipped() > 0)
        line += u", skipped %1 existing"_s.arg(m_feed.importer().skipped());
    if (m_badLines > 0)
        line += u", %1 failed"_s.arg(counted(m_badLines, u"line"_s));
    if (m_mayExist > 0)
        line += u", of which %1 may have been written"_s.arg(m_mayExist);
    print(line);
    return bad ? m_problemCode : ExitCode::Ok;
}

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
    const Result<ReadOptions> reading = readOptionsOf(in);
    if (!reading)
        return fail(ExitCode::Usage, u"usage"_s, reading.error().message, in.json);
    const auto onConflict = onConflictNamed(in.value(u"on-conflict"_s));
    if (!onConflict)
        return fail(ExitCode::Usage, u"usage"_s, u"--on-conflict must be replace, sibling or skip."_s,
                    in.json);
    const auto retry = in.intValue(u"retry-seconds"_s, 0, 86400);
    if (!retry)
        return fail(retry.error(), in.json);
    ImportOptions options;
    options.onConflict = *onConflict;
    options.retryFor = std::chrono::seconds(*retry);
    return in.isSet(u"dry-run"_s) ? previewImport(in, *reading) : ImportRun(in, *reading, options).run();
}

} // namespace ringmaster::ctl

#include "import_command.moc"
