// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/whole_versions.h"

#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/value_editor.h"
#include "ui/widgets/values/value_view.h"

#include <QLabel>
#include <QPushButton>
#include <QScopedValueRollback>

namespace ringmaster {

using namespace Qt::StringLiterals;

WholeVersions::WholeVersions(const Theme& theme, QWidget* parent)
    : QWidget(parent)
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 4, 8, 8);
    row->setSpacing(12);
    m_before = addColumn(theme);
    m_before.value->setCaption(tr("Before"));
    QSizePolicy keepsRoom = m_before.take->sizePolicy();
    keepsRoom.setRetainSizeWhenHidden(true);
    m_before.take->setSizePolicy(keepsRoom);
    m_before.take->hide();
    m_earlier = addArrow(u"‹"_s, tr("Earlier siblings"), -shownAtOnce);
    for (int at = 0; at < shownAtOnce; ++at) {
        const Column& column = m_columns.at(at) = addColumn(theme);
        column.take->setObjectName(u"takeVersion"_s);
        connect(column.take, &QPushButton::clicked, this, [this, at] { take(m_first + at); });
    }
    m_later = addArrow(u"›"_s, tr("Later siblings"), shownAtOnce);
    m_merge = new ValueEditor(theme, this);
    m_merge->setNames(tr("Merge"), u"mergeText"_s);
    row->addWidget(m_merge, 1);
    connect(m_merge, &ValueEditor::edited, this, &WholeVersions::takeTyping);
    connect(m_merge, &ValueEditor::said, this, &WholeVersions::said);
}

WholeVersions::Column WholeVersions::addColumn(const Theme& theme)
{
    auto* frame = new QWidget(this);
    const Column column{.frame = frame,
                        .value = new ValueView(theme, frame),
                        .deleted = makeLabel({}, u"secondary"_s, frame),
                        .take = new QPushButton(frame)};
    QSizePolicy share(QSizePolicy::Ignored, QSizePolicy::Preferred);
    share.setHorizontalStretch(1);
    frame->setSizePolicy(share);
    column.deleted->setAlignment(Qt::AlignCenter);
    column.deleted->setWordWrap(true);
    column.deleted->hide();
    column.take->setCheckable(true);
    column.take->setProperty("kind", u"choice"_s);
    QVBoxLayout* lines = bareColumn(frame);
    lines->addWidget(column.value, 1);
    lines->addWidget(column.deleted, 1);
    lines->addWidget(column.take);
    layout()->addWidget(frame);
    connect(column.value, &ValueView::said, this, &WholeVersions::said);
    return column;
}

QPushButton* WholeVersions::addArrow(const QString& sign, const QString& name, int step)
{
    auto* arrow = new QPushButton(sign, this);
    arrow->setProperty("kind", u"small"_s);
    arrow->setAccessibleName(name);
    arrow->setToolTip(name);
    layout()->addWidget(arrow);
    connect(arrow, &QPushButton::clicked, this, [this, step] {
        m_first = qBound(0, m_first + step, static_cast<int>(m_draft.versions().names.size()) - shownAtOnce);
        showVersions();
    });
    return arrow;
}

void WholeVersions::clear()
{
    m_first = 0;
    m_merge->setValue({});
    m_proposed.clear();
    m_draft = {};
}

void WholeVersions::showChoices(const MergeDraft& draft)
{
    m_draft = draft;
    m_isOutdated = !isVisible();
    if (m_isOutdated)
        return;
    showVersions();
    if (!m_isTyping)
        showMerge();
}

void WholeVersions::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (m_isOutdated)
        showChoices(m_draft);
}

void WholeVersions::finishTyping()
{
    m_merge->finishTyping();
}

void WholeVersions::take(int version)
{
    finishTyping();
    MergeDraft next = m_draft;
    next.take(version);
    Q_EMIT chosen(next);
    showVersions(); // a second click has unchecked the button
}

void WholeVersions::takeTyping()
{
    // The editor also reports a change of its form or of its colours.
    const TypedValue now = m_merge->typed();
    const std::optional<TypedValue>& last = m_draft.typed();
    if (m_isOutdated || (last ? now.value == last->value && now.text == last->text : now.value == m_proposed))
        return;
    const QScopedValueRollback typing(m_isTyping, true);
    MergeDraft next = m_draft;
    next.type(now);
    m_merge->setHint({});
    Q_EMIT typed(next);
}

void WholeVersions::showVersions()
{
    const MergeVersions& versions = m_draft.versions();
    m_before.frame->setVisible(versions.ancestor.has_value());
    m_before.value->setValue(versions.ancestor.value_or(QByteArray()));
    for (int version = m_first; const Column& column : m_columns) {
        const ClientSibling sibling = versions.siblings.value(version);
        const QString name = versions.names.value(version);
        const bool isTaken = m_draft.takenVersion() == version;
        QStringList caption{name, sizeWords(sibling.value.size()),
                            UpdateWords::contentType(sibling.contentType)};
        caption.removeAll(QString());
        column.frame->setVisible(version < versions.siblings.size());
        column.value->setVisible(!sibling.deleted);
        column.value->setValue(sibling.value);
        column.value->setCaption(caption.join(u" · "_s));
        column.deleted->setVisible(sibling.deleted);
        column.deleted->setText(tr("%1: the key is deleted").arg(name));
        column.take->setText((isTaken ? tr("✓ %1 is taken") : tr("Take %1")).arg(name));
        column.take->setChecked(isTaken);
        ++version;
    }
    for (QPushButton* arrow : {m_earlier, m_later})
        arrow->setVisible(versions.siblings.size() > shownAtOnce);
    m_earlier->setEnabled(m_first > 0);
    m_later->setEnabled(m_first + shownAtOnce < versions.siblings.size());
}

// While a clash is open the editor stays empty: any text in it would hide a choice that nobody has made.
void WholeVersions::showMerge()
{
    const bool isComplete = m_draft.isComplete();
    m_merge->setHint(m_draft.deletesKey() ? tr("No value") : isComplete ? QString() : tr("Choose, or type"));
    if (m_draft.typed())
        return m_merge->restore(*m_draft.typed());
    m_proposed = isComplete && !m_draft.deletesKey() ? m_draft.value().bytes : QByteArray();
    m_merge->setValue(m_proposed);
}

} // namespace ringmaster
