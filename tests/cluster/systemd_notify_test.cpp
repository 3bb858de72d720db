// SPDX-License-Identifier: GPL-3.0-or-later
// What ringnode tells systemd, read from a socket that stands in for systemd. tests/repo/packaging uses a
// real one.
#include "app/ringnode/systemd/journal_sink.h"
#include "app/ringnode/systemd/long_step.h"
#include "app/ringnode/systemd/service_notifier.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"

#include <QTemporaryDir>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

// Receives the notifications of this process and of the processes that it starts.
class NotifySocket {
public:
    enum class Name { Path, Abstract };

    explicit NotifySocket(Name name = Name::Path)
    {
        const QByteArray path =
            (name == Name::Abstract ? "@" : "") + m_folder.filePath(u"notify"_s).toLocal8Bit();
        sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
        qstrncpy(address.sun_path, path.constData(), sizeof address.sun_path);
        if (name == Name::Abstract)
            address.sun_path[0] = '\0';
        const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
        if (::bind(m_socket, reinterpret_cast<sockaddr*>(&address), length) == 0)
            qputenv("NOTIFY_SOCKET", path);
    }
    ~NotifySocket()
    {
        qunsetenv("NOTIFY_SOCKET");
        ::close(m_socket);
    }

    // The assignments received so far that begin with `prefix`.
    QByteArrayList received(const QByteArray& prefix)
    {
        char message[4096];
        for (ssize_t size = 0; (size = ::recv(m_socket, message, sizeof message, MSG_DONTWAIT)) > 0;)
            m_received += QByteArray(message, size).split('\n');
        QByteArrayList found = m_received;
        found.removeIf([&](const QByteArray& each) { return !each.startsWith(prefix); });
        return found;
    }
    bool waitFor(const QByteArray& prefix, qsizetype times = 1)
    {
        return QTest::qWaitFor([&] { return received(prefix).size() >= times; }, patienceMs);
    }

private:
    QTemporaryDir m_folder;
    int m_socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    QByteArrayList m_received;
};

} // namespace

class SystemdNotifyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeReportsItsLife();
    void aServiceThatCannotServeBecomesReadyAnyway();
    void theSocketMayHaveAnAbstractName();
    void aBusyStepExtendsTheTimeOut();
    void anEntryHasItsLevelAndFields();
    void anInheritedVariableDoesNotRedirectTheLog();
};

void SystemdNotifyTest::aNodeReportsItsLife()
{
    NotifySocket systemd;
    QTemporaryDir data;
    RingnodeProcess node(RingnodeProcess::alone(u"n1"_s, data.path()));
    QVERIFY(systemd.waitFor("READY=1"));
    QCOMPARE(systemd.received("STATUS=").first(), "STATUS=Opening the data folder");
    QVERIFY(systemd.waitFor("STATUS=Serving on 127.0.0.1:"));
    QVERIFY(systemd.received("STATUS=").last().endsWith("members reachable: 1 of 1"));

    node.signal(SIGHUP);
    QVERIFY(systemd.waitFor("WATCHDOG=1", systemd.received("WATCHDOG=1").size() + 2));

    node.signal(SIGTERM);
    QVERIFY(systemd.waitFor("STOPPING=1"));
    QVERIFY(node.waitForEnd());
    QCOMPARE(node.exitCode(), 0);
    QCOMPARE(systemd.received("READY=1").size(), 1);
}

void SystemdNotifyTest::aServiceThatCannotServeBecomesReadyAnyway()
{
    NotifySocket systemd;
    const cli::ServiceNotifier notifier(
        [] {
            return cli::ServiceStatus{false, u"refused\nMAINPID=1"_s};
        },
        200ms);
    QVERIFY(systemd.waitFor("READY=1"));
    QCOMPARE(systemd.received("STATUS="), QByteArrayList{"STATUS=refused MAINPID=1"});
}

void SystemdNotifyTest::theSocketMayHaveAnAbstractName()
{
    NotifySocket systemd(NotifySocket::Name::Abstract);
    cli::notifySystemd("READY=1");
    QCOMPARE(systemd.received("READY="), QByteArrayList{"READY=1"});
}

void SystemdNotifyTest::aBusyStepExtendsTheTimeOut()
{
    NotifySocket systemd;
    const cli::LongStep step(u"Working"_s, 50ms);
    const QDeadlineTimer deadline(patienceMs);
    while (systemd.received("EXTEND_TIMEOUT_USEC=").size() < 2) // busy, and without an event loop
        QVERIFY(!deadline.hasExpired());
}

void SystemdNotifyTest::anEntryHasItsLevelAndFields()
{
    const LogEntry entry{
        Severity::Warning, "link-down", u"lost {peer}"_s, {{"peer", u"n2"_s}, {"took-us", 7}}};
    const QByteArrayList expected{"MESSAGE=lost n2 took-us=7",  "PRIORITY=4",
                                  "SYSLOG_IDENTIFIER=ringnode", "RINGMASTER_NODE=n1",
                                  "RINGMASTER_EVENT=link-down", "RINGMASTER_FIELD_PEER=n2",
                                  "RINGMASTER_FIELD_TOOK_US=7"};
    QCOMPARE(cli::journalFieldsOf(entry, u"ringnode"_s, u"n1"_s), expected);
}

void SystemdNotifyTest::anInheritedVariableDoesNotRedirectTheLog()
{
    qputenv("JOURNAL_STREAM", "8:12345");
    QTemporaryDir data;
    RingnodeProcess node(RingnodeProcess::alone(u"n1"_s, data.path()));
    qunsetenv("JOURNAL_STREAM");
    QVERIFY(node.waitUntilServing());
}

QTEST_GUILESS_MAIN(SystemdNotifyTest)
#include "systemd_notify_test.moc"
