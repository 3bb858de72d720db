// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/text_merge.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/merge/merge_editor.h"
#include "ui/widgets/values/find_bar.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>

namespace ringmaster {

using namespace Qt::StringLiterals;

TextMerge::TextMerge(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_versions(new SideBySide(
          theme, [this](int part, int version) { return offerOf(part, version); }, this))
    , m_editor(new MergeEditor(theme, this))
    , m_find(new FindBar(*m_editor, this))
    , m_together(makeButton(tr("Take together"), this, "mergeTogether"))
    , m_next(makeButton(tr("Next clash"), this, "mergeNext"))
{
    m_versions->setObjectName(u"mergeVersions"_s);
    m_versions->setAccessibleName(tr("The siblings, line by line"));
    m_versions->setAccessibleDescription(tr("Space takes these lines, or shows the equal ones."));
    m_together->setToolTip(tr("Keep all lines that the siblings have added at this place"));
    m_next->setToolTip(tr("Go to the next open clash (F8)"));
    new QShortcut(QKeySequence(tr("F8")), m_next, m_next, &QPushButton::click);
    layOut();
    connect(m_versions, &SideBySide::taken, this,
            [this](int part, int version) { choose(m_draft.parts().at(part).versions.at(version)); });
    connect(m_versions, &SideBySide::movedTo, m_editor, &MergeEditor::moveTo);
    connect(m_versions, &SideBySide::movedTo, this, &TextMerge::showActs);
    connect(m_together, &QPushButton::clicked, this,
            [this] { choose(m_draft.parts().at(m_versions->currentPart()).combined); });
    connect(m_next, &QPushButton::clicked, this, &TextMerge::showNextClash);
    connect(m_editor, &MergeEditor::typed, this, &TextMerge::typed);
    connect(m_editor, &MergeEditor::said, this, &TextMerge::said);
}

void TextMerge::layOut()
{
    auto* merge = new QWidget(this);
    auto* head = new QHBoxLayout;
    head->addWidget(makeLabel(tr("The merge"), u"strong"_s, merge));
    head->addWidget(makeLabel(tr("You can type here."), u"secondary"_s, merge), 1);
    for (QPushButton* button : {m_together, m_next}) {
        button->setProperty("kind", u"small"_s);
        head->addWidget(button);
    }
    auto* rows = new QVBoxLayout(merge);
    rows->setContentsMargins(0, 4, 0, 4);
    rows->setSpacing(4);
    rows->addLayout(head);
    rows->addWidget(m_editor, 1);
    rows->addWidget(m_find);
    auto* halves = new QSplitter(Qt::Vertical, this);
    halves->setChildrenCollapsible(false);
    halves->setHandleWidth(1);
    halves->addWidget(m_versions);
    halves->addWidget(merge);
    halves->setSizes({3000, 2000});
    QVBoxLayout* layout = bareColumn(this);
    layout->addWidget(halves);
}

// Elsewhere, the page uses the keys of Find for its own search.
bool TextMerge::event(QEvent* event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Find))
        return QWidget::event(event);
    if (event->type() == QEvent::KeyPress)
        m_find->open();
    event->accept();
    return true;
}

void TextMerge::reset(const MergeDraft& draft)
{
    m_versions->setParts({}, {});
    showChoices(draft);
    QList<MergePart> parts = m_draft.parts();
    if (m_draft.decidesDelete(0)) {
        for (PartContent& content : parts.first().versions)
            content = (content ? tr("The key stays.\n") : tr("The key is deleted.\n")).toUtf8();
    }
    m_versions->setParts(m_draft.versions().names, parts);
    showNextClash();
}

void TextMerge::showChoices(const MergeDraft& draft)
{
    m_draft = draft.form() == MergeDraft::Form::Lines ? draft : MergeDraft();
    m_editor->showChoices(m_draft);
    m_versions->viewport()->update();
    showActs();
}

SideBySide::Offer TextMerge::offerOf(int part, int version) const
{
    using enum SideBySide::Offer;
    if (!m_draft.decidesDelete(part) &&
        (m_draft.versions().siblings.at(version).deleted || m_draft.deletesKey()))
        return None;
    if (m_draft.isBlurred(part))
        return None;
    if (m_draft.isOpen(part))
        return Open;
    const bool isTaken =
        !m_draft.typed() && m_draft.contentOf(part) == m_draft.parts().at(part).versions.at(version);
    return isTaken ? Taken : Declined;
}

void TextMerge::choose(const PartContent& content)
{
    const int part = m_versions->currentPart();
    MergeDraft next = m_draft;
    next.choose(part, content);
    Q_EMIT chosen(next);
    m_editor->moveTo(part, 0);
}

void TextMerge::showNextClash()
{
    const int parts = int(m_draft.parts().size());
    const int current = m_versions->currentPart();
    for (int step = 1; step <= parts; ++step) {
        if (const int part = (current + step) % parts; m_draft.isOpen(part)) {
            m_versions->showPart(part);
            return m_editor->moveTo(part, 0);
        }
    }
}

void TextMerge::showActs()
{
    const int part = m_versions->currentPart();
    m_together->setEnabled(m_draft.parts().value(part).combined && !m_draft.isBlurred(part));
    m_next->setEnabled(m_draft.openParts() > 0);
}

} // namespace ringmaster
