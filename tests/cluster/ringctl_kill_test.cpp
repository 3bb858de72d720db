// SPDX-License-Identifier: GPL-3.0-or-later
// Tests "ringctl cluster kill" with real nodes.
#include "nodecore/admin/launch/local/pid_file.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RingctlKillTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void onlyTheNamedNodeEndsAndThePrintedCommandStartsItAgain();
    void aStartInTheForegroundReportsTheEndAndDoesNotRestartTheNode();
    void jsonNamesTheKilledProcessAndTheStateOfEachNode();
    void anUnknownNodeIsRefused();
    void aProcessThatReusesThePidIsLeftAlone();

private:
    QString folder() const { return m_home->filePath(u"cluster"_s); }
    RingctlResult cluster(const QString& command) const
    {
        return ringctl(QStringList{u"cluster"_s} + command.split(u' ') + QStringList{u"--dir"_s, folder()});
    }
    // 0 if the node does not run.
    qint64 pidOf(qsizetype index) const
    {
        const QJsonDocument status = QJsonDocument::fromJson(cluster(u"status --json"_s).output);
        return status["nodes"_L1][index]["pid"_L1].toInteger(-1);
    }

    std::unique_ptr<QTemporaryDir> m_home;
};

void RingctlKillTest::init()
{
    m_home = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home->path()));
    const RingctlResult started = cluster(u"start --nodes 2 --base-port 0 --detach"_s);
    QVERIFY2(started.exitCode == 0, started.errors.constData());
}

void RingctlKillTest::cleanup()
{
    QCOMPARE(cluster(u"stop"_s).exitCode, 0);
}

void RingctlKillTest::onlyTheNamedNodeEndsAndThePrintedCommandStartsItAgain()
{
    const qint64 first = pidOf(0);
    const qint64 second = pidOf(1);
    const RingctlResult killed = cluster(u"kill n2"_s);
    QVERIFY2(killed.exitCode == 0, killed.errors.constData());
    QVERIFY(killed.output.startsWith("killed n2 (pid " + QByteArray::number(second) + ')'));
    QVERIFY(!identityOf(second));

    const QString remedy = QString::fromUtf8(killed.output).section(u"again: ringctl"_s, 1);
    const RingctlResult started = ringctlInShell(u"$RINGCTL"_s + remedy, {});
    QVERIFY2(started.output.startsWith("2 nodes serving"), started.errors.constData());
    QCOMPARE(pidOf(0), first);
}

void RingctlKillTest::aStartInTheForegroundReportsTheEndAndDoesNotRestartTheNode()
{
    QCOMPARE(cluster(u"stop"_s).exitCode, 0);
    QProcess foreground;
    foreground.setProcessChannelMode(QProcess::MergedChannels);
    foreground.start(programPath("ringctl"), {u"cluster"_s, u"start"_s, u"--dir"_s, folder()});
    QByteArray said;
    QTRY_VERIFY(said.append(foreground.readAll()).contains("Press Ctrl-C"));

    QCOMPARE(cluster(u"kill n2"_s).exitCode, 0);
    QTRY_VERIFY(said.append(foreground.readAll()).contains("n2 was killed."));
    QCOMPARE(pidOf(1), 0);

    // The command in the foreground also stops the node that another command has started again.
    QCOMPARE(cluster(u"start --detach"_s).exitCode, 0);
    QVERIFY(pidOf(1) > 0);
    foreground.terminate();
    QVERIFY(foreground.waitForFinished(patienceMs));
    QCOMPARE(pidOf(1), 0);
}

void RingctlKillTest::jsonNamesTheKilledProcessAndTheStateOfEachNode()
{
    const qint64 first = pidOf(0);
    const qint64 second = pidOf(1);
    const QJsonDocument result = QJsonDocument::fromJson(cluster(u"kill n1 --json"_s).output);
    QCOMPARE(result["killed"_L1].toObject(), (QJsonObject{{u"name"_s, u"n1"_s}, {u"pid"_s, first}}));
    QCOMPARE(result["nodes"_L1][0]["state"_L1].toString(), u"died"_s);
    QCOMPARE(result["nodes"_L1][1]["pid"_L1].toInteger(), second);
}

void RingctlKillTest::anUnknownNodeIsRefused()
{
    const RingctlResult result = cluster(u"kill n9"_s);
    QCOMPARE(result.exitCode, 3);
    QVERIFY2(result.errors.contains("has no node \"n9\". Its nodes are: n1, n2."), result.errors.constData());
}

void RingctlKillTest::aProcessThatReusesThePidIsLeftAlone()
{
    QCOMPARE(cluster(u"kill n2"_s).exitCode, 0);
    QProcess other;
    other.start(u"cat"_s, QStringList());
    QVERIFY(other.waitForStarted(patienceMs));
    const QString path = folder() + u"/n2/node.pid"_s;
    PidFile stale = PidFile::read(path).value_or(PidFile());
    stale.process.pid = other.processId();
    QVERIFY(stale.write(path));

    const RingctlResult result = cluster(u"kill n2"_s);
    QCOMPARE(result.exitCode, 6);
    QVERIFY2(result.errors.contains("n2 is not running"), result.errors.constData());
    other.closeWriteChannel();
    QVERIFY(other.waitForFinished(patienceMs));
    QCOMPARE(other.exitStatus(), QProcess::NormalExit);
}

QTEST_GUILESS_MAIN(RingctlKillTest)
#include "ringctl_kill_test.moc"
