// SPDX-License-Identifier: GPL-3.0-or-later
// Three real nodes are upgraded, taken back, finalized and restarted under load. The tests build on each
// other.
//
// The "older" node is this build with --offer-protocol: it offers only the previous peer protocol. It is no
// older build.
#include "nodecore/admin/rolling/surveyor.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/sqlite/tables/schema.h"
#include "tests/cluster/retrying_clients.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/http_raw_client.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QJsonDocument>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int newer = protocolVersion;
constexpr int older = oldestProtocolVersion;
const QString realProgram = programPath("ringnode");

} // namespace

class RollingUpgradeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanup() { QCOMPARE(m_load ? m_load->failures : QStringList(), QStringList()); }

    void finalizingIsRefusedWhileAMemberIsOlder();
    void upgradedNodesKeepSpeakingTheOlderProtocol();
    void aNodeGoesBackBeforeFinalizing();
    void finalizingChangesAllLinks();
    void onlyAFinalizedClusterTakesItsBackups();
    void aRollingRestartKeepsTheFinalizedProtocol();
    void aNodeKeepsRunningIfItsNextProgramIsUnfit();
    void anotherNodeAtTheAddressOfAMemberDoesNotCount();
    void noAcknowledgedWriteIsLost();
    void anOlderNodeIsRefusedAfterFinalizing();
    void theRunStopsAtANodeThatDoesNotComeBack();
    void aStoppedNodeAnswersTheRequestInProgress();

private:
    QString path(int node, const char* suffix) const
    {
        return m_folder.filePath(u"n%1%2"_s.arg(node + 1).arg(QLatin1StringView(suffix)));
    }
    QStringList argumentsOf(int node) const;
    void configure(int node, const QString& lines);
    void install(int node, int protocol) { configure(node, u"offer-protocol = %1\n"_s.arg(protocol)); }
    void linkProgram(int node, const QString& program);
    RingctlResult ask(const QString& line)
    {
        return ringctl(line.split(u' '), {}, m_urls.first().toString());
    }
    bool succeeds(const QString& line);
    // For each node: its version in use, and the versions of its links.
    QList<int> versionsSpoken();
    quint32 schemaOf(int node) const { return checkHeader(path(node, "/ringmaster.db")).value(); }
    // Changes a set, takes the next backup, and returns its format.
    int formatOfBackup(int number);

    QTemporaryDir m_folder;
    std::vector<std::unique_ptr<RingnodeProcess>> m_nodes;
    QList<QUrl> m_urls;
    std::unique_ptr<RetryingClients> m_load;
};

QStringList RollingUpgradeTest::argumentsOf(int node) const
{
    QStringList arguments = RingnodeProcess::alone(u"n%1"_s.arg(node + 1), path(node, ""));
    if (node > 0)
        arguments << u"--join"_s << m_nodes.front()->listening(u"peer"_s);
    return arguments << u"--config"_s << path(node, ".conf");
}

