// SPDX-License-Identifier: GPL-3.0-or-later
// The pages Users and Settings on real nodes: first one closed node, then a local cluster of three. The tests
// build on each other.
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/launch/local/ports.h"
#include "tests/cluster/closed_nodes.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/clusters/forget_login.h"
#include "ui/pages/settings/settings_words.h"
#include "ui/pages/settings/users/account_words.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/command/command_link.h"

#include <QClipboard>
#include <QLabel>
#include <QLineEdit>

using namespace ringmaster;
using namespace Qt::StringLiterals;

#define WAIT_FOR(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, patienceMs)

class AdminPagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void removingOneselfOrTheLastAdminIsExplained();
    void nodesThatDifferGetRowsOfTheirOwn();

    void aNewNodeHasNothingToFinalize();
    void rootAddsAUserWithAGrantAndAToken();
    void aNewUserIsSignedInAtOnce();
    void aUserChangesThePasswordOnlyWithThePresentOne();
    void aUserMakesATokenWithThePassword();
    void forgettingRevokesTheTokenOrSaysWhyNot();

    void anOpenClusterSaysWhyItHasNoUsers();
    void aRollingRestartTurnsOnRedisAndTheChangeLog();
    void ringctlTurnsThemOff();
    void aPlanChangesTheReplication();
    void aStrictPrefixIsAddedAndRemoved();
    void aWildcardInAPrefixIsAddedOnlyAfterAQuestion();

private:
    // Returns the visible widget of this name, or null.
    template <class Widget = QWidget>
    Widget* part(const char* name) const
    {
        const QList<Widget*> all = m_window->findChildren<Widget*>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    QString shown(const char* name) const
    {
        return part(name) ? part(name)->property("text").toString() : QString();
    }
    // A button is disabled while the request before it is under way, and would ignore the click.
    void click(const char* name) const
    {
        WAIT_FOR(part(name) && part(name)->isEnabled());
        part<QPushButton>(name)->click();
    }
    void type(const char* name, const QString& text) const { part<QLineEdit>(name)->setText(text); }
    QString table(const char* name) const;
    void open(std::unique_ptr<ClusterSource> source);
    int whoAmIExit(const QByteArray& password) const;

    QTemporaryDir m_home;
    TestNetwork m_network;
    std::unique_ptr<ClosedNodes> m_nodes;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ClusterSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void AdminPagesTest::initTestCase()
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.path()));
    qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
    qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/dev/null"); // spares the user's key store
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_nodes = std::make_unique<ClosedNodes>(m_network);
    QVERIFY(m_nodes->start(1, {u"--replicas"_s, u"1"_s}));
}

void AdminPagesTest::cleanupTestCase()
{
    m_window.reset();
    m_source.reset();
    m_nodes.reset();
    ringctl({u"cluster"_s, u"stop"_s, u"--dir"_s, m_home.filePath(u"local"_s)});
}

QString AdminPagesTest::table(const char* name) const
{
    QString text;
    for (const TextRow& row : part<TextTable>(name)->rows()) {
        for (const TextCell& cell : row.cells)
            text += cell.text + u'|';
        text += u'\n';
    }
    return text;
}

void AdminPagesTest::open(std::unique_ptr<ClusterSource> source)
{
    m_window.reset();
    m_source = std::move(source);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->resize(1366, 768);
    m_window->show();
}

int AdminPagesTest::whoAmIExit(const QByteArray& password) const
{
    qputenv("RINGCTL_PASSWORD", password);
    return m_nodes->asStranger({u"whoami"_s, u"--user"_s, u"ada"_s}).exitCode;
}

void AdminPagesTest::removingOneselfOrTheLastAdminIsExplained()
{
    const ClientUser ada{.user = u"ada"_s, .role = UserRole::Admin, .grants = {}};
    Accounts accounts{.self = ada, .ownTokenId = {}, .users = {ada}, .tokens = {}};
    QCOMPARE(removalOfUser(accounts, ada).question, u"Remove the user ada?"_s);
    QVERIFY(removalOfUser(accounts, ada).consequence.contains(u"You are signed in as ada"_s));
    QVERIFY(removalOfUser(accounts, ada).consequence.contains(u"last admin"_s));
    QVERIFY(warningOfNewRole(accounts, ada, UserRole::Reader).contains(u"last admin"_s));
    accounts.users.append({.user = u"bob"_s, .role = UserRole::Admin, .grants = {}});
    QVERIFY(!removalOfUser(accounts, ada).consequence.contains(u"last admin"_s));
    QCOMPARE(warningOfNewRole(accounts, accounts.users.last(), UserRole::Reader), QString());
}

