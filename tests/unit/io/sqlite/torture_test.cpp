// SPDX-License-Identifier: GPL-3.0-or-later
// A store on a disk that crashes, fails or is full at the k-th call, for every k of a scripted run. Whatever
// happens, what was acknowledged is there when it is opened again, batch by batch, and nothing is damaged.
//
//   torture_test                  a sample of the calls (all if exhaustive), with testSeed()
//   torture_test --seed S         the same with another seed
//   torture_test --seed S [--draw D] [--relaxed] --crash K | --fail K | --full K     one run
//
// A relaxed store may lose a suffix of what it acknowledged, but for what was synced on
// demand; then it knows that the machine went down under it.
#include "nodecore/io/sqlite/tables/connection.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_seed.h"
#include "tests/unit/io/sqlite/torture_run.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QRandomGenerator>
#include <QTemporaryDir>

#include <algorithm>
#include <csignal>
#include <malloc.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <thread>

using namespace ringmaster;
using namespace ringmaster::torture;

namespace {

// A run takes some milliseconds.
constexpr unsigned patienceSeconds = 60;

// Returns the positions at which to try a fault. A sample has a twelfth of the calls of each kind in `which`,
// but at least eight, so that the rare kinds are always tried.
std::vector<size_t> pointsIn(const std::string& calls, const std::string& which, QRandomGenerator random)
{
    std::vector<size_t> points;
    for (const char kind : which) {
        std::vector<size_t> all;
        for (size_t at = calls.find(kind); at != std::string::npos; at = calls.find(kind, at + 1))
            all.push_back(at);
        const size_t count = isExhaustive() ? all.size() : std::max<size_t>(all.size() / 12, 8);
        std::sample(all.begin(), all.end(), std::back_inserter(points), count, random);
    }
    return points;
}

// In memory where the system has a folder for that: the files are many, and only the model counts.
QString baseTemplate()
{
    const QFileInfo memory(QStringLiteral("/dev/shm"));
    return (memory.isWritable() ? memory.filePath() : QDir::tempPath()) + QStringLiteral("/torture-XXXXXX");
}

class Torture {
public:
    explicit Torture(quint64 seed, Durability durability = Durability::Fsync, Order order = Order::Fixed)
        : m_seed(seed)
        , m_durability(durability)
        , m_order(order)
        , m_script(order == Order::Fixed ? Script(seed) : Script(seed, 20))
        , m_told(*static_cast<Told*>(
              ::mmap(nullptr, sizeof(Told), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0)))
    {
        wiring().base = m_base.path().toStdString();
    }

    // The calls of a run without a fault; empty where it broke a promise.
    std::string calls() { return tryOne({}) ? std::string(m_told.calls) : std::string(); }
    // False, and says so, where a promise was broken.
    bool tryOne(Fault fault, quint64 draw = 0)
    {
        fault.seed = m_seed * 1000003 + draw * 100003 + static_cast<quint64>(fault.k) * 3 +
                     static_cast<quint64>(fault.kind);
        fault.calls = 1 + static_cast<int>(fault.seed % 9);
        const QString root = emptyFolder(QStringLiteral("live"));
        const QString image = emptyFolder(QStringLiteral("image"));
        std::memset(static_cast<void*>(&m_told), 0, sizeof m_told);
        const QByteArray problem = problemOf(fault, root, image);
        if (!problem.isEmpty())
            qWarning("seed %llu, %s at call %d, draw %d: %s", static_cast<unsigned long long>(m_seed),
                     nameOf(fault.kind), fault.k, static_cast<int>(draw), problem.constData());
        ++m_runs;
        return problem.isEmpty();
    }
    int runs() const { return m_runs; }
    bool sawUpkeep() const
    {
        return m_told.sawMerge && m_told.sawIndexSegments && m_told.sawHistorySegments &&
               m_told.sawReusedSheet;
    }
    bool sawReusedSheet() const { return m_told.sawReusedSheet; }
    bool struck() const { return m_told.struck; }

    static const char* nameOf(Fault::Kind kind)
    {
        switch (kind) {
        case Fault::Kind::Crash:
            return "crash";
        case Fault::Kind::Fails:
            return "failure";
        case Fault::Kind::Full:
            return "full disk";
        case Fault::Kind::None:
            break;
        }
        return "no fault";
    }

private:
    QString emptyFolder(const QString& name)
    {
        const QString path = m_base.filePath(name);
        QDir(path).removeRecursively();
        QDir().mkdir(path);
        return path;
    }

