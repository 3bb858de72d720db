// SPDX-License-Identifier: GPL-3.0-or-later
// The window on three real nodes with TLS and users, each in a network namespace of its own. The tests build
// on each other, and no node is ever restarted.
#include "tests/cluster/closed_nodes.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/access/security_notice.h"
#include "ui/flows/clusters/attach_form.h"
#include "ui/flows/clusters/cluster_finder.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"

#include <QDirIterator>
#include <QSslSocket>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

const QByteArray password = "ada's canary päss";

} // namespace

class ClosedClusterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void theClusterForms();
    void anAddressWithoutASchemeLeadsToTheClosedCluster();
    void theWindowAsksUntilAuthorityAndPasswordAreRight();
    void onlyATokenIsKeptInAPrivateFile();
    void theNextWindowAndTheStartScreenDoNotAskAgain();
    void aReaderIsRefusedOnlyWhatItAsksFor();
    void aReaderIsToldWhatOnlyAdminsMayDo();
    void aCertificateIsRenewedWithoutARestart();
    void signingOutRevokesTheToken();
    void aRemovedUserIsAskedAgain();
    void aCertificateSignsInToo();
    void theClusterOpensWhileItsFirstNodeIsDown();
    void theTopBarWarnsOfAnInsecureNode();
    void theFirstCertificateToExpireIsNamed();

private:
    template <class Widget>
    Widget* part(const char* name) const
    {
        return m_window->findChild<Widget*>(QLatin1String(name));
    }
    // The text of a label or button; empty while it is hidden.
    QString shown(const char* name) const
    {
        const auto* widget = part<QWidget>(name);
        return widget->isVisible() ? widget->property("text").toString() : QString();
    }
    bool isAsking() const { return part<QWidget>("signInPage")->isVisible(); }
    int reachableNodes() const
    {
        const QList<MemberSnapshot>& members = m_window->session().facts().snapshot.members;
        return static_cast<int>(std::ranges::count(members, true, &MemberSnapshot::reachable));
    }
    void openWindow(const QString& url);
    void signIn(const QString& authority, const QByteArray& typed);
    QStringList labelsWith(const QString& words) const;

    QTemporaryDir m_home;
    TestNetwork m_network;
    std::unique_ptr<ClosedNodes> m_nodes;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<RemoteSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void ClosedClusterTest::initTestCase()
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.path()));
    qputenv("DBUS_SESSION_BUS_ADDRESS",
            "unix:path=/dev/null"); // spares the key store of whoever runs the test
    qInfo(m_network.isolate() ? "the nodes run in network namespaces"
                              : "no namespaces here: using 127.0.0.x");
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_nodes = std::make_unique<ClosedNodes>(m_network);
    QVERIFY(m_nodes->start(1));
    QVERIFY(m_nodes->start(2, {}, 3)); // its certificate expires in three days
    QVERIFY(m_nodes->start(3));
}

void ClosedClusterTest::cleanupTestCase()
{
    m_window.reset();
    m_source.reset();
    m_nodes.reset();
}

void ClosedClusterTest::openWindow(const QString& url)
{
    m_window.reset();
    m_source.reset();
    m_source = std::make_unique<RemoteSource>(QUrl(url), cluster_memory::otherNodesOf(QUrl(url)));
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->resize(920, 600);
    m_window->show();
}

void ClosedClusterTest::signIn(const QString& authority, const QByteArray& typed)
{
    part<QLineEdit>("signInAuthority")->setText(authority);
    part<QLineEdit>("signInUser")->setText(u"ada"_s);
    part<QLineEdit>("signInPassword")->setText(QString::fromUtf8(typed));
    QTest::keyClick(part<QLineEdit>("signInPassword"), Qt::Key_Return);
    QTRY_VERIFY_WITH_TIMEOUT(!m_source->access()->isSigningIn(), patienceMs);
}

QStringList ClosedClusterTest::labelsWith(const QString& words) const
{
    QStringList texts;
    for (const QLabel* label : m_window->findChildren<QLabel*>()) {
        if (label->isVisible() && label->objectName() != u"writeEffect" && label->text().contains(words))
            texts.append(label->text());
    }
    return texts;
}

void ClosedClusterTest::theClusterForms()
{
    QTRY_COMPARE_WITH_TIMEOUT(
        m_nodes->asRoot({u"put"_s, u"greeting"_s, u"hello"_s, u"--replace"_s, u"--quorum"_s, u"3"_s})
            .exitCode,
        0, patienceMs);
    QVERIFY(m_nodes->addUser(u"ada"_s, u"reader"_s, password));
    QCOMPARE(m_nodes->asStranger({u"get"_s, u"greeting"_s}).exitCode, 7);
}

