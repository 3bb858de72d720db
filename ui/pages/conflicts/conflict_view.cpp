// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/conflict_view.h"

#include "ui/session/access/permissions.h"
#include "ui/theme/details_link.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/causality/causality_area.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/merge/merge_view.h"
#include "ui/widgets/merge/merge_words.h"
#include "ui/widgets/values/value_view.h"

#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int leastWidthWithRemarks = 800;
constexpr qsizetype mostPartsBelowGraph = 6;

QStringList siblingLetters(qsizetype count)
{
    QStringList letters;
    for (qsizetype at = 0; at < count; ++at)
        letters += at < 26 ? QString(QChar(ushort(u'A' + at))) : QString::number(at + 1);
    return letters;
}

// What a read returns is present, whatever a slower replica says.
QList<ClientVersion> withSiblings(QList<ClientVersion> history, const QList<ClientSibling>& siblings)
{
    for (const ClientSibling& sibling : siblings) {
        const auto known = std::ranges::find(history, sibling.dot, &ClientVersion::dot);
        if (known != history.end())
            known->supersededMs.reset();
        else
            history.append({.dot = sibling.dot,
                            .value = sibling.value,
                            .deleted = sibling.deleted,
                            .writtenMs = sibling.writtenMs,
                            .seen = {},
                            .supersededMs = {}});
    }
    return history;
}

struct NamedVersion {
    QString dot;
    QString name;
};

CausalGraph withNames(CausalGraph graph, const QList<NamedVersion>& named)
{
    for (const NamedVersion& version : named) {
        const auto vertex = std::ranges::find(graph.vertices, version.dot, &CausalVertex::dot);
        if (vertex != graph.vertices.end())
            vertex->name.prepend(version.name + u" · "_s);
    }
    return graph;
}

CausalGraph withDots(CausalGraph graph, const ClusterFacts& facts)
{
    for (CausalVertex& vertex : graph.vertices)
        vertex.name = dotWords(facts, vertex.dot);
    return graph;
}

// "n2*kqa:1, after n1:4".
QString exactWords(const QString& dot, const QList<ClientVersion>& versions, const ClusterFacts& facts)
{
    const auto seen =
        std::ranges::find(versions, dot, &ClientVersion::dot)->seen.value_or(QMap<QString, quint64>());
    QList<QPair<QString, quint64>> clock;
    for (auto entry = seen.begin(); entry != seen.end(); ++entry)
        clock.append({entry.key(), *entry});
    return clock.isEmpty()
               ? dotWords(facts, dot)
               : ConflictView::tr("%1, after %2").arg(dotWords(facts, dot), clockWords(facts, clock));
}

} // namespace

ConflictView::ConflictView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_why(makeParagraph({}, u"body"_s, this, "conflictWhy"))
    , m_details(new DetailsLink(tr("Exact dots and actors"), this))
    , m_graphSwitch(makeLink({}, this, "conflictGraphSwitch"))
    , m_graph(new CausalityView(theme))
    , m_graphArea(new CausalityArea(m_graph, this))
    , m_clocks(new ClockTable(theme, this))
    , m_clockLine(new ClockTable(theme, this))
    , m_soleValue(new ValueView(theme, this))
    , m_merge(new MergeView(theme, this))
    , m_write(makeButton({}, this, "writeMerge"))
    , m_foot(makeParagraph({}, u"secondary"_s, this, "mergeFoot"))
{
    layOut();
    const auto write = [this] {
        m_merge->finishTyping();
        if (m_write->isEnabled())
            Q_EMIT writeAsked(m_merge->draft());
    };
    new QShortcut(QKeySequence(tr("Ctrl+Return")), m_merge, this, write);
    connect(m_write, &QPushButton::clicked, this, write);
    connect(m_merge, &MergeView::changed, this, [this] { setFailure({}); });
    connect(m_merge, &MergeView::said, this, &ConflictView::said);
    connect(m_soleValue, &ValueView::said, this, &ConflictView::said);
    connect(m_graph, &CausalityView::versionAsked, m_graph, &CausalityView::choose);
    connect(m_details, &QPushButton::toggled, this, &ConflictView::showDetails);
    connect(m_graphSwitch, &QPushButton::clicked, this, [this] {
        m_wantsGraph = m_graphArea->isHidden();
        showGraph();
    });
    clear();
}