void AdminPagesTest::nodesThatDifferGetRowsOfTheirOwn()
{
    const NodeFeatures plain{.stats = {}, .historyKept = 0};
    const NodeFeatures stuck{
        .stats = {{u"kafka"_s, QJsonObject{{u"topic"_s, u"t"_s}, {u"problem"_s, u"no broker"_s}}}},
        .historyKept = 0};
    const QList<TextRow> rows =
        featureRows({u"n1"_s, u"n2"_s, u"n3"_s}, {{u"n1"_s, plain}, {u"n2"_s, stuck}, {u"n3"_s, plain}});
    QCOMPARE(rows.size(), 5);
    QCOMPARE(rows.at(0).cells.at(1).text, u"all"_s);
    QCOMPARE(rows.at(2).cells.at(1).text, u"n1, n3"_s);
    QCOMPARE(rows.at(3).cells.at(2).text, u"cannot deliver to t: no broker"_s);
}

void AdminPagesTest::aNewNodeHasNothingToFinalize()
{
    open(std::make_unique<RemoteSource>(QUrl(m_nodes->url())));
    WAIT_FOR(part("signInPage"));
    m_source->access()->signIn({.files = {m_nodes->authority(), m_nodes->file(u"root.crt"_s), {}}});
    WAIT_FOR(m_window->session().facts().snapshot.connected);
    m_window->openPage(u"settings"_s);
    WAIT_FOR(shown("upgradeWords").startsWith(u"No upgrade"));
    QVERIFY(!part("finalizeUpgrade")->isEnabled());
}

void AdminPagesTest::rootAddsAUserWithAGrantAndAToken()
{
    m_window->openPage(u"users"_s);
    WAIT_FOR(table("certificateTable").count(u'\n') == 3); // of the node, the authority and root
    QVERIFY(!part("changePassword")->isEnabled());
    click("addUser");
    type("accountName", u"shop"_s);
    click("storeAccount");
    WAIT_FOR(table("userTable") == u"shop|writer|no||\n");
    click("addGrant");
    type("grantPrefix", u"cart:"_s);
    click("storeAccount");
    WAIT_FOR(table("grantTable") == u"cart:|writer|\n");
    click("addToken");
    type("tokenLabel", u"checkout"_s);
    click("storeAccount");
    WAIT_FOR(part("tokenSecret"));
    click("copyToken");
    QCOMPARE(QGuiApplication::clipboard()->text(), shown("tokenSecret"));
    keepScreenshot(*part("tokenSecret")->window(), u"users-secret"_s);
    part("tokenSecret")->window()->close();
    WAIT_FOR(table("tokenTable").startsWith(u"shop|checkout|"));
    keepScreenshot(*m_window, u"users-admin"_s);

    part<TextTable>("tokenTable")->selectRow(0);
    click("revokeToken");
    QVERIFY(part("dangerPrompt")->windowTitle().endsWith(u" of shop?"));
    click("agree");
    WAIT_FOR(table("tokenTable").isEmpty());
    click("removeUser");
    click("agree");
    WAIT_FOR(table("userTable").isEmpty());
}

void AdminPagesTest::aNewUserIsSignedInAtOnce()
{
    click("addUser");
    type("accountName", u"ada"_s);
    type("accountPassword", u"first canary"_s);
    type("accountPasswordAgain", u"first canar"_s);
    click("addAndSignIn");
    QCOMPARE(shown("accountProblem"), u"The passwords differ."_s);
    const QString command = part("accountPrompt")->findChild<CommandLink*>()->command();
    QVERIFY2(command.contains(u"user add --role writer ada"_s) && !command.contains(u"canar"_s),
             qPrintable(command));
    keepScreenshot(*part("accountPrompt"), u"users-add"_s);
    type("accountPasswordAgain", u"first canary"_s);
    click("addAndSignIn");
    WAIT_FOR(shown("signedInAs") == u"ada · writer");
    WAIT_FOR(part("tokenTable") && table("tokenTable").startsWith(u"ada|this window|"));
    for (const char* name : {"addUser", "changeUser", "removeUser", "addGrant"})
        QVERIFY2(!part(name)->isEnabled() && part(name)->toolTip().contains(u"admin"_s), name);
    keepScreenshot(*m_window, u"users-writer"_s);
}

