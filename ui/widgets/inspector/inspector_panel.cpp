// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/inspector_panel.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/ownership_bars.h"
#include "ui/widgets/inspector/scroll_body.h"
#include "ui/widgets/inspector/undo_prompt.h"

#include <QLabel>
#include <QVBoxLayout>

namespace ringmaster {

InspectorPanel::InspectorPanel(Session& session, const Theme& theme, QWidget* parent)
    : QStackedWidget(parent)
    , m_session(session)
    , m_theme(theme)
    , m_ownership(new OwnershipBars(theme, this))
    , m_empty(makeEmptyPane())
    , m_key(new KeyPane(theme, this))
    , m_node(new NodePane(this))
    , m_range(new RangePane(theme, this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setAccessibleName(tr("Inspector"));
    setMinimumWidth(308);
    for (QWidget* pane : {m_empty, static_cast<QWidget*>(m_key), static_cast<QWidget*>(m_node),
                          static_cast<QWidget*>(m_range)})
        addWidget(pane);
    const auto selectNode = [this](const QString& name) { m_session.select(SelectedNode{name}); };
    connect(m_key, &KeyPane::nodeAsked, this, selectNode);
    connect(m_range, &RangePane::nodeAsked, this, selectNode);
    connect(m_ownership, &OwnershipBars::nodeAsked, this, selectNode);
    connect(m_key, &KeyPane::said, this, &InspectorPanel::said);
    connect(m_key, &KeyPane::conflictAsked, this, [this] {
        if (const Key* key = std::get_if<Key>(&m_session.selection()))
            Q_EMIT conflictAsked(isUtf8(key->bytes()) ? QString::fromUtf8(key->bytes()) : QString());
    });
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
    showSelection();
}

void InspectorPanel::openHistory()
{
    const Key* key = std::get_if<Key>(&m_session.selection());
    if (key == nullptr) {
        Q_EMIT said(tr("Select a key first, to see its history."));
        return;
    }
    auto* prompt = new UndoPrompt(*key, m_session, m_theme, window());
    connect(prompt, &UndoPrompt::said, this, &InspectorPanel::said);
    prompt->open();
}

void InspectorPanel::showSelection()
{
    const ClusterFacts& facts = m_session.facts();
    const Selection& selection = m_session.selection();
    QWidget* shown = m_empty;
    if (const Key* key = std::get_if<Key>(&selection)) {
        const KeyProbe& answers = m_session.keyAnswers();
        KeyInspection inspection = inspectKey(*key, facts, answers.placement(), answers.value());
        inspection.problem = answers.problem();
        m_key->show(inspection);
        shown = m_key;
    } else if (const auto* node = std::get_if<SelectedNode>(&selection)) {
        m_node->show(node->name, facts);
        shown = m_node;
    } else if (const auto* range = std::get_if<SelectedRange>(&selection)) {
        m_range->show(range->last, facts);
        shown = m_range;
    } else {
        m_ownership->setShares(ownedShares(facts));
    }
    setCurrentWidget(shown);
}

QWidget* InspectorPanel::makeEmptyPane()
{
    auto* pane = new QWidget(this);
    auto* layout = new QVBoxLayout(pane);
    layout->setContentsMargins(24, 14, 24, 12);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("Who owns the ring"), QStringLiteral("title"), pane));
    layout->addWidget(m_ownership);
    auto* hint =
        makeLabel(tr("Write or read a key below, or find one with Ctrl+K, to see where it lives and which "
                     "versions each node holds.\n\nClick on the ring for a range, or on a node at the left."),
                  QStringLiteral("secondary"), pane);
    hint->setWordWrap(true);
    hint->setMinimumWidth(1); // a long word must not widen the bars
    layout->addWidget(hint);
    layout->addStretch(1);
    return new ScrollBody(pane, this);
}

} // namespace ringmaster
