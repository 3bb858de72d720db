// SPDX-License-Identifier: GPL-3.0-or-later
// Two windows on one cluster of real processes tell the truth after each of many random acts. The truth comes
// from the test's ledger and from asking each node. RINGMASTER_SEED and TRUTH_ACTS choose another run.
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/test_seed.h"
#include "tests/ui/truth_ledger.h"
#include "tests/ui/waiting.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/session/session.h"
#include "ui/session/strict_sides.h"

#include <QJsonArray>
#include <QRandomGenerator>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

using Life = TruthLedger::Life;
using Hints = QMap<QString, QMap<QString, qint64>>; // by keeper, then by owner

constexpr int firstNodes = 4;
constexpr int mostNodes = 7;
constexpr int oldKeys = 32;
constexpr int usualActs = 200;

int fromEnvironment(const char* name, int otherwise)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
}

Key keyNumber(int number)
{
    return *Key::fromBytes("key-" + QByteArray::number(number));
}

Key strictKeyNumber(int number)
{
    return *Key::fromBytes("strict/" + QByteArray::number(number));
}

// In the words of TruthLedger::picture().
QString pictureOf(const ClusterFacts& facts)
{
    QString text;
    for (const NodeRow& row : facts.nodes) {
        const MemberSnapshot* member = facts.member(row.name);
        const bool isUp = row.state == NodeState::Up || row.state == NodeState::Starting;
        if (member == nullptr || !row.hasProcess || isUp != member->reachable)
            text += row.name + u" is "_s + stateWords(row) + u"; "_s;
        if (member == nullptr || !member->reachable)
            continue;
        QStringList side;
        for (const ClusterSide& each : facts.sides)
            side += each.members.contains(row.name) ? each.members : QStringList();
        QStringList reached = side;
        reached.removeIf([&](const QString& other) {
            return member->cannotReach.contains(other) || facts.member(other)->cannotReach.contains(row.name);
        });
        text += TruthLedger::line(row.name, side, reached, !member->takesWrites);
    }
    return text;
}

Hints hintsOf(const ClusterFacts& facts)
{
    Hints hints;
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (!member.hints.isEmpty())
            hints.insert(member.name, member.hints);
    }
    return hints;
}

struct Window {
    explicit Window(const LocalClusterSpec& spec)
        : source(spec)
        , session(source)
    {}
    LocalSource source;
    Session session;
    std::optional<qint64> trueSinceMs;
};

} // namespace

class TruthOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void bothWindowsTellTheTruthAfterEachAct();

private:
    int below(qsizetype bound) { return m_random.bounded(static_cast<int>(bound)); }
    QString oneOf(const QStringList& names) { return names.at(below(names.size())); }
    Window& anyWindow() { return *m_windows.at(static_cast<size_t>(below(2))); }
    NodeClient& node(const QString& name);
    QJsonObject ask(const QString& name, const QString& path);
    void watch(Window& window);

    QString act();
    QString kill();
    QString killSeveral();
    QString restart();
    QString fillOrFreeDisks();
    QString pauseOrResume();
    QString split();
    QString cutLink();
    QString heal();
    QString join();
    QString write();

    bool knowsTheTruth(const QString& name);
    Hints hintsOfNodes();
    void compare(const QString& kind);
    void checkRequests(const ClusterSide& side, const ClusterFacts& facts);
    void checkStrictRequests(const ClusterSide& side, const ClusterFacts& facts);
    void checkSelectedStrictKey(Session& session);
    bool writes(const QString& through, const Key& key, const QByteArray& value);
    void report() const;

    QTemporaryDir m_folder;
    QString m_cluster;
    std::vector<std::unique_ptr<Window>> m_windows;
    MemberClients m_nodes;
    QRandomGenerator m_random;
    TruthLedger m_ledger;
    TruthLedger m_before; // the latest act
    QElapsedTimer m_sinceAct;
    int m_nextKey = oldKeys;
    QSet<int> m_actsWithFalseCut;
    int m_act = 0;
    QMap<QString, QList<qint64>> m_delaysMs;
    QMap<QString, int> m_checked; // how often each kind of claim was checked
};