void ClosedClusterTest::anAddressWithoutASchemeLeadsToTheClosedCluster()
{
    AttachForm form(*m_theme);
    QSignalSpy attached(&form, &AttachForm::attached);
    form.edit(QUrl(m_nodes->url()).authority());
    QTest::keyClick(form.findChild<QLineEdit*>(), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(attached.size(), 1, patienceMs);
    QCOMPARE(attached.first().first().toUrl(), QUrl(m_nodes->url()));
}

void ClosedClusterTest::theWindowAsksUntilAuthorityAndPasswordAreRight()
{
    openWindow(m_nodes->url());
    QTRY_VERIFY_WITH_TIMEOUT(isAsking(), patienceMs);
    QCOMPARE(m_source->snapshot().problem, u"You are not signed in."_s);
    keepScreenshot(*m_window, u"closed-sign-in"_s);
    const ClosedNodes other(m_network);
    signIn(other.authority(), password);
    QVERIFY2(shown("signInProblem").contains(u"not from this authority"_s),
             qPrintable(shown("signInProblem")));
    signIn(m_nodes->authority(), "a wrong password");
    QCOMPARE(shown("signInProblem"), u"The user or the password is wrong."_s);
    keepScreenshot(*m_window, u"closed-wrong-password"_s);

    QSignalSpy events(m_source.get(), &ClusterSource::eventReceived);
    signIn(m_nodes->authority(), password);
    QCOMPARE(shown("signedInAs"), u"ada · reader"_s);
    QCOMPARE(part<QLineEdit>("signInPassword")->text(), QString());
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 3, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!events.isEmpty(), patienceMs); // the event stream runs over TLS too
    QTRY_COMPARE_WITH_TIMEOUT(shown("expiryNotice"), u"certificate expires in 3 days"_s, patienceMs);
    QCOMPARE(shown("insecureNotice"), QString());
    keepScreenshot(*m_window, u"closed-signed-in"_s);
}

void ClosedClusterTest::onlyATokenIsKeptInAPrivateFile()
{
    QTRY_COMPARE_WITH_TIMEOUT(m_source->access()->login().storage, TokenStorage::File, patienceMs);
    QVERIFY(part<QWidget>("signedInAs")->toolTip().contains(u"no key store"_s));
    QFile token(login_store::tokenFile(m_source->access()->login()));
    QCOMPARE(token.permissions(), QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser);
    QVERIFY(token.open(QIODevice::ReadOnly));
    const QByteArray secret = token.readAll();
    for (QDirIterator files(m_home.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        QFile file(files.next());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray content = file.readAll();
        QVERIFY2(!content.contains("canary"), qPrintable(file.fileName()));
        QCOMPARE(content.contains(secret), file.fileName() == token.fileName());
    }
}

void ClosedClusterTest::theNextWindowAndTheStartScreenDoNotAskAgain()
{
    openWindow(m_nodes->url());
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 3, patienceMs);
    QVERIFY(!isAsking());

    // Each card has its own login, also beside a window that is signed in.
    cluster_memory::rememberAttached({QUrl(m_nodes->url(1)), u"with a login"_s, {}});
    cluster_memory::rememberAttached({QUrl(m_nodes->url(2)), u"without one"_s, {}});
    ClusterFinder finder;
    finder.start();
    const auto stateOf = [&](int node) {
        const KnownCluster* cluster = finder.clusterAt(m_nodes->url(node));
        return cluster != nullptr ? cluster->state : KnownCluster::State::Asking;
    };
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(1), KnownCluster::State::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(2), KnownCluster::State::Closed, patienceMs);
}

void ClosedClusterTest::aReaderIsRefusedOnlyWhatItAsksFor()
{
    const QString refusal = u"needs the role"_s;
    for (const PageSpec& page : allPages()) {
        m_window->openPage(page.id);
        QVERIFY(QSignalSpy(&m_window->session(), &Session::factsChanged).wait(patienceMs));
        keepScreenshot(*m_window, u"closed-reader-"_s + page.id);
        QCOMPARE(labelsWith(refusal), QStringList());
    }
    m_window->openPage(u"logs"_s);
    QTRY_COMPARE_WITH_TIMEOUT(labelsWith(refusal).size(), 1, patienceMs);
    QCOMPARE(labelsWith(refusal).first().count(refusal), 1); // once, and not for each node
    keepScreenshot(*m_window, u"closed-reader-logs"_s);

    m_window->openPage(u"live"_s);
    part<QLineEdit>("writeKey")->setText(u"greeting"_s);
    QTest::keyClicks(part<QWidget>("writeValue"), u"bye"_s);
    QVERIFY(!part<QPushButton>("writeData")->isEnabled());
    QVERIFY(part<QPushButton>("writeData")->toolTip().contains(refusal));
    QVERIFY(part<QLabel>("writeEffect")->accessibleName().contains(u"has the role reader"_s));
    keepScreenshot(*m_window, u"closed-reader-write"_s);
    QVERIFY(!isAsking());
}

