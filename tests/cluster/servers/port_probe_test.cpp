// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl __ports" between two real processes.
#include "nodecore/admin/launch/local/ports.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/patience.h"

#include <QTcpServer>
#include <QUdpSocket>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QStringList probeArguments(const QString& action, int seconds, const QStringList& endpoints)
{
    return QStringList{u"__ports"_s, action, QString::number(seconds)} + endpoints;
}

QStringList bothProtocols(int port)
{
    return {u"tcp:127.0.0.1:%1"_s.arg(port), u"udp:127.0.0.1:%1"_s.arg(port)};
}

} // namespace

class PortProbeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesOnlyThePortsThatDoNotAnswer();
    void waitsForAListenerThatStartsLate();
    void namesAPortThatIsTaken();
    void refusesABadCommandLine();
};

void PortProbeTest::namesOnlyThePortsThatDoNotAnswer()
{
    const QList<int> ports = freePorts(2);
    QProcess listener;
    listener.start(programPath("ringctl"), probeArguments(u"listen"_s, 60, bothProtocols(ports.at(0))));
    QVERIFY(listener.waitForReadyRead(patienceMs));
    QCOMPARE(listener.readAll(), "listening\n");
    const QStringList closed = bothProtocols(ports.at(1)) << u"tcp:[::1]:%1"_s.arg(ports.at(1));
    const RingctlResult reach = ringctl(probeArguments(u"reach"_s, 2, bothProtocols(ports.at(0)) + closed));
    listener.terminate();
    QVERIFY(listener.waitForFinished(patienceMs));
    QCOMPARE(listener.exitCode(), 0);
    QCOMPARE(reach.exitCode, 0);
    QCOMPARE(QString::fromUtf8(reach.output), u"unreachable %1\n"_s.arg(closed.join(u"\nunreachable "_s)));
    QCOMPARE(reach.errors, "");
}

void PortProbeTest::waitsForAListenerThatStartsLate()
{
    QUdpSocket witness;
    QVERIFY(witness.bind(QHostAddress::LocalHost));
    const QStringList endpoints = bothProtocols(freePorts(1).value(0));
    const QStringList witnessed{u"udp:127.0.0.1:%1"_s.arg(witness.localPort())};
    QProcess reach;
    reach.start(programPath("ringctl"), probeArguments(u"reach"_s, 600, endpoints + witnessed));
    QVERIFY(witness.waitForReadyRead(patienceMs)); // the first attempts have failed
    witness.close();
    QCOMPARE(ringctl(probeArguments(u"listen"_s, 2, endpoints + witnessed)).exitCode, 0);
    QVERIFY(reach.state() == QProcess::NotRunning || reach.waitForFinished(patienceMs));
    QCOMPARE(reach.readAll(), "");
}

void PortProbeTest::namesAPortThatIsTaken()
{
    QTcpServer taken;
    QVERIFY(taken.listen(QHostAddress::LocalHost));
    const QString endpoint = bothProtocols(taken.serverPort()).first();
    const RingctlResult listen = ringctl(probeArguments(u"listen"_s, 60, {endpoint}));
    QCOMPARE(listen.exitCode, 1);
    QVERIFY2(listen.output.startsWith("cannot-listen " + endpoint.toUtf8() + ' '), listen.output.constData());
}

void PortProbeTest::refusesABadCommandLine()
{
    for (const char* words :
         {"", "reach", "reach soon", "ping 1", "reach 1 sctp:127.0.0.1:1", "listen 1 tcp:80"})
        QCOMPARE(ringctl(QStringList(u"__ports"_s) + QString::fromLatin1(words).split(u' ')).exitCode, 2);
}

QTEST_GUILESS_MAIN(PortProbeTest)
#include "port_probe_test.moc"
