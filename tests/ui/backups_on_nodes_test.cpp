// SPDX-License-Identifier: GPL-3.0-or-later
// The page Backups on real ringnode processes, and the commands of ringctl that it shows. The functions build
// on each other.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/backups/backups_page.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/command/command_link.h"

#include <QJsonDocument>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Returns the output of a shell line; nothing if it fails.
std::optional<QByteArray> outputOf(const QString& line)
{
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, u"PATH=\"$0:$PATH\"; "_s + line, programFolder()});
    if (QTest::qWaitFor([&] { return shell.state() == QProcess::NotRunning; }, patienceMs) &&
        shell.exitCode() == 0)
        return shell.readAllStandardOutput();
    qWarning("%s: %s", qPrintable(line), shell.readAllStandardError().constData());
    return std::nullopt;
}

} // namespace

class BackupsOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aCancelledBackupIsNotListed();
    void aBackupIsMadeAndVerified();
    void aPreviewAndADryRunAgreeAndWriteNothing();
    void deletedKeysComeBack();
    void goingBackReplacesAndPrunes();
    void theShownCommandsRun();
    void aStrictPrefixComesBack();
    void aFileIsNoFolder();

private:
    template <class T = QAbstractButton>
    T* part(const char* name) const
    {
        return m_page->findChild<T*>(QString::fromLatin1(name));
    }
    QString status() const { return part<QLabel>("backupStatus")->text(); }
    QString forecast(const char* name) const { return part<ElidedLabel>(name)->whole(); }
    QByteArray ctl(const QString& words) const;
    QByteArray keys() const;
    void typeFolder(const QString& name);
    [[nodiscard]] bool becomesIdle() const;
    [[nodiscard]] bool act(const char* button);
    [[nodiscard]] bool restore();

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    BackupsPage* m_page = nullptr;
};

QByteArray BackupsOnNodesTest::ctl(const QString& words) const
{
    return outputOf(ringctlLine(*m_source, words.split(u' '))).value_or("failed").trimmed();
}

QByteArray BackupsOnNodesTest::keys() const
{
    QByteArrayList all = ctl(u"keys"_s).split('\n');
    std::ranges::sort(all);
    return all.join(' ');
}

void BackupsOnNodesTest::typeFolder(const QString& name)
{
    auto* field = part<QLineEdit>("backupFolder");
    field->setText(m_folder.filePath(name));
    QTest::keyClick(field, Qt::Key_Return);
}

bool BackupsOnNodesTest::becomesIdle() const
{
    return QTest::qWaitFor([this] { return !part("cancelBackup")->isVisible(); }, patienceMs);
}

bool BackupsOnNodesTest::act(const char* button)
{
    if (!QTest::qWaitFor([&] { return part(button)->isEnabled(); }, patienceMs))
        return false;
    QTest::mouseClick(part(button), Qt::LeftButton);
    return becomesIdle();
}

bool BackupsOnNodesTest::restore()
{
    QTest::mouseClick(part("restore"), Qt::LeftButton);
    const QList<DangerPrompt*> prompts = m_window->findChildren<DangerPrompt*>();
    if (prompts.isEmpty())
        return false;
    keepScreenshot(*prompts.last(), u"backups-question"_s);
    prompts.last()->accept();
    return becomesIdle();
}

void BackupsOnNodesTest::initTestCase()
{
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder.filePath(u"settings"_s));
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1366, 768);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    for (const QString& key : {u"a"_s, u"b"_s, u"c"_s, u"d"_s})
        QVERIFY(ctl(u"put %1 saved --quorum 3"_s.arg(key)) != "failed");
    m_window->openPage(u"backups"_s);
    m_page = m_window->findChild<BackupsPage*>();
    QTRY_VERIFY_WITH_TIMEOUT(m_page->isVisible(), patienceMs);
    typeFolder(u"my backups"_s);
}

void BackupsOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

void BackupsOnNodesTest::aCancelledBackupIsNotListed()
{
    part("backUp")->click();
    part("cancelBackup")->click();
    QVERIFY(becomesIdle());
    QVERIFY2(status().startsWith(u"Cancelled."), qPrintable(status()));
    QVERIFY(part<TextTable>("backupList")->rows().isEmpty());
}

void BackupsOnNodesTest::aBackupIsMadeAndVerified()
{
    QVERIFY(act("backUp"));
    QVERIFY2(status().startsWith(u"Made backup 1 with 4 keys."), qPrintable(status()));
    QVERIFY(act("verifyBackup"));
    QCOMPARE(status(), u"Backup 1 is complete, and all checksums are correct."_s);
    QCOMPARE(part<TextTable>("backupList")->rows().size(), 1);
    QVERIFY(!part("restore")->isEnabled());
}