void RollingUpgradeTest::configure(int node, const QString& lines)
{
    QFile file(path(node, ".conf"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(lines.toUtf8());
}

void RollingUpgradeTest::linkProgram(int node, const QString& program)
{
    QFile::remove(path(node, ".program"));
    QVERIFY(QFile::link(program, path(node, ".program")));
}

// Clients must get answers meanwhile, or their lack of failures would prove nothing.
bool RollingUpgradeTest::succeeds(const QString& line)
{
    const qsizetype before = m_load->acknowledged.size();
    const RingctlResult result = ask(line);
    if (result.exitCode != 0)
        qWarning("%s%s", result.output.constData(), result.errors.constData());
    return result.exitCode == 0 &&
           QTest::qWaitFor([&] { return m_load->acknowledged.size() > before; }, patienceMs);
}

QList<int> RollingUpgradeTest::versionsSpoken()
{
    QList<int> versions;
    for (const QUrl& url : m_urls) {
        HttpRawClient client(static_cast<quint16>(url.port()));
        const QJsonDocument answer = QJsonDocument::fromJson(
            client.ask("GET /api/v1/cluster/versions HTTP/1.1\r\nHost: localhost\r\n\r\n").body);
        versions.append(answer["protocol_in_use"_L1].toInt());
        for (const QJsonValue& member : answer["members"_L1].toArray()) {
            if (member["name"_L1] != answer["node"_L1])
                versions.append(member["link_protocol"_L1].toInt());
        }
    }
    return versions;
}

int RollingUpgradeTest::formatOfBackup(int number)
{
    const QString folder = m_folder.filePath(u"backups"_s);
    QFile manifest(folder + u"/00000%1.manifest"_s.arg(number));
    if (!succeeds(u"set add tags %1"_s.arg(number)) || !succeeds(u"backup "_s + folder) ||
        !manifest.open(QIODevice::ReadOnly))
        return 0;
    return QJsonDocument::fromJson(manifest.readLine())["format"_L1].toInt();
}

void RollingUpgradeTest::initTestCase()
{
    for (int node = 0; node < 3; ++node) {
        install(node, older);
        linkProgram(node, realProgram);
        m_nodes.push_back(std::make_unique<RingnodeProcess>(argumentsOf(node), path(node, ".program")));
        QVERIFY2(m_nodes.back()->waitUntilServing(), qPrintable(m_nodes.back()->log()));
        m_urls.append(urlOfAddress(m_nodes.back()->listening(u"http"_s)));
    }
    QTRY_COMPARE_WITH_TIMEOUT(versionsSpoken(), QList<int>(9, older), patienceMs);
    m_load = std::make_unique<RetryingClients>(m_urls);
}

void RollingUpgradeTest::finalizingIsRefusedWhileAMemberIsOlder()
{
    install(0, newer);
    QVERIFY(succeeds(u"cluster restart n1 --yes"_s));
    const RingctlResult refused = ask(u"cluster finalize --yes"_s);
    QCOMPARE(refused.exitCode, 6);
    QVERIFY2(refused.errors.contains("Upgrade ringnode on n2, n3"), refused.errors);
    const QByteArray status = ask(u"status"_s).output;
    QVERIFY2(status.contains(u" %1-%2"_s.arg(older).arg(newer).toUtf8()), status);
    QVERIFY2(status.contains("An upgrade is under way"), status);
}

void RollingUpgradeTest::upgradedNodesKeepSpeakingTheOlderProtocol()
{
    install(1, newer);
    install(2, newer);
    QVERIFY(succeeds(u"cluster restart --rolling --yes"_s));
    QCOMPARE(versionsSpoken(), QList<int>(9, older));
    QVERIFY(ask(u"status"_s).output.contains("All members are upgraded."));
}

void RollingUpgradeTest::aNodeGoesBackBeforeFinalizing()
{
    for (const int protocol : {older, newer}) {
        install(1, protocol);
        QVERIFY(succeeds(u"cluster restart n2 --yes"_s));
        const QJsonDocument status = QJsonDocument::fromJson(ask(u"status --json"_s).output);
        QCOMPARE(status["members"_L1][1]["newest_protocol"_L1].toInt(), protocol);
        QCOMPARE(status["protocol_in_use"_L1].toInt(), older);
    }
}

void RollingUpgradeTest::finalizingChangesAllLinks()
{
    QCOMPARE(formatOfBackup(1), 2);
    QCOMPARE(schemaOf(0), 4U);
    const int retries = m_load->retries;
    QVERIFY(succeeds(u"cluster finalize --yes"_s));
    QTRY_COMPARE_WITH_TIMEOUT(versionsSpoken(), QList<int>(9, newer), patienceMs);
    QCOMPARE(m_load->retries, retries);
    QVERIFY(ask(u"cluster finalize"_s).output.contains("already uses"));
    QTRY_COMPARE_WITH_TIMEOUT(schemaOf(0), 5U, patienceMs);
}

void RollingUpgradeTest::onlyAFinalizedClusterTakesItsBackups()
{
    QCOMPARE(formatOfBackup(2), 4);
    RingnodeProcess other(RingnodeProcess::alone(u"other"_s, path(9, ""))
                          << u"--offer-protocol"_s << QString::number(older));
    QVERIFY2(other.waitUntilServing(), qPrintable(other.log()));
    for (const QString& option : {u"--dry-run"_s, u"--yes"_s}) {
        const RingctlResult refused = ringctl({u"restore"_s, m_folder.filePath(u"backups"_s), option}, {},
                                              urlOfAddress(other.listening(u"http"_s)).toString());
        QVERIFY2(refused.exitCode == 6 && refused.errors.contains("too old for this data"), refused.errors);
    }
}

void RollingUpgradeTest::aRollingRestartKeepsTheFinalizedProtocol()
{
    const qsizetype starts = m_nodes[2]->log().count(u" listening "_s);
    configure(2, u"write-quorum = 3\n"_s); // as if the cluster had changed W since the node's start
    QVERIFY(succeeds(u"cluster restart --rolling --yes"_s));
    QCOMPARE(versionsSpoken(), QList<int>(9, newer));
    QVERIFY(m_nodes[2]->isRunning()); // the process that the test has started
    QCOMPARE(m_nodes[2]->log().count(u" listening "_s), starts + 1);
}

void RollingUpgradeTest::aNodeKeepsRunningIfItsNextProgramIsUnfit()
{
    const qsizetype starts = m_nodes[0]->log().count(u" listening "_s);
    const auto refusal = [this] { return ask(u"cluster restart --rolling --yes"_s).errors; };
    install(0, older);
    QVERIFY(refusal().contains("but the cluster uses"));
    configure(0, u"no-such-option = 1\n"_s);
    QVERIFY(refusal().contains("no-such-option"));
    configure(0, u"tls-cert = gone.pem\ntls-key = gone.pem\ntls-ca = gone.pem\n"_s);
    QVERIFY(refusal().contains("gone.pem"));
    install(0, newer);
    linkProgram(0, path(0, ".missing"));
    QVERIFY(refusal().contains("cannot be run"));
    linkProgram(0, u"/bin/true"_s);
    QVERIFY(refusal().contains("is not ringnode"));
    linkProgram(0, realProgram);
    QCOMPARE(m_nodes[0]->log().count(u" listening "_s), starts);
}

void RollingUpgradeTest::anotherNodeAtTheAddressOfAMemberDoesNotCount()
{
    MemberSnapshot member;
    member.name = u"far"_s;
    member.httpAddress = m_urls.first().authority();
    std::optional<MemberSurvey> found;
    Surveyor surveyor({member});
    surveyor.survey([&](const ClusterSurvey& survey) { found = survey.members.value(member.name); });
    QTRY_VERIFY_WITH_TIMEOUT(found, patienceMs);
    QVERIFY(!found->answers);
    QCOMPARE(found->problem, u"n1 answers at its address."_s);
}

void RollingUpgradeTest::noAcknowledgedWriteIsLost()
{
    m_load->stop();
    QTRY_VERIFY_WITH_TIMEOUT(m_load->isIdle(), patienceMs);
    qInfo("%lld writes, %d retries", static_cast<long long>(m_load->acknowledged.size()), m_load->retries);
    QVERIFY(m_load->retries > 0);
    QSet<QByteArray> lost;
    for (const Key& key : m_load->acknowledged)
        lost.insert(key.bytes());
    const RingctlResult exported = ask(u"export - --format jsonl"_s);
    QVERIFY2(exported.exitCode == 0, exported.errors);
    for (const QByteArray& line : exported.output.split('\n')) {
        const QByteArray key = QJsonDocument::fromJson(line)["key"_L1].toString().toUtf8();
        if (line.count('"' + key + '"') >= 2) // as the key and as a value
            lost.remove(key);
    }
    QCOMPARE(lost, QSet<QByteArray>());
}

void RollingUpgradeTest::anOlderNodeIsRefusedAfterFinalizing()
{
    install(3, older);
    RingnodeProcess newcomer(argumentsOf(3));
    QVERIFY2(newcomer.waitForLog(u"Upgrade ringnode on n4."_s), qPrintable(newcomer.log()));
}

void RollingUpgradeTest::theRunStopsAtANodeThatDoesNotComeBack()
{
    QFile script(path(1, ".sh")); // passes the check, and then starts no node
    QVERIFY(script.open(QIODevice::WriteOnly) && script.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
    script.write("#!/bin/sh\nexec '" + realProgram.toUtf8() + "' \"$@\" --check\n");
    script.close();
    linkProgram(1, script.fileName());
    const RingctlResult result = ask(u"cluster restart n2 --yes --timeout 1 --json"_s);
    QCOMPARE(result.exitCode, 1);
    const QJsonDocument report = QJsonDocument::fromJson(result.output);
    QCOMPARE(report["outcome"_L1].toString(), u"stopped"_s);
    QVERIFY2(report["message"_L1].toString().startsWith(u"n2 did not come back."_s), result.output);
    QVERIFY(m_nodes[1]->waitForEnd());
    QVERIFY(ask(u"cluster finalize --yes"_s).errors.contains("n2 cannot be reached"));
}

void RollingUpgradeTest::aStoppedNodeAnswersTheRequestInProgress()
{
    const QByteArray health = "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n";
    const auto port = static_cast<quint16>(m_urls.first().port());
    HttpRawClient writer(port);
    HttpRawClient prober(port);
    QCOMPARE(prober.ask(health).status, 200);
    writer.send("PUT /api/v1/kv/last HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n"
                "Expect: 100-continue\r\n\r\n");
    QCOMPARE(writer.next(true).status, 100);

    m_nodes[0]->signal(SIGTERM);
    QVERIFY(m_nodes[0]->waitForLog(u" stopping"_s));
    QCOMPARE(prober.ask(health).status, 503);
    QVERIFY(HttpRawClient(port).waitForEnd());
    const RawAnswer written = writer.ask("ok");
    QCOMPARE(written.status, 200);
    QVERIFY(written.has("Connection: close"));
    QVERIFY(m_nodes[0]->waitForEnd());
    QCOMPARE(m_nodes[0]->exitCode(), 0);
}

QTEST_GUILESS_MAIN(RollingUpgradeTest)
#include "rolling_upgrade_test.moc"