void ClosedClusterTest::aReaderIsToldWhatOnlyAdminsMayDo()
{
    m_window->openPage(u"stories"_s, u"split"_s);
    QTRY_COMPARE_WITH_TIMEOUT(labelsWith(u"only an admin"_s).size(), 1, patienceMs);
    m_window->openPage(u"faults"_s);
    QTRY_COMPARE_WITH_TIMEOUT(labelsWith(u"Only an admin may see"_s).size(), 1, patienceMs);
    const auto* roundTrips = part<QTableView>("linkMatrix");
    QVERIFY(roundTrips->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(roundTrips->model()->index(0, 1).data().toDouble() > 0, patienceMs);

    for (const char* name :
         {"addSamples", "toggleTraffic", "toggleCheck", "newKey", "importKeys", "backUp"}) {
        const auto* control = m_window->findChild<QObject*>(QLatin1String(name));
        QVERIFY2(!control->property("enabled").toBool(), name);
        QVERIFY2(control->property("toolTip").toString().contains(u"has the role reader"), name);
    }
    m_window->openPage(u"plan"_s);
    QTRY_COMPARE_WITH_TIMEOUT(labelsWith(u"but not commit it"_s).size(), 1, patienceMs);

    part<QAction>("restartAllNodes")->trigger();
    QVERIFY(shown("restartStatus").startsWith(u"Only an admin"_s));
    QVERIFY(!part<QPushButton>("startRestart")->isEnabled());
    keepScreenshot(*part<QWidget>("restartStatus")->window(), u"closed-reader-restart"_s);
    part<QPushButton>("cancelRestart")->click();
}

void ClosedClusterTest::aCertificateIsRenewedWithoutARestart()
{
    QTRY_VERIFY_WITH_TIMEOUT(!shown("expiryNotice").isEmpty(), patienceMs);
    QCOMPARE(m_nodes->pki(u"renew"_s, {u"n2"_s}).exitCode, 0);
    m_nodes->node(2).signal(SIGHUP);
    const auto daysOfServedCertificate = [this]() -> qint64 {
        QSslSocket socket;
        socket.setSslConfiguration((*Credentials::load({m_nodes->authority(), {}, {}}))->tls());
        const QUrl url(m_nodes->url(2));
        socket.connectToHostEncrypted(url.host(), static_cast<quint16>(url.port()));
        return socket.waitForEncrypted()
                   ? QDateTime::currentDateTime().daysTo(socket.peerCertificate().expiryDate())
                   : 0;
    };
    QTRY_VERIFY_WITH_TIMEOUT(daysOfServedCertificate() > 14, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(shown("expiryNotice"), QString(), patienceMs);
    QVERIFY(m_nodes->node(2).isRunning());
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 3, patienceMs);
}

void ClosedClusterTest::signingOutRevokesTheToken()
{
    const Login login = m_source->access()->login();
    const auto isListed = [&] {
        return m_nodes->asRoot({u"token"_s, u"list"_s}).output.contains(login.tokenId.toUtf8());
    };
    QVERIFY(isListed());
    part<QAction>("signOut")->trigger();
    QVERIFY(isAsking());
    QCOMPARE(shown("signedInAs"), QString());
    QVERIFY(!QFile::exists(login_store::tokenFile(login)));
    QTRY_VERIFY_WITH_TIMEOUT(!isListed(), patienceMs);

    std::optional<ClientResult<ClientStats>> answer; // the pages' open connections serve nothing more
    m_source->clientOf(u"n2"_s).stats(this, [&](const ClientResult<ClientStats>& stats) { answer = stats; });
    QTRY_VERIFY_WITH_TIMEOUT(answer.has_value(), patienceMs);
    QVERIFY(!*answer && answer->error().message.contains(u"not signed in"_s));

    QCOMPARE(part<QLineEdit>("signInAuthority")->text(), m_nodes->authority());
    signIn(m_nodes->authority(), password);
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 3, patienceMs);
}