    QByteArray problemOf(const Fault& fault, const QString& root, const QString& image)
    {
        const pid_t child = ::fork();
        if (child == 0) {
            ::alarm(patienceSeconds);
            // A thread of its own has an event loop that the parent does not share.
            std::thread([&] {
                TorturedRun(m_script, m_durability, m_order, root.toStdString(), image.toStdString(), fault,
                            m_told)
                    .run();
            }).join();
        }
        int status = 0;
        ::waitpid(child, &status, 0);
        if (m_told.problem[0] != '\0')
            return m_told.problem;
        if (WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM)
            return "it waits for something that never comes";
        if (!m_told.ended || status != 0)
            return "the process died of something else, status " + QByteArray::number(status);
        return judge(image);
    }

    QByteArray judge(const QString& image)
    {
        const QString directory = image + QStringLiteral("/data");
        int batches = 0;
        // The second looks at what the first one's closing made of the journal; that is always the same work.
        const int openings = m_runs % 4 == 0 ? 2 : 1;
        for (int opening = 1; opening <= openings; ++opening) {
            SqliteStoreOptions options = tortureOptions(directory);
            options.boot = "after the power cut";
            auto opened = SqliteStore::open(options);
            if (!opened)
                return "it cannot be opened again: " + opened.error().message.toUtf8();
            SqliteStore& store = **opened;
            const auto number = store.side(SideTable::Meta, counterName());
            if (!number)
                return "the number of batches cannot be read";
            if (opening == 2 && number->value_or("0").toInt() != batches)
                return "closing changed which batches are there";
            batches = number->value_or("0").toInt();
            const bool mayLose = m_durability == Durability::Relaxed && !store.holdsAllAcknowledged();
            if (batches < m_told.acknowledged && !mayLose)
                return "of " + QByteArray::number(m_told.acknowledged) + " acknowledged batches only " +
                       QByteArray::number(batches) + " are there";
            if (batches < m_told.synced)
                return "of " + QByteArray::number(m_told.synced) + " synced batches only " +
                       QByteArray::number(batches) + " are there";
            if (batches > m_told.submitted)
                return "there are batches that nobody wrote";
            const QByteArray wrong = wrongIn(store, batches);
            if (!wrong.isEmpty())
                return wrong + (opening == 1 ? " after the crash" : " after closing");
            store.close();
        }
        return integrity(directory);
    }

    QByteArray wrongIn(Store& store, int batches)
    {
        const std::optional<Content> content = contentOf(store);
        if (!content)
            return "it cannot be read";
        if (*content != m_script.after[static_cast<size_t>(batches)])
            return "it holds something else than the first " + QByteArray::number(batches) + " batches";
        return summariesMatch(store) ? QByteArray() : "its summaries are not those of its records";
    }

    static QByteArray integrity(const QString& directory)
    {
        auto connection =
            Connection::open(directory + QStringLiteral("/ringmaster.db"), Connection::Access::ReadOnly);
        if (!connection)
            return "the database cannot be opened";
        const auto verdict = (*connection)->value(QStringLiteral("PRAGMA integrity_check"));
        return verdict && *verdict == QStringLiteral("ok") ? QByteArray() : "integrity_check finds damage";
    }

    const quint64 m_seed;
    const Durability m_durability;
    const Order m_order;
    const Script m_script;
    Told& m_told;
    const QTemporaryDir m_base{baseTemplate()};
    int m_runs = 0;
};

} // namespace