void ConflictView::layOut()
{
    m_details->setObjectName(u"conflictDetails"_s);
    m_details->setProperty("kind", u"link"_s);
    m_details->setToolTip(plainToolTip(actorLegend()));
    m_clocks->setObjectName(u"conflictClocks"_s);
    m_clockLine->setForm(ClockTable::Form::OneLine);
    m_soleValue->setCaption(tr("The value"));
    m_write->setProperty("kind", u"primary"_s);
    m_write->setToolTip(tr(
        "Replaces these siblings (Ctrl+Return). A value that somebody writes meanwhile stays as a sibling."));
    m_foot->setMinimumHeight(32); // no control moves for a second line
    auto* foot = new QHBoxLayout;
    foot->setSpacing(12);
    foot->addWidget(m_write);
    foot->addWidget(m_foot, 1);
    QVBoxLayout* layout = bareColumn(this, 8);
    layout->addWidget(makeScrolledPart(), 1);
    layout->addLayout(foot);
    orderTabsAsLaidOut(this);
}

// All but the button, which a low window must show too.
QWidget* ConflictView::makeScrolledPart()
{
    auto* body = new QWidget;
    auto* sentence = new QHBoxLayout;
    sentence->addWidget(m_why, 1);
    sentence->addWidget(m_clockLine, 0, Qt::AlignTop);
    sentence->addWidget(m_details, 0, Qt::AlignTop);
    sentence->addWidget(m_graphSwitch, 0, Qt::AlignTop);
    auto* reasons = new QHBoxLayout;
    reasons->addWidget(m_graphArea, 1);
    reasons->addWidget(m_clocks, 0, Qt::AlignVCenter);
    QVBoxLayout* layout = bareColumn(body, 8);
    layout->addLayout(sentence);
    layout->addLayout(reasons);
    layout->addWidget(m_soleValue, 1);
    layout->addWidget(m_merge, 1);
    layout->addStretch(); // for a key without a value
    auto* scroll = new QScrollArea(this);
    scroll->setWidget(body);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    return scroll;
}

void ConflictView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_clocks->setForm(width() >= leastWidthWithRemarks ? ClockTable::Form::Whole
                                                       : ClockTable::Form::WithoutRemarks);
}

void ConflictView::clear()
{
    m_isBusy = false;
    m_why->clear();
    m_graphArea->hide();
    m_soleValue->hide();
    showMerging(false);
}

void ConflictView::showMerging(bool isMerging)
{
    for (QWidget* part : std::initializer_list<QWidget*>{m_details, m_graphSwitch, m_clocks, m_clockLine,
                                                         m_merge, m_write, m_foot})
        part->setVisible(isMerging);
    if (!isMerging)
        m_merge->clear();
}

