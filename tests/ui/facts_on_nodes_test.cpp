// SPDX-License-Identifier: GPL-3.0-or-later
// On a used cluster of real nodes under seeded faults, all places of the window that state a fact agree with
// each other, with ringctl, and with what requests then do.
#include "nodecore/client/member_calls.h"
#include "nodecore/client/timeline/redecision.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/test_seed.h"
#include "tests/ui/screenshots.h"
#include "tests/ui/waiting.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/local_source.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/forms/sibling_list.h"
#include "ui/widgets/forms/value_edit.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class FactsOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = ring.members;
        spec.extraArguments = {u"--reap-after=1"_s, u"--reap-quiet=1"_s};
        spec.basePort = 0;
        spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        m_source->start();
        QVERIFY(comesTrue([this] {
            const ClusterFacts& facts = session().facts();
            return std::ssize(facts.ring.hashRing().nodes()) == ring.members &&
                   facts.availability.membersUp == ring.members && facts.availability.isWhole();
        }));
        int number = 0;
        // The counters of new keys begin above those of reaped ones.
        QVERIFY(comesTrue([&] {
            const Key key = keyNamed("used", ++number);
            const ClientValue written = send(RequestTrace::Kind::Put, key, {}).value_or(ClientValue());
            std::ignore = remove(key, written.context);
            return written.siblings.value(0).clock.value(0).second > 1;
        }));
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
        m_window.reset();
    }

    void theFormForgetsAKeyThatIsDeletedAfterItsSelection()
    {
        const Key key = keyNamed("toured", 1);
        const ClientValue written = send(RequestTrace::Kind::Put, key, {.quorum = 3}).value_or(ClientValue());
        session().select(key);
        QVERIFY(comesTrue([this] { return !clockField().isEmpty(); }));
        session().clearSelection();
        QVERIFY(remove(key, written.context));
        QCOMPARE(part<QLineEdit>("writeKey")->text() + clockField(), QString());
    }

    void aReadHasTheDurationOfItsTrace()
    {
        const QSignalSpy traced(&session().port(), &UserPort::traced);
        part<QLineEdit>("readKey")->setText(u"absent"_s);
        part<QPushButton>("getData")->click();
        QVERIFY(comesTrue([&] { return !traced.isEmpty(); }));
        const QString time = latencyWords(timeline(traced.first().first().toString()).request.ms);
        const QString said =
            part<QWidget>("readKey")->parentWidget()->findChild<QLabel*>(u"outcome"_s)->text();
        QVERIFY2(said.endsWith(u" in "_s + time), qPrintable(said + u" | "_s + time));
    }

    void oneVersionHasOneClock()
    {
        for (int round = 0; round < 6 && !QTest::currentTestFailed(); ++round) {
            const Key key = keyNamed("clock", round);
            QList<QByteArray> contexts(1);
            for (int write = m_random.bounded(2, 8); write > 0; --write) {
                const QByteArray context = contexts.at(m_random.bounded(static_cast<int>(contexts.size())));
                m_through = u"n%1"_s.arg(m_random.bounded(ring.members) + 1);
                contexts += send(RequestTrace::Kind::Put, key, {.quorum = 3}, context).value().context;
            }
            compareClocks(key);
        }
    }

    void theVerdictAndRedecideHoldAsNodesDie()
    {
        QStringList nodes{u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s, u"n5"_s};
        std::shuffle(nodes.begin(), nodes.end(), m_random);
        m_through = nodes.takeLast();
        for (int number = 0; number < keys; ++number)
            QVERIFY(send(RequestTrace::Kind::Put, keyNamed("read", number), {.quorum = 3}));
        QList<Timeline> recorded = record();
        for (const QString& victim : std::as_const(nodes)) {
            kill(victim);
            for (const Timeline& each : std::as_const(recorded))
                sendWhatIsJudged(each, {victim});
            recorded = record();
            for (const Timeline& each : std::as_const(recorded))
                sendWhatIsJudged(each, {});
            QVERIFY(comesTrue([&] { return !health().findings.isEmpty(); }));
            QVERIFY(
                comesTrue([this] { return part<QLabel>("statusWords")->text() == health().verdict + u'.'; }));
            QCOMPARE(part<ElidedLabel>("verdict")->whole(), health().verdict);
            m_window->openPage(u"dashboard"_s);
            keepScreenshot(*m_window, u"facts-without-"_s + victim);
        }
        qInfo() << m_judged;
        QCOMPARE(m_wrong, QStringList());
        QVERIFY(m_judged.value(u"answered"_s) > 20 && m_judged.value(u"refused"_s) > 20);
        QVERIFY(m_judged.value(u"answered, though the request failed"_s) > 0);
    }