void AdminPagesTest::aUserChangesThePasswordOnlyWithThePresentOne()
{
    click("changePassword");
    type("presentPassword", u"a wrong one"_s);
    type("accountPassword", u"second canary"_s);
    type("accountPasswordAgain", u"second canary"_s);
    click("storeAccount");
    WAIT_FOR(shown("accountProblem").contains(u"present password is wrong"_s));
    QCOMPARE(whoAmIExit("second canary"), 7);
    type("presentPassword", u"first canary"_s);
    click("storeAccount");
    WAIT_FOR(!part("accountPrompt"));
    QCOMPARE(whoAmIExit("first canary"), 7);
    QCOMPARE(whoAmIExit("second canary"), 0);

    const QStringList change{u"user"_s, u"password"_s, u"--password-file"_s, u"-"_s};
    QCOMPARE(m_nodes->asRoot(change, "of no user\n").exitCode, 6);
    QCOMPARE(m_nodes->asStranger(change + QStringList{u"--user"_s, u"ada"_s}, "short\n").exitCode, 1);
    QCOMPARE(m_nodes->asStranger(change + QStringList{u"--user"_s, u"ada"_s}, "third canary\n").exitCode, 0);
    QCOMPARE(whoAmIExit("third canary"), 0);
}

void AdminPagesTest::aUserMakesATokenWithThePassword()
{
    click("addToken");
    type("accountPassword", u"a wrong one"_s);
    click("storeAccount");
    WAIT_FOR(shown("accountProblem") == u"The password is wrong.");
    type("accountPassword", u"third canary"_s);
    click("storeAccount");
    WAIT_FOR(part("tokenSecret"));
    part("tokenSecret")->window()->close();
    WAIT_FOR(table("tokenTable").count(u'\n') == 2);
}

void AdminPagesTest::forgettingRevokesTheTokenOrSaysWhyNot()
{
    WAIT_FOR(m_source->access()->login().storage == TokenStorage::File);
    const Login login = m_source->access()->login();
    QString said;
    const auto keep = [&said](const QString& message) { said = message; };
    forgetLogin(m_nodes->url(), {QUrl(m_nodes->url())}, this, keep);
    WAIT_FOR(said.contains(u"no longer valid"_s));
    QVERIFY(!m_nodes->asRoot({u"token"_s, u"list"_s}).output.contains(login.tokenId.toUtf8()));
    QVERIFY(!QFile::exists(login_store::tokenFile(login)));

    const QString place = m_nodes->url();
    login_store::save(place, login, u"token"_s);
    WAIT_FOR(login_store::find(place).storage == TokenStorage::File);
    m_nodes->node(1).signal(SIGKILL);
    forgetLogin(place, {QUrl(place)}, this, keep);
    WAIT_FOR(said.endsWith(u"ringctl token revoke "_s + login.tokenId));
    QCOMPARE(login_store::find(place).tokenId, QString());
}

void AdminPagesTest::anOpenClusterSaysWhyItHasNoUsers()
{
    LocalClusterSpec spec;
    spec.folder = m_home.filePath(u"local"_s);
    spec.basePort = 0;
    spec.extraArguments = {u"--replicas"_s, u"2"_s, u"--read-quorum"_s, u"1"_s, u"--write-quorum"_s, u"1"_s,
                           u"--history"_s,  u"4"_s, u"--tokens"_s,      u"8"_s};
    spec.program = programPath("ringnode");
    open(std::make_unique<LocalSource>(spec));
    WAIT_FOR(m_source->phase() == ClusterSource::Phase::Running && m_source->snapshot().connected);
    m_window->openPage(u"users"_s);
    QVERIFY(part("tryClosedCluster"));
    keepScreenshot(*m_window, u"users-open"_s);
}

void AdminPagesTest::aRollingRestartTurnsOnRedisAndTheChangeLog()
{
    m_window->openPage(u"settings"_s);
    WAIT_FOR(table("featureTable").contains(u"History|all|keeps 4 earlier versions"_s));
    WAIT_FOR(shown("upgradeWords").startsWith(u"No upgrade"));
    QVERIFY(!part("finalizeUpgrade")->isEnabled());
    click("toggleRedis");
    type("option-change-log", u"64M"_s);
    click("proceedJob");
    WAIT_FOR(part("proceedJob")->isEnabled());
    QVERIFY2(shown("jobState").startsWith(u"The plan has 4 steps"),
             qPrintable(shown("jobState") + shown("jobProblem")));
    click("proceedJob");
    WAIT_FOR(m_window->session().jobs().run()->state() == JobRun::State::Done);
    m_window->openPage(u"settings"_s);
    WAIT_FOR(table("featureTable").contains(u"Change log|all|keeps the latest 64 MiB"_s));
    for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s}) {
        // The job has restarted the node, and the window finds the new process a moment later.
        WAIT_FOR(!m_source->redisAddressOf(node).isEmpty());
        QVERIFY(!canListen(m_source->redisAddressOf(node)));
        WAIT_FOR(table("redisTable").contains(redisCliLine(m_source->redisAddressOf(node))));
    }
    keepScreenshot(*m_window, u"settings-on"_s);
}

