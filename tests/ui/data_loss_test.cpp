// SPDX-License-Identifier: GPL-3.0-or-later
// Merges, deletions, exports and imports destroy only what they announce. Runs on one ringnode process.
#include "nodecore/admin/bulk/jobs/delete_job.h"
#include "nodecore/admin/bulk/jobs/export_job.h"
#include "nodecore/admin/bulk/jobs/import_job.h"
#include "tests/support/live_values.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/bulk/job_bar.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/session/local_source.h"
#include "ui/session/writes/key_writer.h"

#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

const QByteArray truncatedRecords = "whole\tvalue\ncut\tval";

ChosenKeys allOf(const QByteArrayList& keys)
{
    SortedKeys sorted;
    for (const QByteArray& key : keys)
        sorted.insert(key);
    return ChosenKeys(sorted);
}

PageContext contextSayingTo(QString& said, Theme& theme, Session& session)
{
    QObject::connect(&session.writer(), &KeyWriter::wrote, [&said](const QString& report) { said = report; });
    return {.theme = theme,
            .session = session,
            .openPage = {},
            .writeKey = {},
            .say = [&said](const QString& message) { said = message; },
            .commandNode = {},
            .showNodeMenu = {}};
}

ExportPlan planOfWindow(const QString& path)
{
    return {.target = std::make_unique<ExportFile>(path),
            .form = ExportForm::of(path).value(),
            .keepsOldFile = true};
}

bool runToEnd(BulkJob& job)
{
    QSignalSpy finished(&job, &BulkJob::finished);
    job.begin();
    return !finished.isEmpty() || finished.wait(patienceMs);
}

bool writeFile(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size();
}

QByteArray readFile(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// Makes further reads of an open file fail: its descriptor becomes write-only.
void failReadsOf(const QString& path)
{
    const int writeOnly = ::open("/dev/null", O_WRONLY);
    for (const QFileInfo& descriptor : QDir(u"/proc/self/fd"_s).entryInfoList(QDir::Files)) {
        if (descriptor.canonicalFilePath() == QFileInfo(path).canonicalFilePath())
            ::dup2(writeOnly, descriptor.fileName().toInt());
    }
    ::close(writeOnly);
}

} // namespace

class DataLossTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();

    void aChosenDeleteRemovesOnlyTheSiblingsShown_data();
    void aChosenDeleteRemovesOnlyTheSiblingsShown();
    void theTimeOfMergingDoesNotExtendTheExpiry();
    void aDeletionRemovesValuesWrittenAfterTheSelection();
    void onlyACompleteExportReplacesAFile();
    void anIncompleteExportIsWrittenToANewFile();
    void anImportDropsTheRecordCutByAReadError();
    void ringctlDropsTheRecordCutByAReadError();

private:
    NodeClient& client() { return m_source->client(); }
    // Returns std::nullopt if the request fails.
    std::optional<ClientValue>
    await(const std::function<void(QObject*, ClientCallback<ClientValue>)>& request);
    std::optional<ClientValue> put(const QByteArray& key, const QByteArray& value);
    QByteArrayList valuesOf(const QByteArray& key);

    QTemporaryDir m_folder;
    std::unique_ptr<LocalSource> m_source;
};

std::optional<ClientValue>
DataLossTest::await(const std::function<void(QObject*, ClientCallback<ClientValue>)>& request)
{
    std::optional<ClientResult<ClientValue>> answer;
    QObject call;
    request(&call, [&](const ClientResult<ClientValue>& result) { answer = result; });
    if (!QTest::qWaitFor([&] { return answer.has_value(); }, patienceMs) || !*answer)
        return std::nullopt;
    return **answer;
}

std::optional<ClientValue> DataLossTest::put(const QByteArray& key, const QByteArray& value)
{
    return await([&](QObject* call, auto done) {
        client().put(*Key::fromBytes(key), {.bytes = value}, {}, {}, call, done);
    });
}