private:
    static constexpr RingSize ring{.members = 5, .replicas = 3};
    static constexpr int keys = 4;

    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    Session& session() const { return m_window->session(); }
    const ClusterHealth& health() const { return session().health().health(); }
    QString clockField() const { return part<QLineEdit>("vectorClock")->text(); }
    // Without conflicts, the badge is empty or estimates the keys, as in "≈4".
    int conflictsOnRail() const
    {
        return part<QWidget>("dataSectionButton")->accessibleName().section(u", "_s, 1).toInt();
    }
    static Key keyNamed(const char* name, int number)
    {
        return Key::fromBytes(name + QByteArray::number(number)).value();
    }

    ClientResult<ClientValue> send(RequestTrace::Kind op, const Key& key, const ClientOptions& options,
                                   const QByteArray& context = {})
    {
        return answerTo<ClientValue>([&](QObject* call, auto done) {
            NodeClient& node = m_source->clientOf(m_through);
            op == RequestTrace::Kind::Get ? node.get(key, options, call, done)
                                          : node.put(key, {.bytes = "v"}, context, options, call, done);
        });
    }

    ClientResult<ClientValue> remove(const Key& key, const QByteArray& context)
    {
        return answerTo<ClientValue>([&](QObject* call, auto done) {
            m_source->clientOf(m_through).remove(key, context, {}, call, done);
        });
    }

    void compareClocks(const Key& key)
    {
        m_window->openPage(u"live"_s);
        part<QLineEdit>("readKey")->setText(QString::fromUtf8(key.bytes()));
        part<QPushButton>("getData")->click();
        const KeyProbe& probe = session().keyAnswers();
        QVERIFY(comesTrue([&] {
            return probe.key() == key && probe.isSettled() && !probe.lineage().copies().isEmpty() &&
                   std::ranges::all_of(probe.lineage().copies(), [&](const QList<ClientSibling>& copy) {
                       return std::ranges::is_permutation(copy, probe.value()->siblings, {},
                                                          &ClientSibling::dot, &ClientSibling::dot);
                   });
        }));
        const QList<ClientSibling> siblings = probe.value()->siblings;
        const KeyClocks cells = probedClocks(probe, session().facts());
        const QString url = m_source->clientOf(m_through).nodes().first().toString();
        const QString onTerminal =
            uR"(script -qec '"$RINGCTL" get %1' /dev/null)"_s.arg(QString::fromUtf8(key.bytes()));
        const QString printed = QString::fromUtf8(ringctlInShell(onTerminal, url).output);
        QVERIFY(comesTrue([this] { return !part<SiblingList>("readSiblings")->texts().isEmpty(); }));
        const QStringList rows = part<SiblingList>("readSiblings")->texts();
        QStringList dots;
        for (const ClientSibling& sibling : siblings) {
            const QString clock = spokenClock(cells.of(sibling.dot));
            QVERIFY2(rows.contains(clock + u" v"_s), qPrintable(clock + u" | "_s + rows.join(u", "_s)));
            QVERIFY2(siblings.size() == 1 || printed.contains(u" %1 "_s.arg(clock)), qPrintable(printed));
            dots.append(sibling.dot);
        }
        QCOMPARE(clockField(), spokenClock(cells.joined(dots)));
        QCOMPARE(conflictsOnRail(), siblings.size() > 1 ? 1 : 0);
        keepScreenshot(*m_window, u"facts-"_s + QString::fromUtf8(key.bytes()));

        QStringList numbers;
        for (const ClockCell& cell : cells.joined(dots))
            numbers.append(cell.text);
        part<QLineEdit>("vectorClock")->setText(numbers.join(u' '));
        part<ValueEdit>("writeValue")->setPlainText(u"merged"_s);
        part<QPushButton>("writeData")->click();
        QCOMPARE(part<QLabel>("vectorClockError")->text(), QString());
        QVERIFY(comesTrue([this] { return !part<SiblingList>("writeSiblings")->texts().isEmpty(); }));
        QCOMPARE(part<SiblingList>("writeSiblings")->texts(), QStringList{clockField() + u" merged"_s});
        QVERIFY(comesTrue([this] { return conflictsOnRail() == 0; }));
    }

    // Returns when all other nodes have noticed it.
    void kill(const QString& victim)
    {
        m_source->act(victim, NodeAct::Kill);
        m_up.removeAll(victim);
        for (const QString& node : std::as_const(m_up)) {
            QVERIFY(comesTrue([&] {
                const auto view = answerTo<ClusterSnapshot>(
                    [&](QObject* call, auto done) { askForMembers(m_source->clientOf(node), call, done); });
                return view && !findMember(view->members, victim)->reachable;
            }));
        }
    }

    Timeline timeline(const QString& id)
    {
        Timeline merged;
        comesTrue([&] {
            QList<ClientTrace> copies;
            for (const QString& node : std::as_const(m_up)) {
                if (const auto copy = answerTo<ClientTrace>(
                        [&](QObject* call, auto done) { m_source->clientOf(node).trace(id, call, done); }))
                    copies.append(*copy);
            }
            merged = copies.isEmpty() ? Timeline() : timelineOf(copies);
            return !copies.isEmpty() && unansweredNodes(merged.request.steps).isEmpty();
        });
        return merged;
    }

    QList<Timeline> record()
    {
        QList<Timeline> timelines;
        for (int number = 0; number < keys; ++number) {
            for (const auto& [op, name] :
                 {std::pair(RequestTrace::Kind::Get, "read"), {RequestTrace::Kind::Put, "written"}}) {
                const ClientOptions options{.quorum = m_random.bounded(ring.replicas) + 1, .trace = true};
                timelines.append(timeline(traceIdOf(send(op, keyNamed(name, number), options))));
            }
        }
        return timelines;
    }

    void sendWhatIsJudged(const Timeline& recorded, const QStringList& without)
    {
        const ClientTrace& request = recorded.request;
        const auto op =
            request.op == RequestTrace::Kind::Get ? RequestTrace::Kind::Get : RequestTrace::Kind::Put;
        for (int rule = 0; rule < 2 * ring.replicas; ++rule) {
            const QuorumRules rules{.quorum = rule / 2 + 1, .sloppy = rule % 2 == 0, .without = without};
            const Redecision decision = redecide(recorded, rules, ring);
            const bool isRefused = decision.verdict == Redecision::Verdict::Refused;
            if (decision.verdict == Redecision::Verdict::Unknown) {
                ++m_judged[u"unknown"_s];
                continue;
            }
            ++m_judged[isRefused                 ? u"refused"_s
                       : request.error.isEmpty() ? u"answered"_s
                                                 : u"answered, though the request failed"_s];
            const auto real = send(op, Key::fromBytes(request.key).value(),
                                   {.quorum = rules.quorum, .sloppy = rules.sloppy});
            if (real.has_value() == isRefused) {
                m_wrong += u"%1 with quorum %2 (%3), judged for %4, sloppy %5, without %6: %7 | %8"_s.arg(
                    QString::fromUtf8(request.key), QString::number(request.needed), request.error,
                    QString::number(rules.quorum), QString::number(rules.sloppy), without.join(u' '),
                    decision.why, real ? QString() : real.error().message);
                qInfo("%s", qPrintable(m_wrong.last()));
            }
        }
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    QRandomGenerator m_random{static_cast<quint32>(testSeed())};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    QString m_through = u"n1"_s;
    QStringList m_up{u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s, u"n5"_s};
    QMap<QString, int> m_judged;
    QStringList m_wrong;
};

QTEST_MAIN(FactsOnNodesTest)
#include "facts_on_nodes_test.moc"
