// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/merge_view.h"

#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/tab_button.h"
#include "ui/widgets/merge/merge_words.h"
#include "ui/widgets/merge/parts_table.h"
#include "ui/widgets/merge/text_merge.h"
#include "ui/widgets/merge/whole_versions.h"

#include <QButtonGroup>
#include <QShortcut>
#include <QStackedWidget>
#include <QUndoStack>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

class MergeView::Step : public QUndoCommand {
public:
    Step(MergeView& view, MergeDraft after, Change change)
        : m_view(view)
        , m_before(view.draft())
        , m_after(std::move(after))
        , m_change(change)
    {}

    void undo() override { m_view.showChoices(m_before); }
    void redo() override { m_view.showChoices(m_after); }
    // A run of typing is one step.
    int id() const override { return m_change == Change::Choice ? -1 : 0; }
    bool mergeWith(const QUndoCommand* later) override
    {
        const auto* step = static_cast<const Step*>(later);
        if (step->m_change == Change::Typing)
            m_after = step->m_after;
        return step->m_change == Change::Typing;
    }

private:
    MergeView& m_view;
    MergeDraft m_before;
    MergeDraft m_after;
    Change m_change;
};

MergeView::MergeView(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_model(new PartsModel(this))
    , m_steps(new QUndoStack(this))
    , m_partsTab(new TabButton(tr("By field"), theme, this))
    , m_wholeTab(new TabButton(tr("Whole values"), theme, this))
    , m_undo(makeUndoButton(tr("Undo"), QKeySequence::Undo, -1))
    , m_redo(makeUndoButton(tr("Redo"), QKeySequence::Redo, 1))
    , m_pages(new QStackedWidget(this))
    , m_table(new PartsTable(*m_model, theme, this))
    , m_same(makeLink({}, this, "mergeSame"))
    , m_whole(new WholeVersions(theme, this))
    , m_text(new TextMerge(theme, this))
{
    setObjectName(u"mergeView"_s);
    setProperty("card", u"panel"_s);
    m_wholeTab->setObjectName(u"mergeWhole"_s);
    m_undo->setObjectName(u"mergeUndo"_s);
    m_redo->setObjectName(u"mergeRedo"_s);
    m_same->setCheckable(true);
    layOut();
    connectParts();
    clear();
}

QPushButton* MergeView::makeUndoButton(const QString& text, QKeySequence::StandardKey keys, int steps)
{
    QPushButton* button = makeLink(text, this);
    button->setToolTip(QKeySequence(keys).toString(QKeySequence::NativeText));
    button->setEnabled(false);
    new QShortcut(keys, button, button, &QPushButton::click);
    connect(button, &QPushButton::clicked, this, [this, steps] {
        finishTyping();
        m_steps->setIndex(m_steps->index() + steps);
    });
    return button;
}

void MergeView::layOut()
{
    auto* parts = new QWidget(this);
    QVBoxLayout* rows = bareColumn(parts, 4);
    rows->addWidget(m_table, 1);
    rows->addWidget(m_same, 0, Qt::AlignLeft);
    m_pages->addWidget(parts);
    m_pages->addWidget(m_whole);
    m_pages->addWidget(m_text);
    m_pages->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_pages->setMinimumHeight(228); // a picture with its button
    auto* head = new QHBoxLayout;
    head->addWidget(m_partsTab);
    head->addWidget(m_wholeTab);
    head->addStretch(1);
    head->addWidget(m_undo);
    head->addWidget(m_redo);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 4, 8, 4);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_pages, 1);
    orderTabsAsLaidOut(this);
}

void MergeView::connectParts()
{
    auto* tabs = new QButtonGroup(this);
    tabs->addButton(m_partsTab, 0);
    tabs->addButton(m_wholeTab, 1);
    connect(tabs, &QButtonGroup::idToggled, this, [this] {
        finishTyping();
        showPage();
    });
    const auto choose = [this](const MergeDraft& next) { record(next, Change::Choice); };
    connect(m_model, &PartsModel::chosen, this, choose);
    connect(m_whole, &WholeVersions::chosen, this, choose);
    connect(m_whole, &WholeVersions::typed, this,
            [this](const MergeDraft& next) { record(next, Change::Typing); });
    connect(m_text, &TextMerge::chosen, this, choose);
    connect(m_text, &TextMerge::typed, this, [this](const MergeDraft& next, bool isInSameLine) {
        record(next, isInSameLine ? Change::Typing : Change::TypingElsewhere);
    });
    connect(m_text, &TextMerge::said, this, &MergeView::said);
    connect(m_whole, &WholeVersions::said, this, &MergeView::said);
    connect(m_steps, &QUndoStack::canUndoChanged, m_undo, &QWidget::setEnabled);
    connect(m_steps, &QUndoStack::canRedoChanged, m_redo, &QWidget::setEnabled);
    connect(m_same, &QPushButton::toggled, m_model, &PartsModel::setShowsSameParts);
    connect(m_model, &PartsModel::modelReset, this, &MergeView::showSameParts);
}

void MergeView::clear()
{
    begin({});
}

void MergeView::setVersions(const MergeVersions& versions)
{
    const MergeVersions& shown = draft().versions();
    const auto agreeIn = [&](auto member) {
        return std::ranges::equal(versions.siblings, shown.siblings, {}, member, member);
    };
    const bool knowsMore =
        versions.ancestor != shown.ancestor || versions.forks != shown.forks || !agreeIn(&ClientSibling::ttl);
    if (!agreeIn(&ClientSibling::dot) || (knowsMore && !isEdited() && !m_steps->canRedo()))
        begin(MergeDraft(versions));
}

void MergeView::begin(const MergeDraft& draft)
{
    const bool hasParts = draft.form() != MergeDraft::Form::Whole;
    const bool keepsTab = hasParts && draft.form() == this->draft().form();
    m_steps->clear();
    m_model->reset(draft);
    m_whole->clear();
    m_partsTab->setText(draft.form() == MergeDraft::Form::Lines ? tr("By line") : tr("By field"));
    m_partsTab->setVisible(hasParts);
    if (!keepsTab)
        (hasParts ? m_partsTab : m_wholeTab)->setChecked(true);
    showPage();
    m_text->reset(draft);
    m_whole->showChoices(draft);
    Q_EMIT changed();
}

bool MergeView::isEdited() const
{
    return m_steps->canUndo() || m_table->isTyping();
}

void MergeView::finishTyping()
{
    m_table->finishTyping();
    m_whole->finishTyping();
}

void MergeView::record(const MergeDraft& next, Change change)
{
    const bool replacesText = change == Change::Choice && draft().losesTextIn(next);
    if (!next.hasSameChoices(draft()))
        m_steps->push(new Step(*this, next, change));
    if (replacesText)
        Q_EMIT said(tr("This choice replaces your text. Undo brings it back."));
}

void MergeView::showChoices(const MergeDraft& draft)
{
    m_model->showChoices(draft);
    m_text->showChoices(draft);
    m_whole->showChoices(draft);
    Q_EMIT changed();
}

void MergeView::showPage()
{
    if (m_wholeTab->isChecked())
        m_pages->setCurrentWidget(m_whole);
    else
        m_pages->setCurrentWidget(draft().form() == MergeDraft::Form::Lines ? m_text
                                                                            : m_table->parentWidget());
}

void MergeView::showSameParts()
{
    const QString words = MergeWords::sameParts(draft());
    m_same->setVisible(!words.isEmpty());
    m_same->setText((m_same->isChecked() ? u"▾ "_s : u"▸ "_s) + words);
    m_same->setAccessibleName(words);
}

} // namespace ringmaster