QByteArrayList DataLossTest::valuesOf(const QByteArray& key)
{
    const auto value =
        await([&](QObject* call, auto done) { client().get(*Key::fromBytes(key), {}, call, done); });
    return value ? liveValuesIn(*value) : QByteArrayList{"(unreadable)"};
}

void DataLossTest::init()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.nodes = 1;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    spec.extraArguments = {u"--replicas"_s, u"1"_s};
    QVERIFY(m_folder.isValid() && QDir(spec.folder).removeRecursively());
    m_source = std::make_unique<LocalSource>(spec);
    m_source->start();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
}

void DataLossTest::cleanup()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_source.reset();
}

void DataLossTest::aChosenDeleteRemovesOnlyTheSiblingsShown_data()
{
    QTest::addColumn<QByteArrayList>("writtenMeanwhile");
    QTest::newRow("nobody writes meanwhile") << QByteArrayList();
    QTest::newRow("somebody writes meanwhile") << QByteArrayList{"jam"};
}

void DataLossTest::aChosenDeleteRemovesOnlyTheSiblingsShown()
{
    QFETCH(QByteArrayList, writtenMeanwhile);
    const auto first = put("cart", "milk");
    QVERIFY(first && put("cart", "\xff\xfe"));
    QVERIFY(await([&](QObject* call, auto done) {
        client().remove(*Key::fromBytes("cart"), first->context, {}, call, done);
    }));
    Theme theme(ThemeMode::Light);
    Session session(*m_source);
    QString said;
    ConflictsPage page(contextSayingTo(said, theme, session), nullptr);
    theme.applyTo(&page);
    page.resize(920, 720);
    page.show();
    page.showSubject(u"cart"_s);
    auto* write = page.findChild<QPushButton*>(u"writeMerge"_s);
    QTRY_VERIFY_WITH_TIMEOUT(write->isVisible(), patienceMs);
    keepScreenshot(page, u"merge-unchosen"_s);
    page.findChildren<QPushButton*>(u"takeVersion"_s).at(1)->click();
    QCOMPARE(write->text(), u"Delete the key"_s);
    keepScreenshot(page, u"merge-delete"_s);
    for (const QByteArray& value : writtenMeanwhile)
        QVERIFY(put("cart", value));
    write->click();
    QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), patienceMs);
    QCOMPARE(valuesOf("cart"), writtenMeanwhile);
    QCOMPARE(said == u"Deleted cart.", writtenMeanwhile.isEmpty());
}

void DataLossTest::theTimeOfMergingDoesNotExtendTheExpiry()
{
    const Key key = *Key::fromBytes("lease");
    for (const char* bytes : {"a", "b"}) {
        const WholeValue value{.bytes = bytes, .ttl = std::chrono::hours(1)};
        QVERIFY(await([&](QObject* call, auto done) { client().put(key, value, {}, {}, call, done); }));
    }
    const auto secondsLeft = [&] {
        const auto read = await([&](QObject* call, auto done) { client().get(key, {}, call, done); });
        return read ? read->siblings.value(0).ttl.count() : 0;
    };
    Theme theme(ThemeMode::Light);
    Session session(*m_source);
    QString said;
    ConflictsPage page(contextSayingTo(said, theme, session), nullptr);
    page.show();
    page.showSubject(u"lease"_s);
    auto* write = page.findChild<QPushButton*>(u"writeMerge"_s);
    QTRY_VERIFY_WITH_TIMEOUT(write->isVisible(), patienceMs);
    page.findChildren<QPushButton*>(u"takeVersion"_s).first()->click();
    const auto atFirst = secondsLeft();
    QTRY_VERIFY_WITH_TIMEOUT(secondsLeft() <= atFirst - 4, patienceMs);
    write->click();
    QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), patienceMs);
    QCOMPARE(valuesOf("lease"), {"a"});
    QVERIFY(secondsLeft() > 0 && secondsLeft() <= atFirst - 2);
}

