// SPDX-License-Identifier: GPL-3.0-or-later
// packaging/node-per-core: two "servers" with two nodes each form one cluster.
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QRandomGenerator>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// The script chooses its ports, so each server gets a loopback address that nobody else uses.
class Server {
public:
    Server(const QString& zone, const QStringList& more)
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"RINGNODE"_s, programPath("ringnode"));
        m_script.setProcessEnvironment(environment);
        m_script.start(sourcePath("packaging/node-per-core"),
                       QStringList{u"--zone"_s, zone, u"--data"_s, m_folder.path(), u"--host"_s, host,
                                   u"--port"_s, u"28100"_s, u"--nodes"_s, u"2"_s} +
                           more);
    }
    ~Server() { stop(); }

    bool isRunning() const { return m_script.state() != QProcess::NotRunning; }
    // Returns the exit code.
    int stop()
    {
        m_script.terminate();
        m_script.waitForFinished(patienceMs);
        return m_script.exitCode();
    }

    const QString host =
        QHostAddress(QRandomGenerator::global()->bounded(0x7f010000U, 0x7fff0000U)).toString();

private:
    QTemporaryDir m_folder;
    QProcess m_script;
};

} // namespace

class NodePerCoreTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKeySurvivesTheStopOfAWholeServer()
    {
        Server first(u"a"_s, {u"--"_s, u"--replicas"_s, u"2"_s, u"--read-quorum"_s, u"1"_s});
        Server second(u"b"_s, {u"--join"_s, first.host + u":27101"_s});
        const QString url = u"http://%1:28102"_s.arg(second.host);
        QTRY_VERIFY(ringctl({u"status"_s}, {}, url).output.count("READY") == 4);
        for (int i = 0; i < 10; ++i)
            QCOMPARE(ringctl({u"put"_s, QString::number(i), u"v"_s}, {}, url).exitCode, 0);

        QCOMPARE(first.stop(), 0);
        for (int i = 0; i < 10; ++i)
            QCOMPARE(ringctl({u"get"_s, QString::number(i)}, {}, url).output.trimmed(), "v");
    }

    void anUnknownOptionIsRefused()
    {
        Server server(u"a"_s, {u"--cores"_s});
        QTRY_VERIFY(!server.isRunning());
        QCOMPARE(server.stop(), 2);
    }
};

QTEST_GUILESS_MAIN(NodePerCoreTest)
#include "node_per_core_test.moc"
