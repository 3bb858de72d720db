// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_slides.h"

#include "ui/flows/present/story_scene.h"
#include "ui/flows/present/story_words.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>

namespace ringmaster {
namespace {

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(StorySlides)
};

// The verdict names the node that "any" has hit.
QStringList nodesHit(const scenario::Statement& statement, const scenario::Verdict& verdict,
                     const scenario::Cast& cast)
{
    QStringList nodes;
    for (const QString& node : statement.nodes)
        nodes.append(cast.filled(node));
    return nodes.isEmpty() ? QStringList{verdict.remark} : nodes;
}

void showLoad(Slide& slide, const scenario::Sight& sight)
{
    if (sight.loadAcknowledged + sight.loadFailed == 0)
        return;
    ShownClient& writer = slide.client(StepText::tr("Writer"), {});
    writer.told = {
        {counted(sight.loadAcknowledged, StepText::tr("write"), StepText::tr("writes")), Health::Good}};
    if (sight.loadFailed > 0)
        writer.tell({StepText::tr("%1 failed").arg(grouped(sight.loadFailed)), Health::Bad});
}

} // namespace

Slide titleSlide(const scenario::Script& script)
{
    Slide slide;
    slide.title = storyText(script.title);
    slide.steps = static_cast<int>(script.steps.size());
    slide.caption = {storyText(script.about)};
    return slide;
}

StorySlides::StorySlides(const scenario::Run& run, NodeHues hues)
    : m_script(run.script)
    , m_hues(std::move(hues))
    , m_sight(*run.opening)
    , m_slide(titleSlide(run.script))
    , m_boards(run.script)
{
    m_slide.replicas = m_sight.cluster.replicas;
    m_slide.readQuorum = m_sight.cluster.readQuorum;
    m_slide.writeQuorum = m_sight.cluster.writeQuorum;
    markKey(m_script.keys.first().name);
    for (const scenario::Step& step : run.script.steps) {
        for (const scenario::Statement& statement : step.statements) {
            if (statement.subject == scenario::Subject::Request &&
                m_slide.clients.size() < Slide::mostClients)
                m_slide.client(clientName(statement.request.client), run.cast.filled(statement.request.via));
        }
    }
    catchUp();
    m_slide.changed.clear();
}

QList<Slide> StorySlides::takeStep(const scenario::Run& run)
{
    const scenario::Run::StepRecord& record = run.steps.last();
    const scenario::Step& step = m_script.steps.at(run.steps.size() - 1);
    m_slide.step = static_cast<int>(run.steps.size());
    m_slide.messages.clear();
    m_slide.changed.clear();
    m_slide.isQuestion = false;
    for (qsizetype i = 0; i < record.sights.size() && record.verdicts.at(i).isOk; ++i) {
        const scenario::Statement& statement = step.statements.at(i);
        const QString fault =
            faultSentence(statement.verb, nodesHit(statement, record.verdicts.at(i), run.cast));
        if (statement.subject == scenario::Subject::Request)
            addRequest(statement, record.sights.at(i));
        else if (!fault.isEmpty())
            addFault(fault, record.sights.at(i), statement.line, run.cast);
        m_sight = record.sights.at(i);
        if (statement.subject == scenario::Subject::Picture) {
            m_boards.choose(statement);
            markKey(statement.key);
        }
    }
    m_sight = run.sight;
    addReturnedHints();
    catchUp();
    const bool isCutShort = record.verdicts.size() < step.statements.size();
    if (run.outcome == scenario::Run::Outcome::Failed) {
        addSlide({visibleText(run.problem), Health::Bad});
    } else if (isCutShort) {
        addSlide({StepText::tr("The story was stopped."), Health::Warning});
    } else if (step.sentence.isEmpty()) {
        addSlide(m_made.isEmpty() ? RingLine() : m_made.takeLast().caption);
    } else {
        if (!m_made.isEmpty() && m_made.last().messages.isEmpty() &&
            m_made.last().holdings == m_slide.holdings)
            m_made.removeLast(); // the step's sentence says the same about the same picture
        addChangesOfHiddenKeys();
        m_slide.isQuestion = step.isQuestion();
        addSlide({run.cast.filled(storyText(step.sentence))});
    }
    return std::exchange(m_made, {});
}

// A fault changes no copy and no hint at once, although the nodes may have done so before the story looked.
void StorySlides::addFault(const QString& sentence, const scenario::Sight& after, int line,
                           const scenario::Cast& cast)
{
    catchUp();
    scenario::Sight atOnce = after;
    for (scenario::NodeSight& node : atOnce.nodes) {
        const auto before = std::ranges::find(m_sight.nodes, node.name, &scenario::NodeSight::name);
        if (before != m_sight.nodes.end())
            node.hints = before->hints;
    }
    const Holdings holdings = holdingsOf(atOnce, m_script, m_slide.holdings);
    for (auto node = holdings.begin(); node != holdings.end(); ++node)
        m_slide.hold(node.key(),
                     copiesIn(m_slide.holdings.value(node.key())) + node->mid(copiesIn(*node).size()));
    m_slide.scene = sceneOf(after, m_hues);
    // Each client goes to the side of its next request, which is met last.
    for (const scenario::Statement& later : m_script.statements() | std::views::reverse) {
        const QString name = clientName(later.request.client);
        if (later.subject == scenario::Subject::Request && later.line > line &&
            std::ranges::contains(m_slide.clients, name, &ShownClient::name))
            m_slide.client(name, cast.filled(later.request.via));
    }
    m_slide.messages.clear();
    addSlide({sentence});
}

