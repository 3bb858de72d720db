// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/edit_controls.h"

#include "ui/theme/elided_label.h"
#include "ui/theme/flow_layout.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/updates/choice_row.h"
#include "ui/widgets/updates/merging_editor.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/value_editor.h"

#include <QGridLayout>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QPushButton* editButton(const QString& text, const QString& name, const QString& kind, QWidget* parent)
{
    auto* button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setProperty("kind", kind);
    return button;
}

QHBoxLayout* editRow(std::initializer_list<QWidget*> widgets, QWidget* stretched)
{
    auto* row = new QHBoxLayout;
    for (QWidget* widget : widgets) {
        if (widget == nullptr)
            row->addStretch(1);
        else
            row->addWidget(widget, widget == stretched ? 1 : 0);
    }
    return row;
}

} // namespace

EditControls::EditControls(const Theme& theme, CommandLink::Script command, QWidget* editor)
    : nothing(makeLabel({}, u"secondary"_s, editor))
    , body(new QWidget(editor))
    , title(new ElidedLabel(u"headline"_s, body))
    , name(new QLineEdit(body))
    , ring(editButton(KeyEditor::tr("Show on the ring"), u"editorRing"_s, u"link"_s, body))
    , kinds(new ChoiceRow(QStringList{KeyEditor::tr("Value")} + UpdateWords::kindTitles(), body))
    , value(new ValueEditor(theme, body))
    , merging(new MergingEditor(theme, body))
    , expiry(new QLineEdit(body))
    , typeLabel(makeLabel(KeyEditor::tr("Type"), u"secondary"_s, body))
    , contentType(new QLineEdit(body))
    , save(editButton(KeyEditor::tr("Save"), u"editorSave"_s, u"primary"_s, body))
    , discard(editButton(KeyEditor::tr("Discard"), u"editorDiscard"_s, {}, body))
    , merge(editButton(KeyEditor::tr("Merge…"), u"editorMerge"_s, u"primary"_s, body))
    , remove(editButton(KeyEditor::tr("Delete…"), u"editorDelete"_s, u"danger"_s, body))
    , announcement(makeLabel({}, u"secondary"_s, body))
    , stored(new QWidget(body))
    , copiesLabel(makeLabel(KeyEditor::tr("COPIES"), u"section"_s, stored))
    , copies(new PlacementTable(theme, stored))
    , rename(editButton(KeyEditor::tr("Rename"), u"editorRename"_s, u"link"_s, stored))
    , duplicate(editButton(KeyEditor::tr("Duplicate"), u"editorDuplicate"_s, u"link"_s, stored))
    , history(editButton(KeyEditor::tr("History…"), u"editorHistory"_s, u"link"_s, stored))
    , forms(editButton(KeyEditor::tr("Write form"), u"editorForms"_s, u"link"_s, stored))
{
    nothing->setObjectName(u"editorNothing"_s);
    nothing->setWordWrap(true);
    nothing->setAlignment(Qt::AlignCenter);
    title->setObjectName(u"editorKey"_s);
    title->setMinimumHeight(28);
    name->setObjectName(u"editorName"_s);
    name->setProperty("data", u"true"_s);
    name->setAccessibleName(KeyEditor::tr("Name of the key"));
    name->setPlaceholderText(name->accessibleName());
    kinds->setAccessibleName(KeyEditor::tr("Kind"));
    kinds->hide();
    showKind(std::nullopt);
    expiry->setObjectName(u"editorExpiry"_s);
    expiry->setAccessibleName(KeyEditor::tr("Expires"));
    expiry->setToolTip(KeyEditor::tr("A time such as 90s, 10m, 2h or 7d, or “never”. Return saves."));
    contentType->setObjectName(u"editorType"_s);
    contentType->setAccessibleName(KeyEditor::tr("Content type"));
    contentType->setPlaceholderText(KeyEditor::tr("none"));
    contentType->setToolTip(KeyEditor::tr("The content type, such as text/html. Return saves."));
    save->setToolTip(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText));
    announcement->setObjectName(u"editorAnnouncement"_s);
    announcement->setWordWrap(true);
    announcement->setAlignment(Qt::AlignTop);
    announcement->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    announcement->setFixedHeight(48); // no control moves when the sentence changes
    new PartCommand(KeyEditor::tr("Save the key"), std::move(command), body);
    layOut();
    auto* layout = new QVBoxLayout(editor);
    layout->setContentsMargins(20, 10, 20, 8);
    layout->addWidget(nothing, 1);
    layout->addWidget(body, 1);
    orderTabsAsLaidOut(editor);
}

void EditControls::showKind(std::optional<crdt::Type> kind) const
{
    value->setVisible(!kind);
    typeLabel->setVisible(!kind);
    contentType->setVisible(!kind);
    merging->setVisible(kind.has_value());
    const int heightWithCopies = kind ? 560 : 500; // a lower editor leaves its room to the value
    const bool showsCopies = body->parentWidget()->height() >= heightWithCopies;
    copiesLabel->setVisible(showsCopies);
    copies->setVisible(showsCopies);
    forms->setText(kind ? KeyEditor::tr("Update form") : KeyEditor::tr("Write form"));
}

void EditControls::focusValue(Qt::FocusReason reason) const
{
    merging->isHidden() ? value->setFocus(reason) : merging->focusFirst();
}

void EditControls::layOut()
{
    auto* links = new FlowLayout(4);
    for (QPushButton* link : {rename, duplicate, history, forms})
        links->addWidget(link);
    QVBoxLayout* below = bareColumn(stored, 4);
    below->addWidget(copiesLabel);
    below->addWidget(copies);
    below->addLayout(links);

    QVBoxLayout* layout = bareColumn(body, 8);
    layout->addLayout(editRow({title, name, ring}, title));
    layout->addWidget(kinds);
    layout->addWidget(value, 1);
    layout->addWidget(merging, 1);
    auto* fields = new QGridLayout;
    fields->addWidget(makeLabel(KeyEditor::tr("Expires"), u"secondary"_s, body), 0, 0);
    fields->addWidget(expiry, 0, 1);
    fields->addWidget(typeLabel, 1, 0);
    fields->addWidget(contentType, 1, 1);
    fields->setColumnStretch(1, 1);
    layout->addLayout(fields);
    layout->addLayout(editRow({save, merge, discard, nullptr, remove}, nullptr));
    layout->addWidget(announcement);
    layout->addWidget(stored);
}

} // namespace ringmaster