void ClosedClusterTest::aRemovedUserIsAskedAgain()
{
    QCOMPARE(m_nodes->asRoot({u"user"_s, u"remove"_s, u"ada"_s, u"--yes"_s}).exitCode, 0);
    QTRY_VERIFY_WITH_TIMEOUT(isAsking(), patienceMs);
    QVERIFY2(shown("signInProblem").contains(u"no longer accepts"_s), qPrintable(shown("signInProblem")));
    keepScreenshot(*m_window, u"closed-revoked"_s);
    qputenv("RINGCTL_PASSWORD", password);
    for (int node = 1; node <= 3; ++node) {
        const QStringList get{u"get"_s, u"greeting"_s, u"--user"_s, u"ada"_s, u"--url"_s, m_nodes->url(node)};
        // QTRY would sign in again after its success, and a node slows repeated failures down.
        QVERIFY(QTest::qWaitFor([&] { return m_nodes->asStranger(get).exitCode == 7; }, patienceMs));
    }
}

void ClosedClusterTest::aCertificateSignsInToo()
{
    part<QWidget>("signInProof")->findChildren<QPushButton*>().last()->click();
    part<QLineEdit>("signInCertificate")->setText(m_nodes->file(u"root.crt"_s));
    keepScreenshot(*m_window, u"closed-certificate"_s);
    QSignalSpy events(m_source.get(), &ClusterSource::eventReceived);
    part<QPushButton>("signIn")->click();
    QTRY_COMPARE_WITH_TIMEOUT(shown("signedInAs"), u"root · admin"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 3, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!events.isEmpty(), patienceMs);
    m_window->openPage(u"faults"_s); // an admin learns the other reason
    QTRY_COMPARE_WITH_TIMEOUT(labelsWith(u"--enable-fault-injection"_s).size(), 1, patienceMs);
}

void ClosedClusterTest::theClusterOpensWhileItsFirstNodeIsDown()
{
    cluster_memory::rememberAttached(attachedClusterOf(QUrl(m_nodes->url()), m_source->snapshot()));
    m_nodes->node(1).signal(SIGKILL);
    QTRY_VERIFY_WITH_TIMEOUT(!m_nodes->node(1).isRunning(), patienceMs);
    openWindow(m_nodes->url());
    QTRY_COMPARE_WITH_TIMEOUT(shown("signedInAs"), u"root · admin"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(), 2, patienceMs);

    ClusterFinder finder;
    finder.start();
    QTRY_VERIFY_WITH_TIMEOUT(finder.clusterAt(m_nodes->url()) != nullptr, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(headlineOf(*finder.clusterAt(m_nodes->url())), u"Running, 2 of 3 nodes up"_s,
                              patienceMs);
}

void ClosedClusterTest::theTopBarWarnsOfAnInsecureNode()
{
    RingnodeProcess open(RingnodeProcess::alone(u"open"_s, m_nodes->file(u"open"_s)) << u"--insecure"_s);
    QVERIFY(open.waitUntilServing());
    openWindow(u"http://"_s + open.listening(u"http"_s));
    QTRY_COMPARE_WITH_TIMEOUT(shown("insecureNotice"), u"insecure"_s, patienceMs);
    QCOMPARE(shown("signedInAs"), QString());
    keepScreenshot(*m_window, u"closed-insecure"_s);
}

void ClosedClusterTest::theFirstCertificateToExpireIsNamed()
{
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1'000'000'000);
    const auto inHours = [&now](int hours) {
        return NodeSecurity{true, false, now.toSecsSinceEpoch() + hours * 3600};
    };
    QCOMPARE(expiryNotice({{u"n1"_s, inHours(14 * 24 + 1)}, {u"open"_s, {}}}, now).text, QString());
    QCOMPARE(expiryNotice({{u"n1"_s, inHours(14 * 24)}}, now).text, u"certificate expires in 14 days"_s);
    QCOMPARE(expiryNotice({{u"n1"_s, inHours(-1)}}, now).text, u"certificate has expired"_s);
    QVERIFY(expiryNotice({{u"n1"_s, inHours(-1)}}, now).detail.contains(u"expired on"_s));
    const SecurityNotice notice = expiryNotice({{u"n1"_s, inHours(50)}, {u"n2"_s, inHours(5)}}, now);
    QCOMPARE(notice.text, u"certificate expires within a day"_s);
    QVERIFY(notice.detail.contains(u"of n2"_s));
}

QTEST_MAIN(ClosedClusterTest)
#include "closed_cluster_test.moc"

#include <QTableView>
