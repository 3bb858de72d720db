// SPDX-License-Identifier: GPL-3.0-or-later
// Two clients by hand on real nodes, and the story that the window makes of what they have done.
#include "nodecore/lab/scenario/parser.h"
#include "tests/support/paths/paths.h"
#include "tests/support/test_seed.h"
#include "tests/ui/painted_text.h"
#include "tests/ui/sample_scenes.h"
#include "tests/ui/screenshots.h"
#include "tests/ui/waiting.h"
#include "ui/flows/present/story_teller.h"
#include "ui/flows/scenarios/journal_story.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/pages/stories/own_stories.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/journal.h"
#include "ui/session/local_source.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/scene/scene_view.h"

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

class LiveClientsOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
        qputenv("XDG_DATA_HOME", QFile::encodeName(m_folder.filePath(u"data"_s)));
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 5;
        spec.basePort = spec.peerBasePort = 0;
        spec.extraArguments = {u"--tokens=8"_s, u"--history=16"_s};
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        QVERIFY(comesTrue([this] { return isWhole(); }));
    }

    void cleanupTestCase()
    {
        m_window.reset();
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
    }

    void theRingFollowsTheTypedKey()
    {
        for (const QChar letter : u"cart"_s) {
            QTest::keyClicks(part<QLineEdit>(u"writeKey"_s), letter);
            const Key typed = keyNamed(part<QLineEdit>(u"writeKey"_s)->text().toUtf8());
            QCOMPARE(view().marks().key.value_or(MarkedKey()).position, positionIn(session().facts(), typed));
            QVERIFY(
                comesTrue([&] { return view().scene().node(walkOf(typed).first())->role == u"primary"; }));
            QCOMPARE(std::ranges::count(view().scene().nodes, u"primary"_s, &ShownNode::role), 3);
        }
        keepScreenshot(*m_window, u"clients-typed"_s);
    }

    void bothReadAndThenBothWrite()
    {
        write(u"100"_s);
        part<QPushButton>(u"addSecondClient"_s)->click();
        QCOMPARE(session().port().name(), u"Bob"_s);
        QVERIFY(comesTrue([this] { return view().scene().clients.size() == 2; }));
        QCOMPARE(held(1), QString());
        QVERIFY(comesTrue([this] { return part<QPushButton>(u"readAsBob"_s) != nullptr; }));
        part<QPushButton>(u"readAsBob"_s)->click();
        QVERIFY(comesTrue([this] { return held(1) == u"100"; }));
        part<QPushButton>(u"writeAsAlice"_s)->click();
        write(u"70"_s);
        QVERIFY(comesTrue([this] { return held(0) == u"70"; }));
        part<QPushButton>(u"writeAsBob"_s)->click();
        QCOMPARE(held(1), u"100"_s);
        QCOMPARE(spokenClock(view().scene().clients.last().holds.value(0).clock),
                 inForm<QLineEdit>("vectorClock")->text());
        QVERIFY(comesTrue([this] {
            return inForm<ElidedLabel>("writeEffect")->whole() == u"Makes a conflict with “70”.";
        }));
        write(u"90"_s);
        QVERIFY(comesTrue([this] { return held(1) == u"70 90"; }));
        QCOMPARE(held(0), u"70"_s);
        keepScreenshot(*m_window, u"clients-conflict"_s);
        write(u"60"_s);
        QVERIFY(comesTrue([this] { return held(1) == u"60"; }));
    }

    void eachClientStaysOnItsSideOfASplit()
    {
        const QStringList walk = walkOf(keyNamed("cart"));
        part<QPushButton>(u"readAsAlice"_s)->click();
        QVERIFY(comesTrue([this] { return held(0) == u"60"; }));
        session().clients().all().first()->setThrough(walk.at(0));
        session().clients().all().last()->setThrough(walk.at(2));
        QVERIFY(comesTrue([this] { return session().faults().canSplit(); }));
        session().faults().split({walk.at(2), walk.at(3)});
        QVERIFY(comesTrue(
            [this] { return session().facts().sides.size() == 2 && allKnowOfSplit(session().facts()); }));
        write(u"tea"_s);
        part<QPushButton>(u"writeAsBob"_s)->click();
        write(u"jam"_s);
        QVERIFY(comesTrue([this] {
            return held(0) + held(1) == u"teajam" && session().keyAnswers().differsBetweenSides();
        }));
        QMap<QString, QRectF> cards;
        for (const QString& name : {u"Alice"_s, u"Bob"_s})
            cards.insert(name, view().labels().clients.value(name).text.box());
        QCOMPARE(clientsOnWrongSide(view().scene().clients, cards, view().places()), QStringList());
        keepScreenshot(*m_window, u"clients-split"_s);
        session().faults().healCuts();
        QVERIFY(comesTrue([this] { return isWhole() && session().keyAnswers().isSettled(); }));
        part<QPushButton>(u"readAsAlice"_s)->click();
        QVERIFY(comesTrue([this] { return held(0) == u"jam tea"; }));
    }

    void whatWasDonePlaysAsAStory()
    {
        part<QPushButton>(u"writeAsAlice"_s)->click();
        const QList<ShownCopy> siblings = view().scene().clients.first().holds;
        inForm<QLineEdit>("vectorClock")
            ->setText(spokenClock(std::ranges::find(siblings, u"tea"_s, &ShownCopy::value)->clock));
        QVERIFY(comesTrue([this] { return held(0) == u"tea"; }));
        write(u"pears"_s);
        write(u"a line\n"_s.repeated(3000));
        const QSignalSpy undone(&session().writer(), &KeyWriter::wrote);
        session().writer().undo();
        QVERIFY(comesTrue([&] { return !undone.isEmpty(); }));
        part<QPushButton>(u"saveAsStory"_s)->click();
        QVERIFY(comesTrue([] { return ownStories().size() == 1; }));
        QVERIFY(part<QWidget>(u"scriptText"_s)->isVisible());
        keepScreenshot(*m_window, u"clients-story"_s);
        const Result<scenario::Script> script = scenario::readScript(ownStories().first());
        QVERIFY2(script, qPrintable(script ? QString() : script.error().message));
        SlideDeck deck;
        const StoryRecording recording(*script, deck);
        QVERIFY(comesTrue([&] { return recording.isFinished(); }));
        QCOMPARE(recording.problem(), QString());
        QCOMPARE(deck.slides().last().holdings.value(u"n1"_s).value(0).values.size(), 2);
        QStringList onFirstReplica;
        for (const Slide& slide : deck.slides()) {
            QCOMPARE(flawsOfSlide(slide, {390, 660}, m_theme, SlideShape::Upright), QString());
            const QString values = slide.holdings.value(u"n1"_s).value(0).values.join(u' ');
            if (!onFirstReplica.endsWith(values))
                onFirstReplica.append(values);
        }
        QCOMPARE(onFirstReplica.last(), u"jam pears"_s);
        QCOMPARE(onFirstReplica.mid(0, 9).join(u'|'),
                 u"no copy|100|70|70 90|60|tea|jam tea|jam pears|No. 1 (3000 lines)"_s);
    }

    void aStoryOfThreeNodesShowsEachKeyThatAHealChanges()
    {
        Journal journal;
        const auto put = [&journal](const QByteArray& key, const QString& via) {
            journal.add({.kind = Journal::Request::Kind::Put,
                         .key = keyNamed(key),
                         .client = via == u"n3" ? u"Bob"_s : u"Alice"_s,
                         .via = via,
                         .quorum = 1,
                         .value = via.toUtf8()},
                        ClientValue());
        };
        journal.setFaults(
            {{.kind = Fault::Kind::Split, .node = {}, .sides = {{u"n1"_s, u"n2"_s}, {u"n3"_s}}}});
        put("cart", u"n3"_s);
        for (const char* key : {"cart", "b", "c", "d"})
            put(key, u"n1"_s);
        journal.setFaults({});
        const QString text = storyOfJournal(journal.recent(), sample::facts(sample::clusterOf(3)), u"Mine"_s);
        const Result<scenario::Script> script = scenario::parseScript(text.toUtf8(), u"mine"_s);
        QVERIFY(script && !script->has(scenario::Subject::Process));
        SlideDeck deck;
        const StoryRecording recording(*script, deck);
        QVERIFY(comesTrue([&] { return recording.isFinished(); }));
        QCOMPARE(recording.problem(), QString());
        QCOMPARE(deck.slides().last().scene.nodes.size(), 3);
        QVERIFY(std::ranges::any_of(deck.slides(), [](const Slide& slide) {
            const QList<ShownCopy> copies = slide.sceneWithHoldings().nodes.value(0).copies;
            return std::ranges::count(copies, u"cart"_s, &ShownCopy::key) == 2;
        }));
        for (const char* wrong : {"nodes 2\n> a", "nodes many\n> a", "nodes 3\nnodes 3\n> a"})
            QVERIFY(!scenario::parseScript(wrong, u"mine"_s));
    }

    void aClientThatIsPickedOnASmallSideGetsItsQuorum()
    {
        m_window->openPage(u"live"_s);
        inForm<QLineEdit>("writeQuorum")->clear();
        session().faults().split({session().port().through()});
        QVERIFY(comesTrue([this] { return session().facts().sides.size() == 2; }));
        QCOMPARE(inForm<QLineEdit>("writeQuorum")->text(), QString());
        part<QPushButton>(u"writeAsAlice"_s)->click();
        QCOMPARE(inForm<QLineEdit>("writeQuorum")->text(), u"1"_s);
        session().faults().healCuts();
        QVERIFY(comesTrue([this] { return isWhole(); }));
    }

    void aRefusedWriteIsKnownAsItsClients()
    {
        const QSignalSpy traced(&session().port(), &UserPort::traced);
        std::optional<ClientResult<ClientValue>> answer;
        const WriteOrder order{.key = keyNamed("cart"), .value = {}, .ifAbsent = true};
        const PendingCall call =
            session().port().write(order, [&answer](const auto& result) { answer = result; });
        QVERIFY(comesTrue([&] { return answer.has_value(); }));
        QVERIFY(answer && !*answer && answer->error().word == ErrorWord::PreconditionFailed);
        QCOMPARE(traced.size(), 1);
    }

    void aClientSaysThatItsNodeIsDead()
    {
        const QString node = session().port().through();
        m_source->act(node, NodeAct::Kill);
        QVERIFY(comesTrue([&] { return !view().scene().node(node)->isRunning(); }));
        write(u"never"_s);
        QVERIFY(
            comesTrue([this] { return view().scene().clients.first().told.value(0).tone == Health::Bad; }));
    }

    void everyJournalMakesAValidScript()
    {
        QRandomGenerator random(testSeed());
        const QByteArrayList texts{"cart",
                                   "a b",
                                   "{A} {x} {new",
                                   "'\"",
                                   "#",
                                   "\x01\xff",
                                   "a\nb",
                                   "\xe2\x80\xae",
                                   QByteArray(900, 'x'),
                                   "=",
                                   "ringmaster-story-1"};
        const auto anyText = [&] { return texts.at(random.bounded(texts.size())); };
        for (int round = 0; round < 300; ++round) {
            const int nodes = 1 + round % 15;
            const auto anyNode = [&] { return u"n%1"_s.arg(1 + random.bounded(nodes)); };
            Journal journal;
            for (int entry = 1 + random.bounded(200); entry > 0; --entry) {
                const auto type = static_cast<crdt::Type>(random.bounded(3));
                const crdt::Change change{.verb = type == crdt::Type::Counter ? crdt::Change::Verb::Increment
                                                                              : crdt::Change::Verb::Put,
                                          .item = {.name = anyText(), .bytes = anyText()}};
                ClientValue answer;
                answer.siblings.emplaceBack().value = anyText();
                answer.context = anyText();
                journal.add({.kind = static_cast<Journal::Request::Kind>(random.bounded(4)),
                             .key = keyNamed(anyText()),
                             .client = u"Bob"_s,
                             .via = anyNode(),
                             .context = random.bounded(2) == 0 ? anyText() : QByteArray(),
                             .value = anyText(),
                             .update = {.type = type, .changes = {change}}},
                            answer);
                if (random.bounded(8) == 0)
                    journal.setFaults({{Fault::Kind::Killed, anyNode()},
                                       {.kind = Fault::Kind::Split,
                                        .node = {},
                                        .sides = {{u"n1"_s, u"n14"_s}, {u"n2"_s}}}});
                if (random.bounded(20) == 0)
                    journal.setTraffic(random.bounded(2) == 0);
            }
            const QString text =
                storyOfJournal(journal.recent(), sample::facts(sample::clusterOf(nodes)), u"Mine"_s);
            const Result<scenario::Script> script = scenario::parseScript(text.toUtf8(), u"mine"_s);
            QVERIFY2(script || text.isEmpty(),
                     qPrintable(script ? QString() : script.error().message + text.left(1500)));
        }
    }

