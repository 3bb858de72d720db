// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of "ringctl proxy" without a cluster: templates, the choice of members, the file and the command.
#include "nodecore/admin/proxy/backend_table.h"
#include "nodecore/admin/proxy/built_in_templates.h"
#include "nodecore/admin/proxy/config_installer.h"
#include "tests/support/paths/paths.h"

#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

using namespace ringmaster;
using namespace ringmaster::proxy;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

TemplateValues twoMembers()
{
    return {.cluster = u"demo"_s,
            .listen = u"127.0.0.1:8100"_s,
            .listenCert = {},
            .authority = u"/ca.crt"_s,
            .members = {{u"n1"_s, u"db1:1"_s, u"db1"_s, u"1"_s, u"east"_s},
                        {u"n2"_s, u"[::1]:2"_s, u"::1"_s, u"2"_s, {}}}};
}

// Returns the configuration, or the error's message.
QString rendered(const QByteArray& text, const TemplateValues& values = twoMembers())
{
    const auto result = ConfigTemplate::parse(text, u"t"_s).and_then([&values](const ConfigTemplate& parsed) {
        return parsed.render(values);
    });
    return result ? QString::fromUtf8(*result) : result.error().message;
}

QUrl urlOfMember(int number)
{
    return QUrl(u"http://db%1:8101"_s.arg(number));
}

// The members n1 to n<count>, as n1 lists them.
ClusterSnapshot listOf(int count)
{
    ClusterSnapshot list;
    list.cluster = u"demo"_s;
    list.answeredBy = u"n1"_s;
    for (int i = 1; i <= count; ++i) {
        MemberSnapshot& member = list.members.emplaceBack();
        member.name = u"n%1"_s.arg(i);
        member.actor = ActorId{static_cast<quint64>(i)};
        member.state = MemberState::Ready;
        member.httpAddress = urlOfMember(i).authority();
        member.tokens = 1;
    }
    return list;
}

NodeResult healthOf(const QString& node, const char* status = "ok")
{
    return NodeAnswer{200, R"({"node": ")" + node.toUtf8() + R"(", "status": ")" + status + "\"}"};
}

BackendTable healthyTable(int count)
{
    BackendTable table({urlOfMember(1)});
    (void)table.setMembers(urlOfMember(1), listOf(count));
    for (const QString& member : table.membersToCheck().keys())
        table.noteCheck(member, healthOf(member));
    return table;
}

QString backendsOf(const BackendTable& table)
{
    QStringList names;
    for (const Backend& backend : table.choice().value_or(BackendChoice{}).backends)
        names.append(backend.name);
    return names.join(u' ');
}

// An installer whose command runs in its own folder.
struct Installation {
    explicit Installation(const QString& command, std::chrono::milliseconds timeout = 30s)
        : installer({.path = folder.filePath(u"sub/config"_s),
                     .command = u"cd %1 && { %2; }"_s.arg(folder.path(), command),
                     .commandTimeout = timeout,
                     .shortestPause = 10ms,
                     .longestPause = 20ms},
                    {.written = [this](bool hasChanged) { changes.append(hasChanged); },
                     .finished =
                         [this](const Result<void>& outcome) {
                             outcomes.append(outcome ? u"ok"_s : outcome.error().message);
                         }})
    {
        QDir(folder.path()).mkdir(u"sub"_s);
    }

    QByteArray read(const QString& name) const
    {
        QFile file(folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void write(const QString& name, const QByteArray& bytes = {}) const
    {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(bytes);
    }
    ino_t inode() const
    {
        struct stat status = {};
        ::stat(qPrintable(folder.filePath(u"sub/config"_s)), &status);
        return status.st_ino;
    }

    QTemporaryDir folder;
    QList<bool> changes;
    QStringList outcomes;
    ConfigInstaller installer;
};

} // namespace

class ProxyPartsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aTemplateIsFilledIn()
    {
        QCOMPARE(rendered("{{cluster}} { {{ listen }} }}"), u"demo { 127.0.0.1:8100 }}"_s);
        QCOMPARE(rendered("{{if ca}}a{{else}}b{{end}}{{if listen_cert}}c{{else}}d{{end}}"), u"ad"_s);
        QCOMPARE(
            rendered(
                "a\n  {{for members}}\n {{name}} {{address}} {{host}} {{port}}{{if zone}} {{zone}}{{end}}\n"
                "{{end}} \r\nb"),
            u"a\n n1 db1:1 db1 1 east\n n2 [::1]:2 ::1 2\nb"_s);
    }