void AdminPagesTest::ringctlTurnsThemOff()
{
    const QString address = m_source->redisAddressOf(u"n1"_s);
    const QStringList configure{u"cluster"_s, u"configure"_s, u"--yes"_s, u"--dir"_s, m_source->place()};
    QCOMPARE(ringctl(configure + QStringList{u"--redis"_s, u"maybe"_s}).exitCode, 2);
    QCOMPARE(ringctl(configure + QStringList{u"--change-log"_s, u"much"_s}).exitCode, 2);
    QCOMPARE(ringctl(configure + QStringList{u"--redis"_s, u"off"_s, u"--change-log"_s, u"0"_s}).exitCode, 0);
    QVERIFY(canListen(address));
    WAIT_FOR(table("featureTable").contains(u"Change log|all|off"_s));
    WAIT_FOR(!part("redisTable"));
}

void AdminPagesTest::aPlanChangesTheReplication()
{
    const QString url = m_source->client().nodes().first().toString();
    for (int key = 0; key < 6; ++key)
        QCOMPARE(ringctl({u"put"_s, u"k%1"_s.arg(key), u"v"_s}, {}, url).exitCode, 0);
    const auto enter = [this](const char* name, const char* number) {
        part<QLineEdit>(name)->selectAll();
        QTest::keyClicks(part(name), QLatin1String(number));
    };
    enter("settingR", "3");
    QVERIFY(!part("planSettings")->isEnabled());
    QVERIFY(shown("settingsMeaning").contains(u"from 1 to 2"_s));
    enter("settingN", "3");
    enter("settingR", "2");
    enter("settingW", "2");
    QTest::keyClick(part("settingW"), Qt::Key_Return);
    WAIT_FOR(part("planProceed") && part("planProceed")->isEnabled());
    keepScreenshot(*m_window, u"settings-plan"_s);
    click("planProceed");
    WAIT_FOR(m_source->snapshot().replicas == 3 && m_source->snapshot().writeQuorum == 2);
    const auto holdsAll = [](const MemberSnapshot& member) { return member.keys == 6; };
    WAIT_FOR(std::ranges::all_of(m_source->snapshot().members, holdsAll));
    keepScreenshot(*m_window, u"settings-committed"_s);
}

void AdminPagesTest::aStrictPrefixIsAddedAndRemoved()
{
    m_window->openPage(u"settings"_s);
    type("newPrefix", u"k"_s);
    click("addStrictPrefix");
    WAIT_FOR(shown("prefixOutcome").contains(u"Keys exist"_s));
    type("newPrefix", u"lock/"_s);
    click("addStrictPrefix");
    WAIT_FOR(m_source->snapshot().strict.covers("lock/a") && part("removeStrictPrefix")->isEnabled());
    click("removeStrictPrefix");
    m_window->findChildren<DangerPrompt*>().last()->accept();
    type("newPrefix", u"next/"_s);
    WAIT_FOR(m_source->snapshot().strict.isEmpty() && part("addStrictPrefix")->isEnabled());
    QCOMPARE(shown("newPrefix"), u"next/"_s);
}

void AdminPagesTest::aWildcardInAPrefixIsAddedOnlyAfterAQuestion()
{
    QTRY_VERIFY(!m_window->findChild<DangerPrompt*>());
    type("newPrefix", u"lock*"_s);
    click("addStrictPrefix");
    auto* question = m_window->findChild<DangerPrompt*>();
    QVERIFY(question && question->windowTitle().startsWith(u"Do you mean"));
    question->accept();
    WAIT_FOR(m_source->snapshot().strict.covers("lock*1"));
    QVERIFY(ringctlLine(*m_source, {u"strict"_s, u"add"_s, u"lock*"_s}).contains(u" --literal"));
    QVERIFY(ringctlLine(*m_source, {u"keys"_s, u"--prefix"_s, u"a,b"_s}).contains(u" --literal"));
    QVERIFY(!ringctlLine(*m_source, {u"keys"_s, u"--prefix"_s, u"lock/"_s}).contains(u" --literal"));
}

QTEST_MAIN(AdminPagesTest)
#include "admin_pages_test.moc"