void TruthOnNodesTest::initTestCase()
{
    qputenv("XDG_DATA_HOME", m_folder.filePath(u"data"_s).toLocal8Bit());
    LocalClusterSpec spec;
    spec.folder = m_cluster = m_folder.filePath(u"cluster"_s);
    spec.nodes = firstNodes;
    spec.extraArguments = {u"--strict=strict/"_s};
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    for (int i = 1; i <= firstNodes; ++i)
        m_ledger.nodes.insert(u"n%1"_s.arg(i), Life::Up);
    m_sinceAct.start();
    for (int i = 0; i < 2; ++i) {
        Window& window = *m_windows.emplace_back(std::make_unique<Window>(spec));
        connect(&window.session, &Session::factsChanged, this, [this, &window] { watch(window); });
        window.source.start();
        QTRY_COMPARE_WITH_TIMEOUT(window.source.phase(), ClusterSource::Phase::Running, 2 * patienceMs);
    }
    compare(u"start"_s);
    ClientOptions everywhere;
    everywhere.quorum = 3;
    for (int i = 0; i < oldKeys; ++i) {
        QVERIFY(answerTo<ClientValue>([&](QObject* context, auto done) {
            node(u"n1"_s).put(keyNumber(i), {.bytes = "old"}, {}, everywhere, context, done);
        }));
        QVERIFY(comesTrue([&] { return writes(u"n1"_s, strictKeyNumber(i), "old"); }));
    }
}

