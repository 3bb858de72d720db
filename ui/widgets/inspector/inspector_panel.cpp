// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/inspector_panel.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/inspector/ownership_bars.h"
#include "ui/widgets/inspector/scroll_body.h"
#include "ui/widgets/inspector/undo_prompt.h"

#include <QLabel>
#include <QPushButton>

namespace ringmaster {
namespace {

constexpr std::chrono::seconds longestHeal{30};
constexpr int backLinkWidth = 200;

} // namespace

InspectorPanel::InspectorPanel(Session& session, const Theme& theme, QWidget* parent)
    : QStackedWidget(parent)
    , m_session(session)
    , m_theme(theme)
    , m_ownership(new OwnershipBars(theme, this))
    , m_empty(makeEmptyPane())
    , m_key(new KeyPane(theme, this))
    , m_node(new NodePane(this))
    , m_range(new RangePane(theme, this))
    , m_back(makeLink({}, this, "backToKey"))
    , m_aside(makeAside())
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setAccessibleName(tr("Inspector"));
    setMinimumWidth(308);
    for (QWidget* pane : {m_empty, static_cast<QWidget*>(m_key), m_aside})
        addWidget(pane);
    const auto selectNode = [this](const QString& name) { m_session.select(SelectedNode{name}); };
    connect(m_key, &KeyPane::nodeAsked, this, selectNode);
    connect(m_range, &RangePane::nodeAsked, this, selectNode);
    connect(m_ownership, &OwnershipBars::nodeAsked, this, selectNode);
    connect(m_key, &KeyPane::said, this, &InspectorPanel::said);
    connect(m_key, &KeyPane::conflictAsked, this, &InspectorPanel::askConflict);
    connect(m_key, &KeyPane::healAsked, this, &InspectorPanel::healThenMerge);
    connect(m_key, &KeyPane::historyAsked, this, &InspectorPanel::openHistory);
    connect(m_key, &KeyPane::radarAsked, this, [this] {
        if (const Key* key = std::get_if<Key>(&m_session.selection()))
            Q_EMIT replicasAsked(QStringLiteral("deleted:") +
                                 QString::fromLatin1(key->bytes().toPercentEncoding()));
    });
    connect(m_range, &RangePane::treesAsked, this, [this] {
        if (const auto* range = std::get_if<SelectedRange>(&m_session.selection()))
            Q_EMIT replicasAsked(QStringLiteral("range:%1").arg(range->last.value));
    });
    connect(m_node, &NodePane::logAsked, this, &InspectorPanel::logAsked);
    connect(&m_session, &Session::factsChanged, this, &InspectorPanel::showSelection);
    connect(&m_session, &Session::selectionChanged, this, &InspectorPanel::showSelection);
    connect(&m_session, &Session::selectionChanged, this, &InspectorPanel::mergeIfHealed,
            Qt::QueuedConnection);
    m_healing.setSingleShot(true);
    connect(&m_healing, &QTimer::timeout, this, [this] {
        if (std::exchange(m_toMerge, std::nullopt))
            Q_EMIT said(tr("The key's copies have not come together yet, so it cannot be merged."));
    });
    showSelection();
}

void InspectorPanel::askConflict()
{
    if (const std::optional<Key>& key = m_session.selectedKey())
        Q_EMIT conflictAsked(isUtf8(key->bytes()) ? textFromUtf8(key->bytes()) : QString());
}

void InspectorPanel::healThenMerge()
{
    m_toMerge = m_session.selectedKey();
    m_toJoin = m_session.facts().availability.membersUp;
    m_healing.start(longestHeal);
    m_session.faults().healCuts();
    const bool joins =
        commonCrdtType(m_session.keyAnswers().value().value_or(ClientValue()).siblings).has_value();
    Q_EMIT said(joins ? tr("Healing the split.")
                      : tr("Healing the split. The merge opens when the sides are one."));
}