    void aMistakeHasItsLineAndColumn_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("beginning");
        const auto row = [](const QByteArray& text, const char* beginning) {
            QTest::newRow(beginning) << text << QString::fromUtf8(beginning);
        };
        row("a\nä {{nmae}}", "t:2:3: There is no variable \"nmae\"");
        row("{{if listen_cert}}{{name}}{{end}}", "t:1:19: \"name\" exists only within");
        row("{{cluster\n}}", "t:1:1: \"{{\" has no");
        row("a{{", "t:1:2: \"{{\" has no");
        row("\n {{if ca}}\n{{for members}}{{end}}", "t:2:2: This block has no {{end}}");
        row("{{end}}", "t:1:1: This {{end}} has no");
        row("{{for members}}{{else}}", "t:1:16: This {{else}} has no");
        row("{{if ca}}{{else}}{{else}}", "t:1:18: This {{else}} has no");
        row("{{for members}}{{for members}}", "t:1:16: {{for members}} cannot");
        row("{{for nodes}}", "t:1:1: A tag is");
        row(QByteArray("{{if ca}}").repeated(9), "t:1:73: At most 8 blocks");
        row(QByteArray(ConfigTemplate::maxBytes + 1, 'a'), "t: A template has at most 64 KiB");
    }
    void aMistakeHasItsLineAndColumn()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, beginning);
        QCOMPARE(rendered(text).left(beginning.size()), beginning);
    }

    void onlyPlainWordsAreInserted()
    {
        for (const QChar c : u"\n\r\t ;{}#\"'\\$`%,@|&*ä"_s + QChar(0)) {
            TemplateValues values = twoMembers();
            values.members[1].name += c;
            QVERIFY(rendered("{{for members}}{{name}}{{end}}", values).contains(u"cannot be put into"_s));
        }
    }

    void theOutputIsBounded()
    {
        TemplateValues values = twoMembers();
        values.members.resize(1000);
        QVERIFY(
            rendered("{{for members}}" + QByteArray(60'000, 'a') + "{{end}}", values).contains(u"16 MiB"_s));
    }

    void theBuiltInTemplatesAreThoseOfThePackages()
    {
        for (const QString& path : {u"haproxy/haproxy.cfg.template"_s, u"nginx/nginx.conf.template"_s}) {
            QFile file(sourcePath("packaging/") + path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const auto builtIn = builtInTemplate(path.section(u'/', 0, 0));
            QVERIFY(builtIn);
            QCOMPARE(QString::fromUtf8(*builtIn->render(twoMembers())), rendered(file.readAll()));
        }
        QVERIFY(!builtInTemplate(u"../proxy/nginx"_s));
    }

    void theFirstChoiceWaitsForAllChecksAndLaterOnesDoNot()
    {
        BackendTable table({urlOfMember(1)});
        QVERIFY(table.setMembers(urlOfMember(1), listOf(2)));
        table.noteCheck(u"n1"_s, healthOf(u"n1"_s));
        QVERIFY(!table.choice());
        table.noteCheck(u"n2"_s, healthOf(u"n2"_s));
        QVERIFY(table.setMembers(urlOfMember(1), listOf(3)));
        QCOMPARE(backendsOf(table), u"n1 n2"_s);
    }

    void aMemberGoesAfterOneBadCheckAndReturnsAfterTwoGoodOnes()
    {
        for (const NodeResult& bad :
             {NodeResult(std::unexpected(NodeFailure{})), NodeResult(NodeAnswer{503, {}}),
              NodeResult(NodeAnswer{200, "<html>"}), healthOf(u"another"_s)}) {
            BackendTable table = healthyTable(2);
            table.noteCheck(u"n1"_s, bad);
            QCOMPARE(table.choice()->leftOut.keys(), QStringList{u"n1"_s});
            QCOMPARE(table.nodesToAsk(), (QList<QUrl>{urlOfMember(2), urlOfMember(1)}));
            table.noteCheck(u"n1"_s, healthOf(u"n1"_s));
            QCOMPARE(backendsOf(table), u"n2"_s);
            table.noteCheck(u"n1"_s, healthOf(u"n1"_s));
            QCOMPARE(backendsOf(table), u"n1 n2"_s);
        }
    }

    void degradedMembersAreUsedOnlyIfMostAreDegraded()
    {
        BackendTable table = healthyTable(3);
        table.noteCheck(u"n1"_s, healthOf(u"n1"_s, "degraded"));
        QCOMPARE(backendsOf(table), u"n2 n3"_s);
        table.noteCheck(u"n2"_s, healthOf(u"n2"_s, "degraded"));
        QCOMPARE(backendsOf(table), u"n1 n2 n3"_s);
    }

    void aRemovedOrInvalidMemberIsLeftOutAlone()
    {
        BackendTable table = healthyTable(7);
        ClusterSnapshot list = listOf(7);
        list.members[1].state = MemberState::Removed;
        list.members[2].name = u"n3 db:1\nlisten x"_s;
        list.members[3].httpAddress = u"db4;include:1"_s;
        list.members[4].httpAddress = u"unix:8101"_s;
        list.members[5].zone = u"$(reboot)"_s;
        QVERIFY(table.setMembers(urlOfMember(1), list));
        QCOMPARE(backendsOf(table), u"n1 n7"_s);
        QCOMPARE(table.membersToCheck().size(), 2);
        QCOMPARE(table.choice()->leftOut.size(), 5);
    }

    void aMemberThatHasMovedIsCheckedAgain()
    {
        BackendTable table = healthyTable(2);
        ClusterSnapshot list = listOf(2);
        list.members[1].httpAddress = u"[::1]:9"_s;
        QVERIFY(table.setMembers(urlOfMember(1), list));
        QCOMPARE(backendsOf(table), u"n1"_s);
        table.noteCheck(u"n2"_s, healthOf(u"n2"_s));
        QCOMPARE(table.choice()->backends.last().address, u"[::1]:9"_s);
    }

    void aListFromOutsideTheClusterChangesNothing()
    {
        QList<ClusterSnapshot> lists(6, listOf(1));
        lists[0].cluster = u"another"_s;
        lists[1].members[0].actor = ActorId{99};
        lists[2].members[0].tokens = 0;
        lists[3].members.clear();
        lists[4].refusedByMembers = u"Its name is taken."_s;
        lists[5].members[0].state = MemberState::Left;
        for (const ClusterSnapshot& list : lists) {
            BackendTable table = healthyTable(2);
            QVERIFY(!table.setMembers(urlOfMember(1), list));
            QCOMPARE(backendsOf(table), u"n1 n2"_s);
            QCOMPARE(table.nodesToAsk().first(), urlOfMember(2));
        }
    }

    void theFileIsReplacedOnlyIfItDiffers()
    {
        Installation it(u"cat sub/config >>seen"_s);
        it.write(u"sub/config"_s, "a");
        const ino_t first = it.inode();
        it.installer.install("a");
        QTRY_COMPARE(it.outcomes.size(), 1);
        it.installer.install("a");
        QCOMPARE(it.inode(), first);
        it.installer.install("b");
        QTRY_COMPARE(it.outcomes.size(), 2);
        QVERIFY(it.inode() != first);
        QCOMPARE(it.changes, (QList<bool>{false, true}));
        QCOMPARE(it.read(u"seen"_s), "ab");
    }

    void changesDuringARunCauseOneMoreRun()
    {
        Installation it(u"cat sub/config >>seen; until test -e go; do sleep 0.01; done"_s);
        it.installer.install("a");
        QTRY_COMPARE(it.read(u"seen"_s), "a");
        it.installer.install("b");
        it.installer.install("c");
        it.write(u"go"_s);
        QTRY_COMPARE(it.outcomes.size(), 2);
        QCOMPARE(it.read(u"seen"_s), "ac");
    }

    void aFailedWriteOrCommandIsRepeated()
    {
        Installation it(u"test -e go || exit 3"_s);
        QVERIFY(QDir(it.folder.path()).rmdir(u"sub"_s));
        it.installer.install("a");
        QVERIFY(it.outcomes.value(0).contains(u"cannot be written"_s));
        QVERIFY(QDir(it.folder.path()).mkdir(u"sub"_s));
        QTRY_VERIFY(it.outcomes.last().contains(u"exit code 3"_s));
        it.write(u"go"_s);
        QTRY_COMPARE(it.outcomes.last(), u"ok"_s);
        QCOMPARE(it.changes.size(), 1);
    }

    void aHangingCommandIsKilledWithItsChildrenAndRepeated()
    {
        // The child holds a lock, which a later run gets only if the child is dead.
        Installation it(
            u"if test -e hung; then flock -n lock true; else flock lock sh -c '>hung; sleep 600'; exit 1; fi"_s,
            300ms);
        it.installer.install("a");
        QTRY_VERIFY(it.outcomes.contains(u"ok"_s));
        QVERIFY(it.outcomes.first().contains(u"was killed"_s));
    }

    void theCommandGetsNoSecrets()
    {
        qputenv("RINGCTL_TOKEN", "secret");
        qputenv("RINGCTL_PASSWORD", "secret");
        Installation it(u"test -z \"$RINGCTL_TOKEN$RINGCTL_PASSWORD\""_s);
        it.installer.install("a");
        QTRY_COMPARE(it.outcomes.value(0), u"ok"_s);
    }
};

QTEST_GUILESS_MAIN(ProxyPartsTest)
#include "parts_test.moc"
