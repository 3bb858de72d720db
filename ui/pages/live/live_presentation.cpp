// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_presentation.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/words.h"

#include <QAction>
#include <QMouseEvent>

#include <algorithm>

namespace ringmaster {

LivePresentation::LivePresentation(const PageContext& context, LiveActs& acts, QWidget* parent)
    : PresentWindow(context.theme, parent)
    , m_context(context)
    , m_acts(acts)
    , m_slides(context.session, deck())
    , m_samples(context.session)
    , m_split(addLiveAct({}, Qt::Key_X, [this] { splitOrHeal(); }))
    , m_tour(addLiveAct(tr("Show failover"), Qt::Key_T,
                        [this] { m_acts.tour().start(FailoverTour::Pace::Waits); }))
    , m_write(addLiveAct({}, Qt::Key_W, [this] { write(); }))
{
    connect(&deck(), &SlideDeck::changed, this, &LivePresentation::followDeck);
    connect(&deck(), &SlideDeck::moreAsked, &acts.tour(), &FailoverTour::goOn);
    connect(&acts, &LiveActs::changed, this, &LivePresentation::followTour);
    connect(&acts, &LiveActs::tourEnded, this,
            [this](const QString& sentence) { m_slides.tell({sentence}); });
    connect(&m_samples, &SampleData::said, this, &LivePresentation::say);
    showActs();
}

void LivePresentation::mousePressEvent(QMouseEvent* event)
{
    const QString node = nodeAt(event->position());
    if (node.isEmpty() || event->button() != Qt::LeftButton)
        return PresentWindow::mousePressEvent(event);
    deck().goTo(deck().slides().size() - 1);
    m_context.showNodeMenu(node, event->globalPosition().toPoint());
}

QAction* LivePresentation::addLiveAct(const QString& text, Qt::Key key, const std::function<void()>& act)
{
    return addAct(text, key, [this, act] {
        deck().goTo(deck().slides().size() - 1);
        act();
    });
}

bool LivePresentation::hasConflict() const
{
    const KeyProbe& key = m_context.session.keyAnswers();
    return key.value() && areInConflict(key.value()->siblings) && isUtf8(key.key()->bytes());
}

// The sample shows most if a node that is down is one of its replicas. A conflict is merged, not written
// over.
void LivePresentation::write()
{
    if (hasConflict()) {
        close();
        return m_context.openPage(QStringLiteral("conflicts"),
                                  textFromUtf8(m_context.session.selectedKey()->bytes()));
    }
    const ClusterScene& scene = deck().slides().last().scene;
    if (!scene.sides.isEmpty())
        return m_samples.writeOnBothSides();
    const auto down = std::ranges::find_if_not(scene.nodes, &ShownNode::isRunning);
    m_samples.writeKeyOf(down != scene.nodes.end() ? down->name : scene.nodes.value(0).name);
}

void LivePresentation::splitOrHeal()
{
    const ClusterScene& scene = deck().slides().last().scene;
    if (!scene.sides.isEmpty())
        return m_context.session.faults().healCuts();
    QStringList running;
    for (const ShownNode& node : scene.nodes) {
        if (node.isRunning())
            running.append(node.name);
    }
    m_acts.cut(running.first(running.size() / 2));
    say(tr("The picture shows the split as soon as the nodes notice it."));
}

void LivePresentation::followTour()
{
    const QString narration = m_acts.tour().isWaiting() ? m_acts.narration() : QString();
    if (std::exchange(m_narration, narration) != narration && !narration.isEmpty())
        m_slides.tell({narration});
    showActs();
}

void LivePresentation::followDeck()
{
    const bool hasStayed = std::exchange(m_index, deck().index()) == deck().index();
    if (std::exchange(m_wasAtEnd, deck().slidesAhead() == 0) && !m_wasAtEnd && hasStayed)
        deck().next();
    showActs();
}

void LivePresentation::showActs()
{
    const bool mayTry = !m_context.session.mark().production && !m_acts.tour().isRunning();
    const bool isSplit = !deck().slides().last().scene.sides.isEmpty();
    m_split->setText(isSplit ? tr("Heal") : tr("Split"));
    m_write->setText(isSplit         ? tr("Write on both sides")
                     : hasConflict() ? tr("Merge…")
                                     : tr("Write a sample"));
    m_split->setEnabled(mayTry && m_acts.splitAction()->isEnabled());
    m_write->setEnabled(mayTry && m_acts.sampleAction()->isEnabled() && !(isSplit && hasConflict()));
    m_tour->setEnabled(m_acts.tourAction()->isEnabled());
    if (deck().slidesAhead() > 0)
        setNextWords(tr("Space: Next of %1   ·   End: Now").arg(deck().slidesAhead()));
    else
        setNextWords(m_acts.tour().isWaiting() ? tr("Space: Next") : tr("Click a node for its menu"));
}

} // namespace ringmaster