// Whatever failed before, no process is left behind.
void TruthOnNodesTest::cleanupTestCase()
{
    LocalSource& source = m_windows.front()->source;
    source.stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(source.phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_windows.clear();
}

NodeClient& TruthOnNodesTest::node(const QString& name)
{
    for (const ProcessStatus& process : m_windows.front()->source.processes()) {
        if (process.node == name)
            return m_nodes.setAddress(name, QUrl(u"http://"_s + process.httpAddress));
    }
    return m_nodes.of(name);
}

QJsonObject TruthOnNodesTest::ask(const QString& name, const QString& path)
{
    const auto call = [&](QObject* context, auto done) {
        node(name).json(u"/api/v1/"_s + path, context, done);
    };
    return answerTo<QJsonObject>(call).value_or(QJsonObject());
}

bool TruthOnNodesTest::writes(const QString& through, const Key& key, const QByteArray& value)
{
    const auto call = [&](QObject* context, auto done) {
        node(through).put(key, {.bytes = value}, {}, {}, context, done);
    };
    return answerTo<ClientValue>(call).has_value();
}

void TruthOnNodesTest::watch(Window& window)
{
    const ClusterFacts& facts = window.session.facts();
    if (pictureOf(facts) != m_ledger.picture())
        window.trueSinceMs.reset();
    else if (!window.trueSinceMs)
        window.trueSinceMs = m_sinceAct.elapsed();
    for (const auto& [a, b] : cutLinksOf(facts.snapshot)) {
        if (m_ledger.isCut(a, b) || m_before.isCut(a, b) || m_actsWithFalseCut.contains(m_act))
            continue;
        qInfo("act %d: nobody has cut %s from %s", m_act, qPrintable(a), qPrintable(b));
        m_actsWithFalseCut.insert(m_act);
    }
}

// Each act returns its kind, or nothing if it is not possible now.
QString TruthOnNodesTest::act()
{
    using Act = QString (TruthOnNodesTest::*)();
    using Self = TruthOnNodesTest;
    const QList<std::pair<int, Act>> weighted{
        {22, &Self::kill},       {45, &Self::restart},        {4, &Self::pauseOrResume}, {7, &Self::split},
        {4, &Self::cutLink},     {22, &Self::heal},           {4, &Self::join},          {8, &Self::write},
        {3, &Self::killSeveral}, {12, &Self::fillOrFreeDisks}};
    if (!m_ledger.all(Life::Paused).isEmpty() && below(2) == 0)
        return pauseOrResume();
    QList<Act> acts;
    for (const auto& [weight, each] : weighted)
        acts += QList<Act>(weight, each);
    QString kind;
    while (kind.isEmpty())
        kind = (this->*acts.at(below(acts.size())))();
    return kind;
}

QString TruthOnNodesTest::kill()
{
    if (m_ledger.all(Life::Up).isEmpty())
        return {};
    const QString name = oneOf(m_ledger.all(Life::Up));
    m_ledger.nodes[name] = Life::Dead;
    m_ledger.cuts.remove(name);
    m_ledger.fullDisks.remove(name);
    if (below(3) == 0) {
        ringctl({u"cluster"_s, u"kill"_s, name, u"--dir"_s, m_cluster});
        return u"kill by ringctl"_s;
    }
    anyWindow().source.act(name, NodeAct::Kill);
    return u"kill by a window"_s;
}

QString TruthOnNodesTest::killSeveral()
{
    if (m_ledger.all(Life::Up).size() < 3)
        return {};
    kill();
    kill();
    return u"kill of two"_s;
}

QString TruthOnNodesTest::fillOrFreeDisks()
{
    const bool fills = m_ledger.fullDisks.isEmpty();
    QStringList names = m_ledger.all(Life::Up);
    names.removeIf(
        [&](const QString& name) { return fills ? below(2) == 0 : !m_ledger.fullDisks.contains(name); });
    for (const QString& name : std::as_const(names)) {
        if (fills)
            m_ledger.fullDisks.insert(name);
        else
            m_ledger.fullDisks.remove(name);
        node(name).post(u"/api/v1/faults"_s, {{u"disk"_s, QJsonObject{{u"full"_s, fills}}}}, this,
                        [](const auto&) {});
    }
    return names.isEmpty() ? QString() : fills ? u"full disks"_s : u"free disks"_s;
}

QString TruthOnNodesTest::restart()
{
    const QStringList dead = m_ledger.all(Life::Dead);
    if (dead.isEmpty())
        return {};
    // ringctl starts all nodes, and waits until all serve.
    if (m_ledger.cuts.isEmpty() && m_ledger.all(Life::Paused).isEmpty() && below(2) == 0) {
        for (const QString& name : dead)
            m_ledger.nodes[name] = Life::Up;
        ringctl({u"cluster"_s, u"start"_s, u"--detach"_s, u"--dir"_s, m_cluster});
        return u"restart by ringctl"_s;
    }
    const QString name = oneOf(dead);
    m_ledger.nodes[name] = Life::Up;
    anyWindow().source.act(name, NodeAct::Restart);
    return u"restart by a window"_s;
}

QString TruthOnNodesTest::pauseOrResume()
{
    const bool pauses = m_ledger.all(Life::Paused).isEmpty();
    if (pauses && m_ledger.all(Life::Up).size() < 2)
        return {};
    const QString name = oneOf(m_ledger.all(pauses ? Life::Up : Life::Paused));
    m_ledger.nodes[name] = pauses ? Life::Paused : Life::Up;
    anyWindow().source.act(name, pauses ? NodeAct::Pause : NodeAct::Resume);
    return pauses ? u"pause"_s : u"resume"_s;
}

QString TruthOnNodesTest::split()
{
    QStringList side = m_ledger.nodes.keys();
    side.removeIf([this](const QString&) { return below(2) == 0; });
    if (side.isEmpty() || side.size() == m_ledger.nodes.size() || !m_ledger.all(Life::Paused).isEmpty())
        return {};
    for (const QString& name : m_ledger.all(Life::Up)) {
        for (auto peer = m_ledger.nodes.keyBegin(); peer != m_ledger.nodes.keyEnd(); ++peer) {
            if (side.contains(name) != side.contains(*peer))
                m_ledger.cuts[name].insert(*peer);
        }
    }
    anyWindow().session.faults().split(side);
    return u"split"_s;
}

QString TruthOnNodesTest::cutLink()
{
    const QStringList up = m_ledger.all(Life::Up);
    if (up.size() < 2)
        return {};
    const QString from = oneOf(up);
    const QString to = oneOf(up);
    if (from == to || m_ledger.isCut(from, to))
        return {};
    m_ledger.cuts[from].insert(to);
    const QString direction = oneOf({u"out"_s, u"in"_s, u"both"_s});
    if (direction != "both"_L1)
        m_ledger.stillHears.insert(direction == "out"_L1 ? qMakePair(from, to) : qMakePair(to, from));
    const QJsonObject link{{u"peer"_s, to}, {u"cut"_s, direction}};
    node(from).post(u"/api/v1/faults"_s, {{u"links"_s, QJsonArray{link}}}, this, [](const auto&) {});
    return u"cut of a link"_s;
}

QString TruthOnNodesTest::heal()
{
    if (m_ledger.cuts.isEmpty() || !m_ledger.all(Life::Paused).isEmpty())
        return {};
    m_ledger.cuts.clear();
    m_ledger.stillHears.clear();
    anyWindow().session.faults().healCuts();
    return u"heal"_s;
}

QString TruthOnNodesTest::join()
{
    const qsizetype size = m_ledger.nodes.size();
    if (size == mostNodes || m_ledger.all(Life::Up).size() < size || !m_ledger.cuts.isEmpty() ||
        !m_ledger.fullDisks.isEmpty())
        return {};
    m_ledger.nodes.insert(u"n%1"_s.arg(size + 1), Life::Up);
    anyWindow().source.startNewNode({});
    return u"join"_s;
}

QString TruthOnNodesTest::write()
{
    if (m_ledger.all(Life::Up).isEmpty())
        return {};
    for (int i = 0; i < 8; ++i)
        writes(oneOf(m_ledger.all(Life::Up)), keyNumber(m_nextKey++), "new");
    return u"writes"_s;
}

bool TruthOnNodesTest::knowsTheTruth(const QString& name)
{
    QStringList reached;
    int ready = 0;
    const QJsonArray members = ask(name, u"members"_s).value("members"_L1).toArray();
    for (const auto& member : members) {
        ready += member["state"_L1] == "READY"_L1 ? 1 : 0;
        const QString other = member["name"_L1].toString();
        const bool isOnlyHeard = m_ledger.isCut(name, other) && m_ledger.stillHears.contains({name, other});
        if (!member["reachable"_L1].toBool() || isOnlyHeard)
            continue;
        reached.append(other);
        if (member["takes_writes"_L1].toBool(true) == m_ledger.fullDisks.contains(other))
            return false;
    }
    return ready == m_ledger.nodes.size() && reached == m_ledger.reachedBy(name) &&
           ask(name, u"faults"_s).value("links"_L1).toArray().size() == m_ledger.cuts.value(name).size();
}

Hints TruthOnNodesTest::hintsOfNodes()
{
    Hints hints;
    for (const QString& name : m_ledger.all(Life::Up)) {
        const auto kept =
            answerTo<ClientHints>([&](QObject* context, auto done) { node(name).hints(context, done); });
        for (const ClientHints::Owed& owed : kept.value_or(ClientHints()).owed) {
            if (owed.hints > 0)
                hints[name].insert(owed.to, owed.hints);
        }
    }
    return hints;
}

void TruthOnNodesTest::compare(const QString& kind)
{
    for (const QString& name : m_ledger.all(Life::Up))
        QVERIFY2(comesTrue([&] { return knowsTheTruth(name); }),
                 qPrintable(name + u" differs from the ledger"_s));
    const qint64 knownMs = m_sinceAct.elapsed();
    for (const auto& window : m_windows) {
        comesTrue([&] {
            watch(*window);
            return window->trueSinceMs && !window->session.faults().isSending();
        });
        QCOMPARE(pictureOf(window->session.facts()), m_ledger.picture());
        m_delaysMs[kind + u", after the act"_s].append(window->trueSinceMs.value_or(0));
        m_delaysMs[kind + u", after the nodes"_s].append(window->trueSinceMs.value_or(0) - knownMs);
        for (const ProcessStatus& process : window->source.processes())
            QTRY_COMPARE_WITH_TIMEOUT(window->session.facts().node(process.node)->state == NodeState::Paused,
                                      m_ledger.nodes.value(process.node) == Life::Paused, patienceMs);
    }
    for (const auto& window : m_windows) {
        QVERIFY2(comesTrue([&] { return hintsOfNodes() == hintsOf(window->session.facts()); }),
                 "other hints");
        m_checked[u"hints"_s] += hintsOf(window->session.facts()).isEmpty() ? 0 : 1;
    }
}

// With a cut link inside a side, the claim is that of the worst member, so requests may fare better.
void TruthOnNodesTest::checkRequests(const ClusterSide& side, const ClusterFacts& facts)
{
    const Availability& claim = side.availability;
    const bool isExact = m_ledger.hasNoCutInside(side.members);
    NodeClient& through = node(oneOf(side.members));
    const auto written = answerTo<ClientValue>([&](QObject* context, auto done) {
        through.put(keyNumber(m_nextKey++), {.bytes = "new"}, {}, {}, context, done);
    });
    if (claim.unwritableSlots == 0)
        QVERIFY2(written,
                 qPrintable(claim.sentence + u' ' + (written ? QString() : written.error().message)));
    else if (isExact && (claim.unwritableSlots == slotCount || !m_ledger.hasFullDisk(side.members)))
        QVERIFY2(!written && claim.unwritableSlots == slotCount, qPrintable(claim.sentence));
    ++m_checked[written ? u"writes that succeed"_s : u"writes that fail"_s];

    const Key key = keyNumber(below(oldKeys));
    const auto read =
        answerTo<ClientValue>([&](QObject* context, auto done) { through.get(key, {}, context, done); });
    const bool hasCopy = std::ranges::any_of(primariesOf(facts, key), [&](int member) {
        return side.members.contains(facts.snapshot.members.at(member).name);
    });
    const bool isRight = read && read->siblings.value(0).value == "old";
    // A member that was a primary before a join may not have dropped its copy yet.
    const bool mayHaveOldCopy = m_ledger.nodes.size() > firstNodes && claim.unreadableSlots < slotCount;
    if (claim.unreadableSlots == 0 || (isExact && hasCopy && claim.unreadableSlots < slotCount))
        QVERIFY2(isRight, qPrintable(claim.sentence + u' ' + (read ? QString() : read.error().message)));
    else if (isExact)
        QVERIFY2(!read || (isRight && mayHaveOldCopy), qPrintable(claim.sentence));
    ++m_checked[read ? u"reads that succeed"_s : u"reads that fail"_s];
}

// A restarted node needs a moment until it votes again, so a promised request may be repeated.
void TruthOnNodesTest::checkStrictRequests(const ClusterSide& side, const ClusterFacts& facts)
{
    const Availability& claim = side.availability;
    const QString through = oneOf(side.members);
    const bool isExact = m_ledger.hasNoCutInside(side.members);
    QVERIFY(claim.strictSlots.has_value());
    const Key old = strictKeyNumber(below(oldKeys));
    const auto isRead = [&] {
        const auto call = [&](QObject* context, auto done) { node(through).get(old, {}, context, done); };
        return answerTo<ClientValue>(call).value_or(ClientValue()).siblings.value(0).value == "old";
    };
    if (claim.strictSlots == slotCount) {
        QVERIFY2(comesTrue(isRead), qPrintable(claim.sentence));
        ++m_checked[u"strict reads that succeed"_s];
    } else if (isExact && primariesAmong(side.members, facts, old).size() < 2) {
        QVERIFY2(!isRead() && lacksMajority(side.members, facts, old), qPrintable(claim.sentence));
        ++m_checked[u"strict reads that fail"_s];
    }

    const Key key = strictKeyNumber(m_nextKey++);
    QStringList writers = primariesAmong(side.members, facts, key);
    writers.removeIf([this](const QString& name) { return m_ledger.fullDisks.contains(name); });
    if (claim.strictUnwritableSlots == 0 || claim.isWhole()) {
        QVERIFY2(comesTrue([&] { return writes(through, key, "new"); }), qPrintable(claim.sentence));
        ++m_checked[u"strict writes that succeed"_s];
    } else if (writers.size() < 2) {
        QVERIFY2(!writes(through, key, "new") &&
                     !claim.sentence.contains(u"Every key can be read and written"),
                 qPrintable(claim.sentence));
        ++m_checked[u"strict writes that fail"_s];
    }
}

// A primary that missed the write may have no copy, so only a majority is sure to show the value.
void TruthOnNodesTest::checkSelectedStrictKey(Session& session)
{
    const Key key = strictKeyNumber(below(oldKeys));
    const KeyProbe& answers = session.keyAnswers();
    session.select(key);
    const auto hasMajority = [&](const QString& name) {
        const QStringList side = m_ledger.sideOf(name);
        return primariesAmong(side, session.facts(), key).size() >= 2;
    };
    const QStringList up = m_ledger.all(Life::Up);
    const auto decider = std::ranges::find_if(up, hasMajority);
    if (decider == up.end()) {
        QVERIFY(up.isEmpty() || strictSidesWords(session.facts(), key).contains(u"may be old"));
    } else if (m_ledger.hasNoCutInside(m_ledger.sideOf(*decider))) {
        const auto showsValue = [&] {
            const QList<ClientSibling> shown = answers.value().value_or(ClientValue()).siblings;
            return shown.size() == 1 && shown.first().value == "old" && answers.problem().isEmpty();
        };
        QVERIFY2(comesTrue(showsValue), qPrintable(answers.problem()));
        QVERIFY(!answers.differsBetweenSides());
        m_checked[u"strict keys in a split"_s] += session.facts().sides.size() > 1 ? 1 : 0;
    }
}

void TruthOnNodesTest::report() const
{
    for (auto each = m_delaysMs.cbegin(); each != m_delaysMs.cend(); ++each) {
        QList<qint64> delays = each.value();
        std::ranges::sort(delays);
        qInfo("%s: true after %lld ms (median of %lld), at most %lld ms", qPrintable(each.key()),
              delays.at(delays.size() / 2), qint64(delays.size()), delays.last());
    }
    for (auto each = m_checked.cbegin(); each != m_checked.cend(); ++each)
        qInfo("checked %s: %d times", qPrintable(each.key()), each.value());
}

void TruthOnNodesTest::bothWindowsTellTheTruthAfterEachAct()
{
    const int acts = fromEnvironment("TRUTH_ACTS", usualActs);
    m_random.seed(testSeed());
    for (m_act = 1; m_act <= acts; ++m_act) {
        m_before = m_ledger;
        m_sinceAct.start();
        for (const auto& window : m_windows)
            window->trueSinceMs.reset();
        const QString kind = act();
        compare(kind);
        const ClusterFacts facts = anyWindow().session.facts();
        for (const ClusterSide& side : facts.sides) {
            if (!QTest::currentTestFailed())
                checkRequests(side, facts);
            if (!QTest::currentTestFailed())
                checkStrictRequests(side, facts);
        }
        if (!QTest::currentTestFailed())
            checkSelectedStrictKey(anyWindow().session);
        m_checked[u"several dead nodes"_s] += m_ledger.all(Life::Dead).size() > 1 ? 1 : 0;
        m_checked[u"full disks"_s] += m_ledger.fullDisks.isEmpty() ? 0 : 1;
        QVERIFY2(!QTest::currentTestFailed(),
                 qPrintable(u"act %1, %2: %3"_s.arg(m_act).arg(kind, m_ledger.picture())));
    }
    report();
    for (const QString& drawn : {u"several dead nodes"_s, u"full disks"_s, u"strict keys in a split"_s})
        QVERIFY2(m_checked.value(drawn) > 0 || acts < usualActs,
                 qPrintable(u"The run has had no "_s + drawn));
    // On a busy machine the nodes do lose a link now and then.
    QCOMPARE_LE(m_actsWithFalseCut.size(), acts / 50);
}

QTEST_GUILESS_MAIN(TruthOnNodesTest)
#include "truth_on_nodes_test.moc"