void StorySlides::addRequest(const scenario::Statement& statement, const scenario::Sight& after)
{
    addReturnedHints();
    if (const QStringList nodes = catchUp(); !nodes.isEmpty())
        addSlide({StepText::tr("In the background, the other replicas bring %1 up to date.")
                      .arg(groupWords(nodes))});
    addChangesOfHiddenKeys();
    const bool isTraced =
        !after.requests.isEmpty() && after.requests.last().request.id == after.request.trace;
    const Timeline timeline = isTraced ? after.requests.last() : Timeline();
    QByteArrayList& seen = m_seen[{statement.key, statement.request.client}];
    if (statement.request.ifAbsent || statement.request.over)
        seen.removeIf([&statement](const QByteArray& value) { return statement.request.over != value; });
    ToldRequest told = toldRequest(statement, after, seen, timeline.request.needed);
    if (after.request.outcome == scenario::RequestSight::Outcome::Succeeded)
        seen = after.request.values;
    markKey(statement.key);
    if (told.voters == 0 && isRead(statement.verb))
        m_slide.readQuorum = statement.request.quorum.value_or(after.cluster.readQuorum);
    else if (told.voters == 0)
        m_slide.writeQuorum = statement.request.quorum.value_or(after.cluster.writeQuorum);
    // A new version comes onto the board when the first node has stored it.
    m_boards.learn(after, m_hues);
    if (const ShownClock clock =
            told.told.tone == Health::Good ? m_boards.clockAfter(statement) : ShownClock();
        !clock.isEmpty())
        told.holds = {
            {.value = {},
             .clock = clock,
             .key = after.keys.size() > 1 ? m_slide.key.value_or(MarkedKey()).label : StepText::tr("clock")}};
    for (Slide slide :
         requestSlides(m_slide, holdingsOf(after, m_script, m_slide.holdings), told, timeline)) {
        if (slide.holdings != m_slide.holdings)
            m_boards.fill(slide);
        m_made.append(slide);
    }
    m_slide = m_made.last();
    m_slide.isLastMessageNew = false;
}

void StorySlides::addReturnedHints()
{
    SlideMessage message{StepText::tr("hint"), {}};
    QStringList owners;
    for (const Timeline& timeline : std::as_const(m_sight.requests)) {
        for (const ClientTraceStep& step : timeline.request.steps) {
            const QString id = QStringList{timeline.request.id, step.node, step.owner}.join(u' ');
            if (step.event != TraceEvent::HintReturned || m_returnedHints.contains(id))
                continue;
            m_returnedHints.insert(id);
            const SlideArrow arrow{Flight::Kind::Hint, step.node.isEmpty() ? timeline.coordinator : step.node,
                                   step.owner};
            if (!message.arrows.contains(arrow))
                message.arrows.append(arrow);
            owners.append(step.owner);
        }
    }
    if (owners.isEmpty())
        return;
    owners.sort();
    owners.removeDuplicates();
    catchUp();
    m_slide.messages = {message};
    addSlide({(message.arrows.size() == 1 ? StepText::tr("The hint brings the missed write to %1.")
                                          : StepText::tr("The hints bring the missed writes to %1."))
                  .arg(groupWords(owners))});
    m_made.last().isLastMessageNew = true;
}

void StorySlides::addChangesOfHiddenKeys()
{
    const Slide inPlay = m_slide;
    m_slide.messages.clear();
    for (const scenario::RunKey& key : std::as_const(m_sight.keys)) {
        m_slide.changed = m_changedUnseen.take(shownName(key));
        if (m_slide.changed.isEmpty())
            continue;
        m_slide.changed.removeDuplicates();
        markKey(key.name);
        addSlide({StepText::tr("Meanwhile, %1 has changed on %2.")
                      .arg(shownName(key), groupWords(m_slide.changed))});
    }
    m_slide = inPlay;
}

void StorySlides::markKey(const QByteArray& name)
{
    const auto key = std::ranges::find(std::as_const(m_sight.keys), name, &scenario::ScriptKey::name);
    if (key != m_sight.keys.cend())
        m_slide.key = {shownName(*key), key->position, key->isStrict()};
}

void StorySlides::addSlide(const RingLine& caption)
{
    m_slide.caption = caption;
    m_made.append(m_slide);
}

QStringList StorySlides::catchUp()
{
    QStringList changed;
    const Holdings holdings = holdingsOf(m_sight, m_script, m_slide.holdings);
    for (auto node = holdings.begin(); node != holdings.end(); ++node) {
        const QList<HeldRow> before = copiesIn(m_slide.holdings.value(node.key()));
        if (copiesIn(*node) != before)
            changed.append(node.key());
        for (const HeldRow& row : copiesIn(*node)) {
            if (m_slide.step > 0 && m_slide.showsOneKey() && !before.contains(row) &&
                row.name != m_slide.key.value_or(MarkedKey()).label)
                m_changedUnseen[row.name].append(node.key());
        }
        m_slide.hold(node.key(), *node);
    }
    QStringList names;
    for (const MemberSnapshot& member : std::as_const(m_sight.cluster.members))
        names.append(member.name);
    m_hues.assignHues(names);
    m_slide.scene = sceneOf(m_sight, m_hues);
    m_boards.learn(m_sight, m_hues);
    m_boards.fill(m_slide);
    showLoad(m_slide, m_sight);
    return changed;
}

} // namespace ringmaster