private:
    template <class T>
    T* part(const QString& name) const
    {
        return m_window->findChild<T*>(name);
    }
    template <class T>
    T* inForm(const char* name) const
    {
        return m_window->findChild<FormsPanel*>()->writeForm()->findChild<T*>(QLatin1String(name));
    }
    Session& session() const { return m_window->session(); }
    SceneView& view() const { return *part<SceneView>(u"livePicture"_s); }
    static Key keyNamed(const QByteArray& name) { return Key::fromBytes(name).value(); }

    bool isWhole() const
    {
        const ClusterFacts& facts = session().facts();
        return facts.ring.hashRing().nodes().size() == 5 && facts.sides.size() == 1 &&
               facts.availability.isWhole() &&
               std::ranges::all_of(facts.snapshot.members, [](const MemberSnapshot& member) {
                   return member.reachable && member.cannotReach.isEmpty();
               });
    }

    QStringList walkOf(const Key& key) const
    {
        return scenario::walkFrom(positionIn(session().facts(), key), session().facts().snapshot);
    }

    // The values on the client's card, sorted.
    QString held(qsizetype client) const
    {
        QStringList values;
        for (const ShownCopy& copy : view().scene().clients.value(client).holds)
            values.append(copy.value);
        values.sort();
        return values.join(u' ');
    }

    // All replicas that can be reached take the write, so the next read is not stale.
    void write(const QString& value) const
    {
        inForm<QLineEdit>("writeQuorum")->setText(session().facts().sides.size() == 1 ? u"3"_s : QString());
        inForm<ValueEdit>("writeValue")->setPlainText(value);
        inForm<RequestButton>("writeData")->click();
        comesTrue([this] { return !inForm<RequestButton>("writeData")->isBusy(); });
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(LiveClientsOnNodesTest)
#include "live_clients_on_nodes_test.moc"