void BackupsOnNodesTest::aPreviewAndADryRunAgreeAndWriteNothing()
{
    for (const QString& words : {u"delete a"_s, u"delete b"_s, u"put c later --replace"_s, u"put e later"_s})
        QVERIFY(ctl(words + u" --quorum 3"_s) != "failed");
    QVERIFY(act("previewRestore"));
    keepScreenshot(*m_window, u"backups-preview"_s);
    QCOMPARE(forecast("restoreUndeleteForecast"), u"brings back 2 keys"_s);
    QCOMPARE(forecast("restoreMergeForecast"), u"leaves 2 keys deleted"_s);
    QCOMPARE(forecast("restoreReplaceForecast"), u"brings back 2 keys, replaces 1 key"_s);

    const QString dryRun =
        ringctlLine(*m_source, {u"restore"_s, m_folder.filePath(u"my backups"_s), u"--replace"_s,
                                u"--prune"_s, u"--dry-run"_s, u"--json"_s});
    const QJsonValue effects =
        QJsonDocument::fromJson(outputOf(dryRun).value_or("")).object().value("effects"_L1);
    for (const auto& [effect, count] :
         {std::pair{"added"_L1, 2}, {"replaced"_L1, 1}, {"pruned"_L1, 1}, {"unchanged"_L1, 1}})
        QCOMPARE(effects[effect]["count"_L1].toInt(), count);
    QCOMPARE(effects["pruned"_L1]["first"_L1][0]["key"_L1].toString(), u"e"_s);
    QCOMPARE(keys(), "c d e");
}

void BackupsOnNodesTest::deletedKeysComeBack()
{
    QVERIFY(restore());
    QCOMPARE(status(), u"Restored 2 keys. Kept the later values of 1 key."_s);
    QCOMPARE(keys(), "a b c d e");
    QCOMPARE(ctl(u"get a --raw"_s), "saved");
    QCOMPARE(ctl(u"get c --raw"_s), "later");
}

void BackupsOnNodesTest::goingBackReplacesAndPrunes()
{
    part("restoreReplace")->click();
    part("restorePrunes")->click();
    QVERIFY(act("previewRestore"));
    QCOMPARE(forecast("restoreReplaceForecast"), u"replaces 1 key, deletes 1 key"_s);
    QVERIFY(restore());
    QCOMPARE(status(), u"Restored 1 key. Deleted 1 key that the backup does not have."_s);
    QCOMPARE(keys(), "a b c d");
    QCOMPARE(ctl(u"get c --raw"_s), "saved");
}

void BackupsOnNodesTest::theShownCommandsRun()
{
    const QList<CommandLink::Command> commands = m_page->findChild<CommandLink*>()->commands();
    QCOMPARE(commands.size(), 4);
    for (const auto& [title, line] : commands) {
        const bool asks = line.contains(u"--replace") && !line.contains(u"--dry-run");
        QVERIFY(outputOf(asks ? line + u" --yes"_s : line));
    }
}

void BackupsOnNodesTest::aStrictPrefixComesBack()
{
    QVERIFY(ctl(u"strict add lock/"_s) != "failed");
    typeFolder(u"with a prefix"_s);
    QVERIFY(act("backUp"));
    QVERIFY(ctl(u"strict remove lock/"_s) != "failed");
    QVERIFY(act("previewRestore"));
    part("restoreMerge")->click();
    QVERIFY(forecast("restoreCaveat").contains(u"\"lock/\" are strict in the backup"));
    part("restoreReplace")->click();
    QVERIFY(restore());
    QVERIFY2(status().contains(u"\"lock/\" become strict"), qPrintable(status()));
    QCOMPARE(ctl(u"strict list"_s), "lock/");
}

void BackupsOnNodesTest::aFileIsNoFolder()
{
    QFile file(m_folder.filePath(u"file"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    typeFolder(u"file"_s);
    QVERIFY(act("backUp"));
    QVERIFY2(status().contains(file.fileName()), qPrintable(status()));
    QCOMPARE(part<QLabel>("backupStatus")->property("role").toString(), u"bad"_s);
    QVERIFY(!part("verifyBackup")->isEnabled());
}

QTEST_MAIN(BackupsOnNodesTest)
#include "backups_on_nodes_test.moc"
