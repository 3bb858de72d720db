// SPDX-License-Identifier: GPL-3.0-or-later
// What ringnode and ringctl do with data folders that an operator has moved, restored or lost.
#include "nodecore/admin/launch/local/ports.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"

#include <QDir>
#include <QTemporaryDir>

#include <filesystem>
#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Nodes on fixed ports, numbered from 1. Only the first has no --join.
class Nodes {
public:
    Nodes(int count, int replicas)
        : m_replicas(replicas)
        , m_ports(freePorts(2 * count))
        , m_processes(static_cast<size_t>(count))
    {}

    RingnodeProcess& start(int i, const QStringList& more = {})
    {
        QStringList arguments =
            u"--name n%1 --http %2 --peer %3 --replicas %4 --reap-after 1 --reap-quiet 1"_s
                .arg(QString::number(i), address(2 * i - 2), address(2 * i - 1), QString::number(m_replicas))
                .split(u' ');
        arguments += {u"--data"_s, folder(i)};
        if (i > 1)
            arguments += {u"--join"_s, address(1)};
        m_processes.at(static_cast<size_t>(i) - 1) = std::make_unique<RingnodeProcess>(arguments + more);
        return (*this)[i];
    }

    [[nodiscard]] bool found()
    {
        for (int i = 1; i <= std::ssize(m_processes); ++i) {
            if (!start(i, {u"--first-start"_s}).waitUntilServing())
                return false;
        }
        return true;
    }

    [[nodiscard]] bool stop(int i)
    {
        (*this)[i].signal(SIGTERM);
        return (*this)[i].waitForEnd();
    }

    RingnodeProcess& operator[](int i) { return *m_processes.at(static_cast<size_t>(i) - 1); }
    QString folder(int i) const { return m_folder.filePath(u"n%1"_s.arg(i)); }
    QString url(int i) const { return u"http://"_s + address(2 * i - 2); }
    RingctlResult ctl(int i, const QString& words) const { return ringctl(words.split(u' '), {}, url(i)); }

    // The status of a GET.
    int status(int i, const QString& path) const
    {
        const QStringList arguments{u"-s"_s, u"-o"_s,           u"/dev/null"_s,
                                    u"-w"_s, u"%{http_code}"_s, url(i) + path};
        return runProgram(u"curl"_s, arguments, {}, {}).output.toInt();
    }

    // Only while the node is stopped.
    void save(int i) const { copy(folder(i), m_folder.filePath(u"saved"_s)); }
    void putBack(int i) const { copy(m_folder.filePath(u"saved"_s), folder(i)); }

private:
    QString address(int port) const { return u"127.0.0.1:%1"_s.arg(m_ports.at(port)); }

    static void copy(const QString& from, const QString& to)
    {
        std::filesystem::remove_all(to.toStdString());
        std::filesystem::copy(from.toStdString(), to.toStdString(), std::filesystem::copy_options::recursive);
    }

    int m_replicas;
    QList<int> m_ports;
    QTemporaryDir m_folder;
    std::vector<std::unique_ptr<RingnodeProcess>> m_processes;
};

bool hasNoTombstone(const Nodes& nodes, int i)
{
    return runProgram(u"curl"_s, {u"-s"_s, nodes.url(i) + u"/metrics"_s}, {}, {})
        .output.contains("\nringmaster_tombstones 0\n");
}

} // namespace

class DataFoldersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void foldersWithAnotherModeOrPlaceKeepTheirDataAndSayWhenTheyAreComplete()
    {
        Nodes nodes(2, 2);
        QVERIFY(nodes.found());
        QCOMPARE(nodes.ctl(1, u"put k v"_s).exitCode, 0);
        QVERIFY(nodes.stop(1) && nodes.stop(2));
        QCOMPARE(QProcess::execute(u"chmod"_s, {u"-R"_s, u"go-rwx"_s, nodes.folder(1)}), 0);
        nodes.save(2);
        nodes.putBack(2);

        QVERIFY2(nodes.start(1).waitUntilServing(), qPrintable(nodes[1].log()));
        QCOMPARE(nodes.ctl(1, u"get k --quorum 1"_s).output.trimmed(), "v");
        QCOMPARE(nodes.status(1, u"/health"_s), 200);
        QCOMPARE(nodes.status(1, u"/health?filled=true"_s), 503);
        nodes.start(2);
        for (const int i : {1, 2}) {
            QTRY_COMPARE_WITH_TIMEOUT(nodes.status(i, u"/health?filled=true"_s), 200, patienceMs);
            QVERIFY(!QDir(nodes.folder(i)).exists(u"set-aside-1"_s));
        }
        QCOMPARE(nodes.ctl(2, u"get k"_s).output.trimmed(), "v");
    }

    void anOutdatedFolderIsSetAsideNamedInStatusAndMergedOnRequest()
    {
        Nodes nodes(2, 2);
        QVERIFY(nodes.found());
        QCOMPARE(nodes.ctl(1, u"put deleted old"_s).exitCode, 0);
        QCOMPARE(nodes.ctl(1, u"put replaced old"_s).exitCode, 0);
        QVERIFY(nodes.stop(2));
        nodes.save(2);
        QVERIFY(nodes.start(2).waitUntilServing());
        QTRY_COMPARE_WITH_TIMEOUT(nodes.ctl(1, u"delete deleted"_s).exitCode, 0, patienceMs);
        QCOMPARE(nodes.ctl(1, u"put replaced new --replace"_s).exitCode, 0);
        QTRY_VERIFY_WITH_TIMEOUT(hasNoTombstone(nodes, 1) && hasNoTombstone(nodes, 2), patienceMs);
        QVERIFY(nodes.stop(2));
        nodes.putBack(2);

        QVERIFY2(nodes.start(2).waitForLog(u"has set its data aside"_s), qPrintable(nodes[2].log()));
        QTRY_COMPARE_WITH_TIMEOUT(nodes.ctl(2, u"get deleted"_s).exitCode, 3, patienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(nodes.ctl(1, u"status"_s).output.contains("n2/set-aside-1"), patienceMs);

        QCOMPARE(nodes.ctl(1, u"cluster merge n2 --yes --folder ../n1"_s).exitCode, 2);
        const RingctlResult merged = nodes.ctl(1, u"cluster merge n2 --yes"_s);
        QVERIFY2(merged.exitCode == 0 && merged.output.contains("merged 2 keys"),
                 merged.output + merged.errors);
        QCOMPARE(nodes.ctl(1, u"get deleted"_s).output.trimmed(), "old");
        QCOMPARE(nodes.ctl(1, u"get replaced"_s).output.trimmed(), "new");
        QVERIFY(!nodes.ctl(1, u"status"_s).output.contains("set-aside"));
        QCOMPARE(nodes.ctl(1, u"cluster merge n2 --yes"_s).exitCode, 6);
    }

    void aFounderThatHasTakenWritesAsANewClusterStopsAndSaysWhatToDo()
    {
        Nodes nodes(2, 2);
        QVERIFY(nodes.found());
        QCOMPARE(nodes.ctl(1, u"put before v"_s).exitCode, 0);
        QVERIFY(nodes.stop(1) && nodes.stop(2));
        QVERIFY(QDir(nodes.folder(1)).removeRecursively());
        QVERIFY(nodes.start(1).waitUntilServing());
        QCOMPARE(nodes.ctl(1, u"put meanwhile v --quorum 1"_s).exitCode, 0);

        nodes.start(2);
        QVERIFY(nodes[1].waitForEnd());
        QCOMPARE(nodes[1].exitCode(), 3);
        QVERIFY(nodes.start(1).waitForEnd());
        QVERIFY2(nodes[1].exitCode() == 3 && nodes[1].log().contains(u"--rejoin"_s),
                 qPrintable(nodes[1].log()));

        QVERIFY2(nodes.start(1, {u"--rejoin"_s}).waitUntilServing(), qPrintable(nodes[1].log()));
        QCOMPARE(nodes.ctl(1, u"cluster merge n1 --yes"_s).exitCode, 0);
        QTRY_COMPARE_WITH_TIMEOUT(nodes.ctl(2, u"get before"_s).output.trimmed(), "v", patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(nodes.ctl(2, u"get meanwhile"_s).output.trimmed(), "v", patienceMs);
    }

    void aLossIsInStatusUntilItIsAccepted()
    {
        Nodes nodes(2, 1);
        QVERIFY(nodes.found());
        QVERIFY(nodes.stop(2));
        QVERIFY(QDir(nodes.folder(2)).removeRecursively());
        QVERIFY2(nodes.start(2).waitForLog(u"accept-loss"_s), qPrintable(nodes[2].log()));
        QTRY_VERIFY_WITH_TIMEOUT(nodes.ctl(1, u"status"_s).output.contains("DATA LOSS, reported by n2"),
                                 patienceMs);
        QCOMPARE(nodes.ctl(1, u"status"_s).exitCode, 4);
        QCOMPARE(nodes.ctl(1, u"cluster accept-loss --yes"_s).exitCode, 0);
        QTRY_COMPARE_WITH_TIMEOUT(nodes.ctl(1, u"status"_s).exitCode, 0, patienceMs);
        QVERIFY(!nodes.ctl(1, u"status"_s).output.contains("LOSS"));
    }

    void aCopyOfAnotherNodesFolderIsRefusedByName()
    {
        Nodes nodes(2, 2);
        QVERIFY(nodes.start(1, {u"--first-start"_s}).waitUntilServing() && nodes.stop(1));
        nodes.save(1);
        nodes.putBack(2);
        QVERIFY(nodes.start(2).waitForEnd());
        QCOMPARE(nodes[2].exitCode(), 3);
        QVERIFY2(nodes[2].log().contains(uR"(belongs to node "n1", not "n2")"_s), qPrintable(nodes[2].log()));
    }
};

QTEST_GUILESS_MAIN(DataFoldersTest)
#include "data_folders_test.moc"