void ConflictView::showValue(const Key& key, const ClientValue& value, const QList<ClientVersion>& history,
                             const ClusterFacts& facts)
{
    const QList<ClientSibling>& siblings = value.siblings;
    const QList<ClientVersion> versions = withSiblings(history, siblings);
    const bool isConflict = siblings.size() > 1;
    QList<NamedVersion> named;
    QMap<QString, QString> letters; // of the siblings, by their dots
    if (isConflict) {
        MergeVersions merged{.siblings = siblings, .names = siblingLetters(siblings.size())};
        if (const ClientVersion* ancestor = commonAncestor(versions); ancestor && !ancestor->deleted) {
            merged.ancestor = ancestor->value;
            merged.forks = forksOf(siblings, versions);
            named.append({ancestor->dot, tr("Before")});
        }
        for (qsizetype at = 0; at < siblings.size(); ++at) {
            named.append({siblings.at(at).dot, merged.names.at(at)});
            letters.insert(siblings.at(at).dot, merged.names.at(at));
        }
        m_why->setText(whySiblings(versions, letters, facts));
        m_merge->setVersions(merged);
    } else {
        m_why->setText(siblings.isEmpty()
                           ? tr("There is no conflict: the key has no value.")
                           : tr("There is no conflict: every replica that answered agrees on one value."));
        m_soleValue->setValue(siblings.value(0).value);
    }
    const KeyClocks clocks = clocksOnCluster(key, {.history = versions, .copies = {siblings}}, facts);
    m_plainClocks.clear();
    m_exactClocks.clear();
    for (const auto& [dot, name] : std::as_const(named)) {
        m_plainClocks.append({name, clocks.of(dot), aheadWords(clocks.of(dot))});
        m_exactClocks.append({name, clocks.of(dot), exactWords(dot, versions, facts)});
    }
    m_clockLine->setRows(m_plainClocks.last(letters.size()));
    const ClockRow both{letters.size() == 2 ? tr("Both") : tr("All"), clocks.joined(letters.keys()),
                        tr("what the merge replaces")};
    m_plainClocks.append(both);
    m_exactClocks.append(both);
    const CausalGraph graph = causalGraph(versions, facts);
    m_plainGraph = withNames(graph, named);
    m_exactGraph = withNames(withDots(graph, facts), named);
    showDetails();
    m_graphArea->show();
    m_soleValue->setVisible(siblings.size() == 1);
    showMerging(isConflict);
    if (isConflict)
        showGraph();
}

void ConflictView::showDetails()
{
    const bool isExact = m_details->isChecked();
    const bool isConflict = m_plainClocks.size() > 1;
    m_graph->setGraph(isExact ? m_exactGraph : m_plainGraph, isConflict);
    m_graphArea->updateGeometry();
    m_clocks->setRows(isExact ? m_exactClocks : m_plainClocks);
}

// The graph folds away when the document needs the room.
void ConflictView::showGraph()
{
    const QList<MergePart>& parts = m_merge->draft().parts();
    const qsizetype differing =
        parts.size() - std::ranges::count(parts, MergePart::State::Same, &MergePart::state);
    const bool isText = m_merge->draft().form() == MergeDraft::Form::Lines;
    const bool isShown = m_wantsGraph.value_or(!isText && differing <= mostPartsBelowGraph);
    m_graphArea->setVisible(isShown);
    m_clocks->setVisible(isShown);
    m_details->setVisible(isShown);
    m_clockLine->setVisible(!isShown && width() >= leastWidthWithRemarks);
    m_graphSwitch->setText(isShown ? tr("Hide the graph") : tr("Show the graph"));
}

void ConflictView::showUnread(const QString& reason)
{
    m_why->setText(reason);
}

void ConflictView::setBusy(bool isBusy)
{
    if (isBusy)
        m_focusBeforeWrite = window()->focusWidget();
    m_isBusy = isBusy;
    setFailure({});
    if (!isBusy && isVisible() && m_merge->isAncestorOf(m_focusBeforeWrite))
        m_focusBeforeWrite->setFocus();
}

void ConflictView::setRefusal(const QString& refusal)
{
    if (std::exchange(m_refusal, refusal) != refusal)
        showFoot();
}

void ConflictView::setFailure(const QString& failure)
{
    m_failure = failure;
    showFoot();
}

bool ConflictView::isEdited() const
{
    return m_merge->isEdited();
}

void ConflictView::showFoot()
{
    const MergeDraft& draft = m_merge->draft();
    QStringList sentences{m_refusal, MergeWords::progress(draft), MergeWords::keptFacts(draft)};
    sentences.removeAll(QString());
    m_foot->setText(m_failure.isEmpty() ? sentences.join(u' ') : m_failure);
    setLook(m_foot, "role", m_failure.isEmpty() ? u"secondary"_s : u"bad"_s);
    m_merge->setEnabled(!m_isBusy); // the answer to the write would drop what is typed meanwhile
    setAllowed(m_write, m_refusal, !m_isBusy && draft.isComplete());
    m_write->setText(m_isBusy             ? tr("Writing…")
                     : draft.deletesKey() ? tr("Delete the key")
                                          : tr("Write the merge"));
    setLook(m_write, "tone", draft.deletesKey() ? QStringLiteral("bad") : QString());
    m_write->setAccessibleDescription(m_foot->text());
}

} // namespace ringmaster
