// SPDX-License-Identifier: GPL-3.0-or-later
// Apache's Avro library against the Avro port of a real node.
#include "tests/cluster/ringnode_process.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QTemporaryDir>

using namespace ringmaster;

namespace {

// Runs the client, and returns its lines.
QStringList linesOf(const QString& address, const QString& calls)
{
    QProcess client;
    // Debian's own Python: another one that comes first in PATH does not see Debian's packages.
    client.start(QStringLiteral("/usr/bin/python3"),
                 QStringList{sourcePath("tests/cluster/avro_client.py"), address} +
                     calls.split(QLatin1Char(' ')));
    const bool ended = client.waitForFinished(patienceMs);
    if (!ended || client.exitCode() != 0)
        qWarning("%s", client.readAllStandardError().constData());
    return QString::fromUtf8(client.readAllStandardOutput()).trimmed().split(QLatin1Char('\n'));
}

} // namespace

class AvroClientTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRealClientWritesReadsAndDeletes()
    {
        QTemporaryDir folder;
        RingnodeProcess node(
            RingnodeProcess::alone(QStringLiteral("n1"), folder.filePath(QStringLiteral("d"))) +
            QStringList{QStringLiteral("--avro"), QStringLiteral("127.0.0.1:0"), QStringLiteral("--replicas"),
                        QStringLiteral("1")});
        QVERIFY2(node.waitUntilServing(), qPrintable(node.log()));
        const QStringList lines = linesOf(
            node.listening(QStringLiteral("avro")),
            QStringLiteral("get greeting set greeting hello get greeting delete greeting get greeting"));
        const QString none = QStringLiteral("None");
        QCOMPARE(lines, (QStringList{none, none, QStringLiteral("hello"), none, none}));
    }

    void anUnmetQuorumIsTheClientsException()
    {
        QTemporaryDir folder;
        RingnodeProcess node(
            RingnodeProcess::alone(QStringLiteral("n1"), folder.filePath(QStringLiteral("d"))) +
            QStringList{QStringLiteral("--avro"), QStringLiteral("127.0.0.1:0")});
        QVERIFY2(node.waitUntilServing(), qPrintable(node.log()));
        const QStringList lines =
            linesOf(node.listening(QStringLiteral("avro")), QStringLiteral("set greeting hello"));
        QVERIFY2(lines.first().startsWith(QStringLiteral("error: ")) &&
                     lines.first().contains(QStringLiteral("quorum")),
                 qPrintable(lines.join(QLatin1Char('\n'))));
    }
};

QTEST_GUILESS_MAIN(AvroClientTest)
#include "avro_client_test.moc"
