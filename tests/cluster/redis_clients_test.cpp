// SPDX-License-Identifier: GPL-3.0-or-later
// Real clients of Redis against the Redis port of a real node: a library, redis-cli and redis-benchmark.
#include "tests/cluster/ringnode_process.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QTemporaryDir>

using namespace ringmaster;

class RedisClientsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aLibraryUsesEveryCommand();
    void theShellShowsSiblings();
    void theBenchmarkRunsWithoutAnError();

private:
    // Runs the program, and returns what it prints.
    static QString outputOf(const QString& program, const QStringList& arguments);
    // Runs a Redis program with the node's port and these arguments.
    QString outputOf(const QString& program, const QString& arguments) const;

    QTemporaryDir m_folder;
    std::unique_ptr<RingnodeProcess> m_node;
    QString m_address;
};

void RedisClientsTest::initTestCase()
{
    m_node = std::make_unique<RingnodeProcess>(
        RingnodeProcess::alone(QStringLiteral("n1"), m_folder.filePath(QStringLiteral("d"))) +
        QStringList{QStringLiteral("--redis"), QStringLiteral("127.0.0.1:0"), QStringLiteral("--replicas"),
                    QStringLiteral("1")});
    QVERIFY2(m_node->waitUntilServing(), qPrintable(m_node->log()));
    m_address = m_node->listening(QStringLiteral("redis"));
}

void RedisClientsTest::cleanupTestCase()
{
    m_node.reset();
}

QString RedisClientsTest::outputOf(const QString& program, const QStringList& arguments)
{
    QProcess client;
    client.setProcessChannelMode(QProcess::MergedChannels);
    client.start(program, arguments);
    if (!client.waitForFinished(patienceMs))
        return QStringLiteral("%1 did not end").arg(program);
    return QString::fromUtf8(client.readAllStandardOutput());
}

QString RedisClientsTest::outputOf(const QString& program, const QString& arguments) const
{
    return outputOf(program, QStringList{QStringLiteral("-p"), m_address.section(QLatin1Char(':'), -1)} +
                                 arguments.split(QLatin1Char(' ')));
}

void RedisClientsTest::aLibraryUsesEveryCommand()
{
    // Debian's own Python: another one that comes first in PATH does not see Debian's packages.
    QCOMPARE(outputOf(QStringLiteral("/usr/bin/python3"),
                      {sourcePath("tests/cluster/redis_client.py"), m_address}),
             QStringLiteral("ok\n"));
}

void RedisClientsTest::theShellShowsSiblings()
{
    const QString shell = QStringLiteral("redis-cli");
    outputOf(shell, QStringLiteral("ring.set cart milk"));
    outputOf(shell, QStringLiteral("ring.set cart bread"));
    const QString shown = outputOf(shell, QStringLiteral("ring.get cart"));
    QVERIFY2(shown.contains(QStringLiteral("milk")) && shown.contains(QStringLiteral("bread")),
             qPrintable(shown));
}

void RedisClientsTest::theBenchmarkRunsWithoutAnError()
{
    const QString said =
        outputOf(QStringLiteral("redis-benchmark"), QStringLiteral("-t set,get -P 16 -n 20000 -c 20 -q"));
    QVERIFY2(said.contains(QStringLiteral("SET: ")) && said.contains(QStringLiteral("GET: ")),
             qPrintable(said));
    QVERIFY2(!said.contains(QStringLiteral("rror")) && !said.contains(QStringLiteral("WARNING")),
             qPrintable(said));
}

QTEST_GUILESS_MAIN(RedisClientsTest)
#include "redis_clients_test.moc"
