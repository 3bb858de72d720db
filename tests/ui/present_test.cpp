// SPDX-License-Identifier: GPL-3.0-or-later
// Stories as slides, on real ringnode processes: what the slides say, how they are turned, and their files.
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/stories.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/painted_text.h"
#include "tests/ui/sample_scenes.h"
#include "ui/flows/present/picture_files.h"
#include "ui/flows/present/story_presentation.h"
#include "ui/widgets/slides/request_slides.h"

#include <QPainter>
#include <QPointer>
#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

scenario::Script scriptOf(const QByteArray& text)
{
    return scenario::parseScript(text, u"mine"_s).value();
}

// What the three replicas hold under this name, as "a; a; a + b".
QString heldOn(const Slide& slide, const QString& name)
{
    QStringList copies;
    for (const ShownNode& node : slide.scene.nodes.mid(0, 3)) {
        for (const HeldRow& row : slide.holdings.value(node.name)) {
            if (row.name == name)
                copies.append(row.values.join(u" + "));
        }
    }
    return copies.join(u"; ");
}

QString messagesOn(const Slide& slide)
{
    QStringList words;
    for (const SlideMessage& message : slide.messages)
        words.append(message.words);
    return words.join(u' ');
}

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class PresentTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
        qputenv("TMPDIR", QFile::encodeName(m_folder.path()));
    }

    void cleanup() { QCOMPARE(clusterFolders(), QStringList()); }

    void aCopyChangesWhenItsMessageArrives()
    {
        const QList<HeldRow> milk{{u"cart"_s, {u"milk"_s}}};
        const ToldRequest told{.client = u"Bob"_s,
                               .via = u"n1"_s,
                               .question = {u"write"_s, {}},
                               .answer = {u"done"_s, {}},
                               .told = {u"wrote"_s, Health::Good}};
        const QList<Slide> slides = requestSlides({}, {{u"n2"_s, milk}}, told, sample::failoverWrite());
        QCOMPARE(messagesOn(slides.last()), u"write forward missing store confirmed done confirmed"_s);
        for (qsizetype i = 0; i < slides.size(); ++i) {
            QCOMPARE(slides.at(i).messages.size(), i + 1);
            QCOMPARE(slides.at(i).holdings.value(u"n2"_s) == milk, i >= 3);
            QCOMPARE(slides.at(i).clients.first().told.size(), i >= 5 ? 1 : 0);
        }
        QCOMPARE(messagesOn(requestSlides({}, {}, told, {}).last()), u"write done"_s); // without a trace
    }

    void aMessageThatNobodyHasGivenUpEndsAtTheTear()
    {
        Slide split;
        split.scene = sceneOf(sample::facts(sample::clusterOf(5, 0, 2)));
        Timeline write = sample::failoverWrite();
        write.request.steps = {sample::step(1, TraceEvent::Asked, u"n2"_s),
                               sample::step(1, TraceEvent::Asked, u"n3"_s)};
        const QList<SlideArrow> sent = requestSlides(split, {}, {}, write).last().messages.at(1).arrows;
        QCOMPARE(sent.at(0).kind, Flight::Kind::Request);
        QCOMPARE(sent.at(1).kind, Flight::Kind::Missing);
    }

    void eachMissingVoteHasItsOwnReason()
    {
        Timeline write = sample::failoverWrite();
        write.request.steps.clear();
        for (const QString& reason : {u"is unreachable"_s, u"is overloaded"_s, u"is unreachable"_s}) {
            write.request.steps.append(
                sample::step(1, TraceEvent::Missing, u"n%1"_s.arg(write.request.steps.size() + 2)));
            write.request.steps.last().detail = reason;
        }
        ToldRequest told;
        told.voters = 5;
        const QList<Slide> slides = requestSlides({}, {}, told, write);
        QCOMPARE(slides.at(2).caption.text, u"n3 is overloaded."_s);
        QCOMPARE(slides.at(3).caption.text,
                 u"n1 cannot reach n4. That leaves 3 of 5 votes, and a strict key needs 3."_s);
    }

    void everySlideOfAStoryCanBeRead_data()
    {
        QTest::addColumn<QString>("name");
        for (const scenario::Story& story : scenario::stories())
            QTest::newRow(qPrintable(story.name)) << story.name;
    }

    void everySlideOfAStoryCanBeRead()
    {
        QFETCH(QString, name);
        const scenario::Script& script = scenario::storyNamed(name)->script;
        SlideDeck deck;
        StoryRecording recording(script, deck);
        QVERIFY(QSignalSpy(&recording, &StoryRecording::finished).wait(patienceMs));
        QCOMPARE(recording.problem(), QString());
        QCOMPARE(deck.stepEnds().size(), script.steps.size());
        for (const Slide& slide : deck.slides()) {
            QVERIFY(!slide.caption.text.isEmpty() && !slideWords(slide).contains(u"ringmaster-story"));
            keepSlide(slide, u"%1-%2"_s.arg(name).arg(slide.step));
            QCOMPARE(flawsOfSlide(slide, {960, 540}, m_theme), QString());
            QCOMPARE(flawsOfSlide(slide, {390, 660}, m_theme, SlideShape::Upright), QString());
        }
        if (name == u"cart-and-lock")
            checkCartAndLock(deck.stepEnds());
        if (name == u"three-answers")
            checkThreeAnswers(deck.stepEnds());
        if (name == u"vector-clocks")
            checkFigureThree(deck.stepEnds());
        if (name == u"placement")
            checkPlacement(deck.stepEnds());
        if (name == u"anti-entropy")
            QCOMPARE(differingLevels(deck.stepEnds()), (QList<qsizetype>{0, 0, 5, 0}));
        if (name == u"join")
            checkJoin(deck.stepEnds().last());
    }

    void aStoryOfOnesOwnHasItsNamesAndIsTheSameInEachRun()
    {
        const scenario::Script script =
            scriptOf("key balance counter\nkey memo\n"
                     "> Ann pays in.\nadd 100 via A as ann\nput \"<script>\" via B as ann\n"
                     "> What will Bob see?\n\n"
                     "> Bob pays out.\nsplit A B\nadd -30 via C as bob w=1\nget on memo via A");
        std::array<SlideDeck, 2> decks;
        for (SlideDeck& deck : decks) {
            StoryRecording recording(script, deck);
            QVERIFY(QSignalSpy(&recording, &StoryRecording::finished).wait(patienceMs));
            QCOMPARE(recording.problem(), QString());
        }
        const QList<Slide> steps = decks[0].stepEnds();
        QCOMPARE(heldOn(steps.last(), u"balance"_s), u"100; 100; 70"_s);
        QVERIFY(steps.at(1).isQuestion && steps.at(1).holdings == steps.at(0).holdings);
        for (qsizetype step = 0; step < steps.size(); ++step) {
            QVERIFY(!slideWords(steps.at(step)).contains(u"cart") &&
                    !slideWords(steps.at(step)).contains(u"like"));
            QCOMPARE(slideWords(decks[1].stepEnds().at(step)), slideWords(steps.at(step)));
            QCOMPARE(decks[1].stepEnds().at(step).scene.ring, steps.at(step).scene.ring);
        }
    }

    void aClientGoesToTheSideOfItsNextRequest()
    {
        SlideDeck deck;
        StoryRecording recording(
            scriptOf(
                "> Both ask one node.\nput \"a\" via A as ann w=3\nget via A as bob\n> A split.\nsplit A B\n"
                "> Bob writes on the other side.\nput \"b\" via C as bob"),
            deck);
        QVERIFY(QSignalSpy(&recording, &StoryRecording::finished).wait(patienceMs));
        QCOMPARE(deck.stepEnds().at(0).clients.last().near, u"n1"_s);
        QCOMPARE(deck.stepEnds().at(1).clients.last().near, u"n3"_s);
        for (const Slide& slide : deck.slides())
            QCOMPARE(flawsOfSlide(slide, {1366, 768}, m_theme), QString());
    }

    void manySiblingsInAScriptWithoutAFontFitAndAreSaved()
    {
        SlideDeck deck;
        StoryRecording recording(
            scriptOf("put \"चंद्रमा\" via A as a\nput \"நிலா\" via B as b\nput 0x00ff via B as c\n"
                     "put \"<script>alert(1)</script>\" via B as d\nput \"\" via C as e w=3"),
            deck);
        QVERIFY(QSignalSpy(&recording, &StoryRecording::finished).wait(patienceMs));
        const Slide last = deck.slides().last();
        QCOMPARE(std::get<FamilyTree>(last.board).versions.size(), 5);
        for (const SlideShape shape : {SlideShape::Wide, SlideShape::Upright}) {
            const SlideLayout layout = SlideLayout::of(last, {}, m_theme, shape);
            QVERIFY(layout.frame.board.adjusted(-1, -1, 1, 1).contains(layout.cards.last().box()));
        }
        QVERIFY(savePictures(pagesOf({last}, m_theme), m_folder.filePath(u"moon.svg"_s)));
        QVERIFY(contentOf(m_folder.filePath(u"moon.svg"_s)).contains("चंद्रमा"));
    }

    void aClickerTurnsTheSlides()
    {
        const QPointer window =
            new StoryPresentation(scriptOf("> One.\nput \"a\" via A w=3\n> Two.\nget via A"), m_theme);
        window->present();
        QVERIFY(QTest::qWaitForWindowActive(window.data()) && window->isFullScreen());
        const SlideDeck& deck = window->deck();
        QTest::keyClick(window.data(), Qt::Key_Space); // perhaps before the nodes run
        QTRY_VERIFY_WITH_TIMEOUT(window->isRecorded(), patienceMs);
        QCOMPARE(messagesOn(deck.current()), u"“a”"_s);
        QTest::keyClick(window.data(), Qt::Key_PageDown);
        QCOMPARE(heldOn(deck.current(), u"cart"_s), u"a; a; a"_s);
        QTest::keyClick(window.data(), Qt::Key_Left);
        QCOMPARE(heldOn(deck.current(), u"cart"_s), u"no copy; no copy; no copy"_s);
        QTest::keyClick(window.data(), Qt::Key_Right, Qt::ShiftModifier);
        QCOMPARE(deck.current().caption.text, u"One."_s);
        QTest::keyClick(window.data(), Qt::Key_R);
        QCOMPARE(deck.slides().size(), 1);
        QCOMPARE(clusterFolders().size(), 1);
        QTest::keyClick(window.data(), Qt::Key_Escape);
        QTRY_VERIFY(!window);
    }

    void aFalseSentenceIsNotShown()
    {
        SlideDeck deck;
        StoryRecording recording(scriptOf("> It holds b.\nput \"a\" w=3\nexpect n1 holds \"b\""), deck);
        QVERIFY(QSignalSpy(&recording, &StoryRecording::finished).wait(patienceMs));
        QVERIFY(recording.problem().startsWith(u"Line 3: expected that n1 holds"));
        QCOMPARE(deck.slides().last().caption.text, recording.problem());
    }

    void aPictureKeepsTextAsText()
    {
        Slide slide;
        slide.title = u"<b>a & b</b>"_s;
        slide.scene = sceneOf(sample::facts(sample::clusterOf(5, 0, 2)));
        const PicturePages picture = pagesOf({slide}, m_theme);
        QVERIFY(savePictures(picture, m_folder.filePath(u"a.svg"_s)));
        QXmlStreamReader svg(contentOf(m_folder.filePath(u"a.svg"_s)));
        QVERIFY(svg.readNextStartElement());
        QVERIFY(svg.readElementText(QXmlStreamReader::IncludeChildElements).contains(slide.title) &&
                !svg.hasError());
        QVERIFY(savePictures(picture, m_folder.filePath(u"a.PNG"_s)));
        QCOMPARE(QImage(m_folder.filePath(u"a.PNG"_s)).size(), QSize(2732, 1536));
        QVERIFY(!savePictures(picture, m_folder.filePath(u"a.doc"_s)));
        QVERIFY(!savePictures(picture, m_folder.filePath(u"absent/a.svg"_s)));
    }

    void theCommandSavesAPageForEachStep()
    {
        const QString file = m_folder.filePath(u"conflict.pdf"_s);
        const auto save = [&](const QString& story) {
            return QProcess::execute(programPath("ringmaster"),
                                     {u"--present"_s, story, u"--screenshot"_s, u"present"_s, file});
        };
        QCOMPARE(save(u"nothing"_s), 2);
        QCOMPARE(save(u"conflict"_s), 0);
        QCOMPARE(contentOf(file).count("/Type /Page\n"),
                 scenario::storyNamed(u"conflict"_s)->script.steps.size());
    }

    void anInterruptedCommandEndsItsNodes()
    {
        QProcess program;
        program.start(programPath("ringmaster"), {u"--present"_s, u"swizzle"_s});
        QTRY_COMPARE_WITH_TIMEOUT(clusterFolders().size(), 1, patienceMs);
        const QString pidFile = m_folder.filePath(clusterFolders().first() + u"/n1/node.pid"_s);
        QTRY_VERIFY_WITH_TIMEOUT(contentOf(pidFile).count(' ') > 0, patienceMs);
        const QString command = u"/proc/%1/cmdline"_s.arg(contentOf(pidFile).split(' ').at(1).toInt());
        QVERIFY(contentOf(command).contains("ringnode"));
        program.terminate();
        QVERIFY(program.waitForFinished(patienceMs));
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QTRY_COMPARE_WITH_TIMEOUT(contentOf(command), QByteArray(), patienceMs);
    }