class TortureTest : public QObject {
    Q_OBJECT

public:
    quint64 seed = testSeed();

private Q_SLOTS:
    void initTestCase()
    {
        // Not every script reuses a sheet, and leaves a merge half done between commits.
        for (int tries = 0;; ++seed) {
            QVERIFY(++tries < 100);
            qInfo("seed %llu", static_cast<unsigned long long>(seed));
            m_torture = std::make_unique<Torture>(seed);
            m_calls = m_torture->calls();
            QVERIFY(!m_calls.empty());
            if (m_torture->sawUpkeep())
                break;
        }
        // The faults lie below SQLite and below us, or nothing is tested here.
        for (const char call : {'w', 't', 's', 'd', 'c', 'r', 'u', 'm'})
            QVERIFY2(m_calls.find(call) != std::string::npos, std::string(1, call).c_str());
    }
    void nothingIsLostOrHalfThereAfterACrash() { everywhere(Fault::Kind::Crash, "wtsdcrum"); }
    void aRelaxedStoreKnowsAfterACrashThatItMayHaveForgotten()
    {
        Torture relaxed(seed, Durability::Relaxed);
        const std::string calls = relaxed.calls();
        QVERIFY(!calls.empty());
        everywhere(relaxed, calls, Fault::Kind::Crash, "wtsdcrum");
        everywhere(relaxed, calls, Fault::Kind::Fails, "s");
    }
    // The calls of two threads interleave by chance, so no run can be repeated, and a late fault may not
    // come.
    void nothingIsLostWhileTheCommitterAndTheWriterRace()
    {
        const size_t runs = isExhaustive() ? 300 : 30;
        constexpr std::array kinds{Fault::Kind::Crash, Fault::Kind::Fails, Fault::Kind::Full};
        for (const Durability durability : {Durability::Fsync, Durability::Relaxed}) {
            Torture racing(seed, durability, Order::Free);
            const size_t calls = racing.calls().size();
            QVERIFY(calls > 0);
            bool hasReused = racing.sawReusedSheet();
            for (size_t run = 0; run < runs; ++run) {
                QVERIFY(
                    racing.tryOne({kinds.at(run % kinds.size()), static_cast<int>(1 + run * calls / runs)}));
                hasReused = hasReused || racing.sawReusedSheet();
            }
            for (int more = 0; !hasReused && more < 300; ++more) {
                QVERIFY(racing.tryOne({}));
                hasReused = racing.sawReusedSheet();
            }
            QVERIFY(hasReused);
        }
    }
    void aFailedCallStopsTheStoreAndLosesNothing() { everywhere(Fault::Kind::Fails, "wtsdcrum"); }
    void aFullDiskPassesAndLosesNothing() { everywhere(Fault::Kind::Full, "wcm"); }

private:
    void everywhere(Fault::Kind kind, const std::string& which)
    {
        everywhere(*m_torture, m_calls, kind, which);
    }

    void everywhere(Torture& torture, const std::string& calls, Fault::Kind kind, const std::string& which)
    {
        QElapsedTimer clock;
        clock.start();
        const int before = torture.runs();
        int points = 0;
        int broken = 0;
        const QRandomGenerator random(static_cast<quint32>(seed) + static_cast<quint32>(kind));
        for (const size_t i : pointsIn(calls, which, random)) {
            if (broken >= 10)
                break;
            ++points;
            // At a sync most is at stake, and chance decides what of it is lost.
            const quint64 draws = calls[i] == 's' ? 4 : 1;
            for (quint64 draw = 0; draw < draws; ++draw) {
                if (!torture.tryOne({kind, static_cast<int>(i) + 1}, draw))
                    ++broken;
                else
                    QVERIFY(torture.struck());
            }
        }
        qInfo("%s: %d points tried, in %d runs, %.1f s", Torture::nameOf(kind), points,
              torture.runs() - before, static_cast<double>(clock.elapsed()) / 1000);
        QCOMPARE(broken, 0);
    }

    std::unique_ptr<Torture> m_torture;
    std::string m_calls;
};

int main(int argc, char** argv)
{
    // The slots' summaries of one store after another: no new pages for each.
    ::mallopt(M_MMAP_THRESHOLD, 64 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 256 << 20);
    QCoreApplication app(argc, argv);
    QStringList arguments = QCoreApplication::arguments();
    TortureTest test;
    const auto take = [&arguments](const QString& name) -> std::optional<quint64> {
        const qsizetype at = arguments.indexOf(name);
        if (at < 0 || at + 1 >= arguments.size())
            return std::nullopt;
        const quint64 value = arguments.at(at + 1).toULongLong();
        arguments.remove(at, 2);
        return value;
    };
    test.seed = take(QStringLiteral("--seed")).value_or(test.seed);
    const std::vector<std::pair<QString, Fault::Kind>> single{{QStringLiteral("--crash"), Fault::Kind::Crash},
                                                              {QStringLiteral("--fail"), Fault::Kind::Fails},
                                                              {QStringLiteral("--full"), Fault::Kind::Full}};
    const quint64 draw = take(QStringLiteral("--draw")).value_or(0);
    const Durability durability =
        arguments.removeAll(QStringLiteral("--relaxed")) > 0 ? Durability::Relaxed : Durability::Fsync;
    for (const auto& [name, kind] : single) {
        if (const auto k = take(name))
            return Torture(test.seed, durability).tryOne({kind, static_cast<int>(*k)}, draw) ? 0 : 1;
    }
    return QTest::qExec(&test, arguments);
}
#include "torture_test.moc"