// The prompt of BulkActs::askDelete() warns of this.
void DataLossTest::aDeletionRemovesValuesWrittenAfterTheSelection()
{
    DeleteJob job(client().nodes(), keysFrom(allOf({"cart"})));
    QVERIFY(put("cart", "milk"));
    QVERIFY(runToEnd(job));
    QVERIFY(valuesOf("cart").isEmpty());
}

void DataLossTest::onlyACompleteExportReplacesAFile()
{
    const QString path = m_folder.filePath(u"old.tsv"_s);
    QVERIFY(writeFile(path, "old"));
    QVERIFY(put("good", "v") && put("conflict", "a") && put("conflict", "b")); // TSV cannot hold siblings
    {
        ExportJob incomplete(client().nodes(), keysFrom(allOf({"good", "conflict"})), planOfWindow(path));
        QVERIFY(runToEnd(incomplete));
        QVERIFY(outcomeWords({u"Exporting"_s, u"Exported"_s}, incomplete.report())
                    .startsWith(u"Exported 0 keys, 1 failed. The existing file is unchanged."));
    }
    QCOMPARE(readFile(path), "old"_ba);
    ExportJob complete(client().nodes(), keysFrom(allOf({"good"})), planOfWindow(path));
    QVERIFY(runToEnd(complete));
    QCOMPARE(readFile(path), "good\tv\n"_ba);
}

void DataLossTest::anIncompleteExportIsWrittenToANewFile()
{
    const QString path = m_folder.filePath(u"new.tsv"_s);
    QVERIFY(put("good", "v") && put("conflict", "a") && put("conflict", "b"));
    ExportJob job(client().nodes(), keysFrom(allOf({"good", "conflict"})), planOfWindow(path));
    QVERIFY(runToEnd(job));
    QCOMPARE(job.report().failed, 1);
    QCOMPARE(readFile(path), "good\tv\n"_ba);
}

void DataLossTest::anImportDropsTheRecordCutByAReadError()
{
    const QString path = m_folder.filePath(u"cut.tsv"_s);
    QVERIFY(writeFile(path, truncatedRecords));
    ImportJob job(client().nodes(), {.reading = {.fileName = path}});
    QSignalSpy finished(&job, &BulkJob::finished);
    connect(
        &job.feed(), &ImportFeed::progressed, this, [&path] { failReadsOf(path); }, Qt::SingleShotConnection);
    job.begin();
    QVERIFY(finished.wait(patienceMs));
    QVERIFY(job.report().problem);
    QCOMPARE(valuesOf("whole"), QByteArrayList{"value"});
    QVERIFY(valuesOf("cut").isEmpty());
}

void DataLossTest::ringctlDropsTheRecordCutByAReadError()
{
    // Closing a socket with an unread byte resets it: the peer reads the records, then gets ECONNRESET.
    int ends[2];
    QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    QVERIFY(::write(ends[0], truncatedRecords.data(), static_cast<size_t>(truncatedRecords.size())) > 0);
    QVERIFY(::write(ends[1], "x", 1) > 0);
    ::close(ends[0]);
    QProcess ringctl;
    ringctl.setChildProcessModifier([&] { ::dup2(ends[1], STDIN_FILENO); });
    ringctl.start(programPath("ringctl"),
                  {u"import"_s, u"-"_s, u"--url"_s, client().nodes().first().toString()});
    ::close(ends[1]);
    QTRY_COMPARE_WITH_TIMEOUT(ringctl.state(), QProcess::NotRunning, patienceMs);
    const QByteArray complaint = ringctl.readAllStandardError();
    QVERIFY2(complaint.contains("could not be read to its end"), complaint.constData());
    QCOMPARE(valuesOf("whole"), QByteArrayList{"value"});
    QVERIFY(valuesOf("cut").isEmpty());
}

QTEST_MAIN(DataLossTest)
#include "data_loss_test.moc"