private:
    void keepSlide(const Slide& slide, const QString& name) const
    {
        const QString folder = qEnvironmentVariable("RINGMASTER_SCREENSHOTS");
        for (const SlideShape shape :
             folder.isEmpty() ? QList<SlideShape>() : QList{SlideShape::Wide, SlideShape::Upright}) {
            QImage image(SlideFrame::canvasOf(shape).toSize(), QImage::Format_RGB32);
            QPainter painter(&image);
            paintSlide(painter, image.size(), slide, SlideLayout::of(slide, {}, m_theme, shape), m_theme);
            image.save(u"%1/slide-%2-%3.bmp"_s.arg(folder, name).arg(image.width()));
        }
    }

    QStringList clusterFolders() const { return QDir(m_folder.path()).entryList({u"ringmaster-story-*"_s}); }

    static void checkCartAndLock(const QList<Slide>& steps)
    {
        const Slide& refused = steps.at(4);
        QCOMPARE(refused.scene.sides.size(), 2);
        QCOMPARE(heldOn(refused, u"cart"_s), u"milk, eggs; milk, eggs; milk, tea"_s);
        QCOMPARE(heldOn(refused, u"lock"_s), u"Alice; Alice; free"_s);
        QCOMPARE(messagesOn(refused), u"lock? no vote refused"_s);
        QCOMPARE(refused.clients.at(1).name, u"Bob"_s);
        QCOMPARE(refused.clients.at(1).told.last().text, u"lock: no majority"_s);
        QCOMPARE(heldOn(steps.at(5), u"cart"_s).count(u"milk, eggs + milk, tea"), 3);
        QVERIFY2(steps.last().messages.size() > 2, "the votes on a taken lock are shown");
        QCOMPARE(steps.last().clients.first().told.last().text, u"the lock is taken"_s);
    }

    static void checkThreeAnswers(const QList<Slide>& steps)
    {
        QCOMPARE(heldOn(steps.at(4), u"likes"_s), u"10; 10; 7"_s);
        QCOMPARE(heldOn(steps.last(), u"likes"_s), u"17; 17; 17"_s);
        QStringList toBob;
        for (const RingLine& answer : steps.last().clients.at(1).told)
            toBob += answer.text;
        QCOMPARE(toBob.join(u"; "), u"read 2 versions of cart; read likes 17; the lock is taken"_s);
    }

    static void checkFigureThree(const QList<Slide>& steps)
    {
        QStringList clocks;
        for (const FamilyTree::Version& version : std::get<FamilyTree>(steps.last().board).versions)
            clocks.append(
                u"%1: %2 <%3"_s.arg(version.value, spokenClock(version.clock)).arg(version.parents.size()));
        QCOMPARE(clocks, (QStringList{u"D1: n1:1 <0"_s, u"D2: n1:2 <1"_s, u"D3: n1:2 n2:1 <1"_s,
                                      u"D4: n1:2 n3:1 <1"_s, u"D5: n1:3 n2:1 n3:1 <2"_s}));
        QCOMPARE(spokenClock(steps.at(3).clients.first().holds.value(0).clock), u"n1:2 n2:1"_s);
        QCOMPARE(spokenClock(steps.at(3).clients.last().holds.value(0).clock), u"n1:2"_s);
        const Slide& question = steps.at(steps.size() - 2);
        QVERIFY(question.isQuestion && !slideWords(question).contains(u"D5"));
    }

    static void checkPlacement(const QList<Slide>& steps)
    {
        const KeyWalk walk = std::get<KeyWalk>(steps.last().board);
        QMap<int, QString> listed;
        for (const KeyWalk::Token& token : walk.tokens)
            listed.insert(token.copy, token.node);
        listed.remove(0);
        QStringList holders = steps.last().holdings.keys();
        holders.removeIf([&](const QString& node) {
            return std::ranges::count(steps.last().holdings.value(node), walk.key, &HeldRow::name) == 0;
        });
        QCOMPARE(listed.values(), (QStringList{u"n4"_s, u"n2"_s, u"n1"_s}));
        QCOMPARE(holders, (QStringList{u"n1"_s, u"n2"_s, u"n4"_s}));
    }

    static QList<qsizetype> differingLevels(const QList<Slide>& steps)
    {
        QList<qsizetype> counts;
        for (const Slide& step : steps)
            counts.append(
                std::ranges::count_if(std::get<TreeComparison>(step.board).levels,
                                      [](const auto& level) { return level.differs.at(level.onPath); }));
        return counts;
    }

    // The load has 200 keys, so the new node's keys are near its share.
    static void checkJoin(const Slide& last)
    {
        const RingMoves moves = std::get<RingMoves>(last.board);
        double share = 0;
        for (const RingMoves::Giver& giver : moves.givers)
            share += giver.share;
        const int keys = last.holdings.value(moves.node).value(0).values.value(0).toInt();
        QVERIFY2(std::abs(keys - 200 * share) < 35 && share > 0.3,
                 qPrintable(u"%1 keys, share %2"_s.arg(keys).arg(share)));
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Dark};
};

QTEST_MAIN(PresentTest)
#include "present_test.moc"
