// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/ring/ring_page.h"

#include "ui/pages/ring/zoom_buttons.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/ring/ring_widget.h"
#include "ui/widgets/ring/supposed_loss.h"
#include "ui/widgets/ring/walk_strip.h"
#include "ui/widgets/ring/what_if_bar.h"

#include <QAction>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int densityParts = 256;
constexpr std::chrono::seconds countKeysEvery{10};

QString flowWords(const RingFlows& moving)
{
    const QString copied = RingPage::tr("Copying data: %1 done")
                               .arg(counted(moving.keys, RingPage::tr("key"), RingPage::tr("keys")));
    return moving.leftMs ? RingPage::tr("%1, about %2 left").arg(copied, latencyWords(*moving.leftMs))
                         : copied;
}

} // namespace

PageSpec ringPage()
{
    return {
        .id = QStringLiteral("live"),
        .name = RingPage::tr("Live"),
        .shortcut = QKeySequence(RingPage::tr("Ctrl+1")),
        .forms = FormsAtFirst::Open,
        .make = [](const PageContext& context, QWidget* parent) { return new RingPage(context, parent); },
    };
}

RingPage::RingPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_session(context.session)
    , m_subtitle(makeLabel({}, QStringLiteral("secondary"), this))
    , m_ring(new RingWidget(context.theme, this))
    , m_strip(new WalkStrip(context.theme, this))
    , m_whatIfBar(new WhatIfBar(context.theme, this))
    , m_whatIf(new QAction(tr("What if nodes were lost?"), this))
    , m_transfers(context.session, nullptr)
{
    build();
    m_densityTime.setInterval(countKeysEvery);
    connect(&m_densityTime, &QTimer::timeout, this, &RingPage::askDensity);
    connect(m_strip, &WalkStrip::rangeAsked, this,
            [this](Slot last) { m_session.select(SelectedRange{last}); });
    forwardFocus(this, m_ring);
    connect(m_ring, &RingWidget::nodeAsked, this,
            [this](const QString& name) { m_session.select(SelectedNode{name}); });
    connect(m_ring, &RingWidget::rangeAsked, this,
            [this](Slot last) { m_session.select(SelectedRange{last}); });
    connect(m_ring, &RingWidget::clearAsked, this, [this] { m_session.select({}); });
    connect(&m_session, &Session::factsChanged, this, &RingPage::showFacts);
    connect(&m_transfers, &TransferWatch::changed, this, &RingPage::showFacts);
    connect(&m_session, &Session::selectionChanged, this, &RingPage::showSelection);
}

void RingPage::build()
{
    auto* words = new QWidget(this);
    auto* lines = new QVBoxLayout(words);
    lines->setContentsMargins(24, 14, 0, 0);
    lines->setSpacing(4);
    auto* zoom = new ZoomButtons(*m_ring, words);
    addActions(zoom->actions());
    auto* title = new QHBoxLayout;
    title->setSpacing(12);
    title->addWidget(makeLabel(tr("Ring"), QStringLiteral("title"), words));
    title->addWidget(zoom);
    title->addStretch(1);
    lines->addLayout(title);
    lines->addWidget(m_subtitle);
    // Title and ring share the same cell: RingLayout keeps the title's area free.
    auto* layout = new QGridLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_ring, 0, 0);
    layout->addWidget(words, 0, 0, Qt::AlignLeft | Qt::AlignTop);
    words->raise();
    m_strip->setObjectName(QStringLiteral("walkStrip"));
    auto* below = new QHBoxLayout;
    below->setContentsMargins(24, 0, 24, 8);
    below->addWidget(m_strip, 1);
    below->addWidget(m_whatIfBar, 1);
    auto* ask = new QPushButton(tr("What if…"), this);
    ask->setObjectName(QStringLiteral("whatIf"));
    ask->setToolTip(tr("Shows what could still be read and written if nodes were lost (Ctrl+I)"));
    below->addWidget(ask, 0, Qt::AlignVCenter);
    connect(ask, &QPushButton::clicked, m_whatIf, &QAction::trigger);
    connect(m_whatIf, &QAction::toggled, ask, &QWidget::setHidden);
    layout->addLayout(below, 1, 0);
    layout->setRowStretch(0, 1);
    buildWhatIf();
}