void InspectorPanel::mergeIfHealed()
{
    const KeyProbe& answers = m_session.keyAnswers();
    if (m_toMerge != answers.key())
        m_toMerge.reset();
    // A split also ends when a side stops, and then its versions are still to come.
    if (!m_toMerge || !answers.isSettled() || m_session.facts().availability.membersUp < m_toJoin)
        return;
    m_toMerge.reset();
    if (answers.value()->siblings.size() > 1)
        askConflict();
    else
        Q_EMIT said(tr("The split is healed, and the key has nothing to merge."));
}

void InspectorPanel::openHistory()
{
    const Key* key = std::get_if<Key>(&m_session.selection());
    if (key == nullptr) {
        Q_EMIT said(tr("Select a key first, to see its history."));
        return;
    }
    auto* prompt = new UndoPrompt(*key, m_session, m_theme, window());

    prompt->open();
}

void InspectorPanel::showEvent(QShowEvent* event)
{
    QStackedWidget::showEvent(event);
    showSelection();
}

void InspectorPanel::showSelection()
{
    // Laying out a large value takes several frames.
    if (!isVisible() && std::holds_alternative<Key>(m_session.selection()))
        return;
    const ClusterFacts& facts = m_session.facts();
    const Selection& selection = m_session.selection();
    QWidget* shown = m_empty;
    if (const Key* key = std::get_if<Key>(&selection)) {
        const KeyProbe& answers = m_session.keyAnswers();
        KeyInspection inspection =
            inspectKey(*key, facts, answers.placement(), answers.value(), answers.sideVersions());
        addOldCopies(inspection, answers.oldCopies(), facts);
        inspection.rows = withClocks(inspection.rows, clocksByNode(answers, facts));
        inspection.canHeal = inspection.differs && !m_session.faults().board().toHealCuts().isEmpty();
        inspection.problem = answers.problem();
        m_key->show(inspection);
        shown = m_key;
    } else if (const auto* node = std::get_if<SelectedNode>(&selection)) {
        m_node->show(node->name, facts);
        shown = m_aside;
    } else if (const auto* range = std::get_if<SelectedRange>(&selection)) {
        m_range->show(range->last, facts);
        shown = m_aside;
    } else {
        m_ownership->setShares(ownedShares(facts));
    }
    m_node->setVisible(std::holds_alternative<SelectedNode>(selection));
    m_range->setVisible(std::holds_alternative<SelectedRange>(selection));
    m_back->setVisible(m_session.selectedKey().has_value());
    if (const std::optional<Key>& key = m_session.selectedKey(); key && shown == m_aside) {
        QString name = fontMetrics().elidedText(visibleBytes(key->bytes()), Qt::ElideMiddle, backLinkWidth);
        m_back->setText(tr("‹ Back to %1").arg(name.replace(u'&', QStringLiteral("&&"))));
    }
    setCurrentWidget(shown);
}

QWidget* InspectorPanel::makeAside()
{
    connect(m_back, &QPushButton::clicked, this, [this] { m_session.select({}); });
    auto* aside = new QWidget(this);
    auto* link = new QHBoxLayout;
    link->setContentsMargins(14, 0, 14, 0);
    link->addWidget(m_back, 0, Qt::AlignLeft);
    QVBoxLayout* layout = bareColumn(aside, 0);
    layout->addLayout(link);
    layout->addWidget(m_node, 1);
    layout->addWidget(m_range, 1);
    return aside;
}

QWidget* InspectorPanel::makeEmptyPane()
{
    auto* pane = new QWidget(this);
    auto* layout = new QVBoxLayout(pane);
    layout->setContentsMargins(20, 12, 20, 12);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("Who owns the ring"), QStringLiteral("title"), pane));
    layout->addWidget(m_ownership);
    QLabel* hint = makeParagraph(
        tr("Write or read a key, or find one with Ctrl+K, to see where it lives and which "
           "versions each node holds.\n\nClick on the ring for a range, or on a node inside the ring."),
        QStringLiteral("secondary"), pane);
    hint->setMinimumWidth(1); // a long word must not widen the bars
    layout->addWidget(hint);
    layout->addStretch(1);
    return new ScrollBody(pane, this);
}

} // namespace ringmaster