void RingPage::buildWhatIf()
{
    m_whatIfBar->hide();
    m_whatIf->setCheckable(true);
    m_whatIf->setShortcut(QKeySequence(tr("Ctrl+I")));
    addAction(m_whatIf);
    connect(m_whatIf, &QAction::toggled, this, &RingPage::showWhatIf);
    connect(m_whatIfBar, &WhatIfBar::closeAsked, this, [this] { m_whatIf->setChecked(false); });
    connect(&m_whatIfBar->chooser(), &LossChooser::lostChanged, this, &RingPage::showFacts);
}

// Begins with the selected node.
void RingPage::showWhatIf(bool isOpen)
{
    m_strip->setHidden(isOpen);
    m_whatIfBar->setVisible(isOpen);
    showFacts();
    if (!isOpen)
        return m_ring->setFocus();
    const QString selected = m_session.selectedNode();
    m_whatIfBar->chooser().suppose(selected.isEmpty() ? QStringList() : QStringList{selected});
    m_whatIfBar->setFocus();
}

RingPicture RingPage::pictureNow() const
{
    const ClusterFacts& facts = m_session.facts();
    const QStringList lost = m_whatIf->isChecked() ? m_whatIfBar->chooser().lost() : QStringList();
    return lost.isEmpty() ? ringPicture(facts) : pictureWithout(lost, facts);
}

void RingPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    showFacts();
    m_transfers.setOn(true);
    m_densityTime.start();
    askDensity();
}

void RingPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_transfers.setOn(false);
    m_densityTime.stop();
    m_asking.reset();
}

// Each key counts once for each replica, which changes no share.
void RingPage::askDensity()
{
    const auto sum = [this](const MemberAnswers<QList<qint64>>& answers) {
        QList<qint64> all(densityParts);
        for (const QList<qint64>& keys : successesOf(answers)) {
            for (qsizetype part = 0; part < qMin(keys.size(), all.size()); ++part)
                all[part] += keys.at(part);
        }
        takeDensity(all);
    };
    m_asking = std::make_unique<QObject>();
    m_session.source().askReachable<QList<qint64>>(
        m_session.facts().snapshot.members, m_asking.get(),
        [](NodeClient& member, QObject* context, auto done) { member.density(densityParts, context, done); },
        sum);
}

void RingPage::takeDensity(const QList<qint64>& keys)
{
    const qint64 most = *std::max_element(keys.cbegin(), keys.cend());
    m_density.clear();
    for (const qint64 count : keys)
        m_density.append(most > 0 ? static_cast<double>(count) / static_cast<double>(most) : 0);
    showFacts();
}

void RingPage::showFacts()
{
    if (!isVisible())
        return;
    const ClusterFacts& facts = m_session.facts();
    if (m_whatIf->isChecked()) {
        m_whatIfBar->chooser().setNodes(facts);
        m_whatIfBar->setDetails(lossDetails(m_whatIfBar->chooser().lost(), facts));
    }
    RingPicture picture = pictureNow();
    picture.density = m_density;
    if (const RingFlows& moving = m_transfers.flows(); !moving.flows.isEmpty())
        picture.lines.prepend({flowWords(moving), Health::Unknown});
    m_ring->setPicture(picture);
    // Two lines, so that the text does not reach the circle.
    QString words =
        tr("%1 slots · %2")
            .arg(grouped(slotCount), counted(m_ring->picture().spans.size(), tr("token"), tr("tokens")));
    if (facts.snapshot.replicas > 0)
        words += tr("\neach key on %1").arg(counted(facts.snapshot.replicas, tr("node"), tr("nodes")));
    m_subtitle->setText(words);
    showSelection();
}

void RingPage::showSelection()
{
    if (!isVisible())
        return;
    const ClusterFacts& facts = m_session.facts();
    const Selection& selection = m_session.selection();
    RingMarks marks;
    std::optional<Slot> from;
    if (const Key* key = std::get_if<Key>(&selection)) {
        marks.key = MarkedKey{visibleBytes(key->bytes()), positionIn(facts, *key), primariesOf(facts, *key)};
        from = slotOf(marks.key->position);
    } else if (const auto* node = std::get_if<SelectedNode>(&selection)) {
        marks.member = m_ring->picture().memberNamed(node->name);
    } else if (const auto* range = std::get_if<SelectedRange>(&selection)) {
        marks.span = m_ring->picture().spanAt(range->last);
        from = range->last;
    }
    for (const RingFlow& flow : m_transfers.flows().flows)
        marks.flows.append(
            {m_ring->picture().memberNamed(flow.from), m_ring->picture().memberNamed(flow.to)});
    m_ring->setMarks(marks);
    m_strip->setWalk(m_ring->picture(), from);
}

} // namespace ringmaster
