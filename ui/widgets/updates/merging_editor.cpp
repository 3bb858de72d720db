// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/merging_editor.h"

#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/updates/item_prompt.h"
#include "ui/widgets/updates/update_fields.h"
#include "ui/widgets/updates/update_words.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

TextCell cellOfBytes(const QByteArray& bytes)
{
    return bytes.isEmpty() ? TextCell{MergingEditor::tr("empty"), FontRole::Secondary}
                           : TextCell{UpdateWords::beginning(bytes), FontRole::Mono};
}

// The id has a prefix, because a name may be empty, and an empty id means no row.
TextRow rowOfItem(const crdt::Item& item)
{
    return {'=' + item.name,
            {cellOfBytes(item.name),
             item.number ? TextCell{grouped(*item.number), FontRole::Strong} : cellOfBytes(item.bytes)}};
}

} // namespace

MergingEditor::MergingEditor(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_heading(makeLabel({}, u"section"_s, this))
    , m_search(new QLineEdit(this))
    , m_count(makeLabel({}, u"secondary"_s, this, "editorCount"))
    , m_number(makeLabel({}, u"figure"_s, this, "editorNumber"))
    , m_table(new TextTable(theme, {{tr("Name")}, {tr("Value")}}, this))
    , m_fields(new UpdateFields(u"editor"_s, this))
    , m_open(makeLink(tr("Open…"), this))
{
    m_search->setObjectName(u"editorItemSearch"_s);
    m_search->setAccessibleName(tr("Search"));
    m_search->setPlaceholderText(m_search->accessibleName());
    m_number->setAlignment(Qt::AlignCenter);
    m_number->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_table->setObjectName(u"editorItems"_s);
    m_table->horizontalHeader()->hide();
    auto* head = new QHBoxLayout;
    head->setSpacing(12);
    head->addWidget(m_heading);
    head->addWidget(m_search, 1);
    head->addWidget(m_count);
    auto* card = new QFrame(this);
    card->setProperty("card", u"panel"_s);
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* inside = new QVBoxLayout(card);
    inside->setContentsMargins(1, 4, 1, 4);
    inside->addWidget(m_number);
    inside->addWidget(m_table);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 8);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(card, 1);
    layout->addWidget(m_fields);
    layout->addLayout(makeActs());
    connectTable();
    connectSearch();
    showType();
}

QLayout* MergingEditor::makeActs()
{
    auto* row = new QHBoxLayout;
    for (int act = 0; act < UpdateFields::actsOn(crdt::Type::Map).size(); ++act) {
        QPushButton* button = m_acts.emplace_back(new QPushButton(this));
        connect(button, &QPushButton::clicked, this, [this, act] { ask(act); });
        row->addWidget(button);
    }
    m_acts.first()->setProperty("kind", u"primary"_s);
    m_open->setToolTip(tr("Edits the member or the field as text, JSON or hex, or takes it from a file."));
    row->addStretch(1);
    row->addWidget(m_open);
    connect(m_open, &QPushButton::clicked, this, &MergingEditor::openItem);
    connect(m_fields, &UpdateFields::submitted, this, [this] {
        m_fields->focusFirst();
        m_acts.first()->click();
    });
    return row;
}

void MergingEditor::connectTable()
{
    const auto takeName = [this](const QByteArray& id) {
        if (!m_fields->holdsDraft() || !m_fields->hasTypedName())
            m_fields->setName(id.mid(1));
    };
    connect(m_table, &TextTable::chosen, this, takeName);
    connect(m_table, &TextTable::opened, this, takeName);
    connect(m_table, &TextTable::opened, this, &MergingEditor::openItem);
    connect(m_fields, &UpdateFields::nameTyped, this, [this] { m_table->choose({}); });
    const auto removeRow = [this] {
        if (m_table->currentIndex().isValid() && m_acts.first()->isEnabled())
            Q_EMIT updateAsked({m_value.type, {{crdt::Change::Verb::Remove, {m_table->chosenId().mid(1)}}}});
    };
    new QShortcut(QKeySequence::Delete, m_table, this, removeRow, Qt::WidgetShortcut);
}

void MergingEditor::connectSearch()
{
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        m_table->choose({});
        showItems();
    });
    const auto goToRows = [this] {
        m_table->setFocus();
        m_table->selectRow(0);
    };
    connect(m_search, &QLineEdit::returnPressed, this, goToRows);
    new QShortcut(Qt::Key_Down, m_search, this, goToRows, Qt::WidgetShortcut);
}

// Outside the editor, the page uses the keys of Find for its own search.
bool MergingEditor::event(QEvent* event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Find) || m_search->isHidden())
        return QWidget::event(event);
    m_search->setFocus(Qt::ShortcutFocusReason);
    event->accept();
    return true;
}

void MergingEditor::focusFirst()
{
    if (traitsOf(m_value.type).hasItems() && !traitsOf(m_value.type).itemsHaveValues &&
        !m_value.items.empty())
        m_search->setFocus(Qt::ShortcutFocusReason);
    else
        m_fields->focusFirst();
}

// The name in the fields differs from the chosen row only while it is part of a draft.
Result<QByteArray> MergingEditor::chosenName() const
{
    return m_table->chosenId().isEmpty() ? m_fields->name() : m_table->chosenId().mid(1);
}

void MergingEditor::setValue(crdt::Type type, const QByteArray& json)
{
    const bool isOtherType = type != m_value.type;
    if (std::exchange(m_json, json) == json && !isOtherType)
        return;
    const Result<crdt::Value> value = json.isEmpty() ? crdt::Value{type} : crdt::valueFromJson(type, json);
    m_value = value.value_or(crdt::Value{type});
    isOtherType ? showType() : showItems();
    if (!value) {
        m_count->setText(sizeWords(json.size()));
        m_table->setEmptyText(tr("There are too many items to list."));
    }
}

void MergingEditor::allowUpdates(const QString& reason, bool isPossible)
{
    for (QPushButton* button : std::as_const(m_acts))
        setAllowed(button, reason, isPossible);
}

void MergingEditor::clearInput()
{
    m_fields->setType(m_value.type);
    m_search->clear();
    m_table->choose({});
    showItems();
}

void MergingEditor::showType()
{
    const KindTraits& kind = traitsOf(m_value.type);
    m_heading->setText(UpdateWords::kind(m_value.type).toUpper());
    m_number->setVisible(!kind.hasItems());
    m_search->setVisible(kind.hasItems());
    m_count->setVisible(kind.hasItems());
    m_open->setVisible(kind.hasItems());
    m_table->setVisible(kind.hasItems());
    m_table->setAccessibleName(kind.itemsHaveValues ? tr("Fields") : tr("Members"));
    m_table->setColumnHidden(1, !kind.itemsHaveValues);
    const QStringList titles = UpdateFields::actsOn(m_value.type);
    for (qsizetype act = 0; act < m_acts.size(); ++act) {
        m_acts.at(act)->setText(titles.value(act));
        m_acts.at(act)->setVisible(act < titles.size());
    }
    clearInput();
}

void MergingEditor::showItems()
{
    const QString amount = UpdateWords::amount(m_value);
    if (!traitsOf(m_value.type).hasItems())
        return m_number->setText(amount);
    const QByteArray filter = m_search->text().toUtf8();
    QList<TextRow> rows;
    for (const crdt::Item& item : m_value.items) {
        if (rows.size() < mostRows && (filter.isEmpty() || item.name.contains(filter)))
            rows += rowOfItem(item);
    }
    m_table->setRows(rows);
    m_table->setEmptyText(m_value.items.empty() ? tr("Nothing yet.") : tr("No name contains this text."));
    m_count->setText(
        rows.size() == std::ssize(m_value.items) ? amount : tr("%1 of %2").arg(grouped(rows.size()), amount));
}

void MergingEditor::ask(int act)
{
    Result<crdt::Update> update = m_fields->update(act);
    if (!update)
        return Q_EMIT inputRefused(update.error().message);
    if (update->removes())
        update->changes.front().item.name = *chosenName();
    Q_EMIT updateAsked(*update);
}

void MergingEditor::openItem()
{
    const Result<QByteArray> name = chosenName();
    if (!name && traitsOf(m_value.type).itemsHaveValues) {
        Q_EMIT inputRefused(name.error().message);
        return;
    }
    const auto held = name ? std::ranges::find(m_value.items, *name, &crdt::Item::name) : m_value.items.end();
    const bool exists = held != m_value.items.end();
    auto* prompt = new ItemPrompt({.type = m_value.type,
                                   .item = exists ? *held : crdt::Item{name.value_or(QByteArray())},
                                   .exists = exists,
                                   .isReadOnly = !m_acts.first()->isEnabled()},
                                  m_theme, window());
    const auto present = [this, name = name.value_or(QByteArray())] {
        const auto item = std::ranges::find(m_value.items, name, &crdt::Item::name);
        return item != m_value.items.end() ? std::optional(*item) : std::nullopt;
    };
    connect(prompt, &ItemPrompt::updateAsked, this,
            [this, prompt, present, known = present()](const crdt::Update& update) mutable {
                if (std::exchange(known, present()) != present())
                    return prompt->takeOutcome(
                        tr("Another client has changed this meanwhile. Save again to replace that change."));
                m_saving = prompt;
                Q_EMIT updateAsked(update);
            });
    prompt->open();
}

// An amount stays for the next increment, and so does all that the update has not sent.
void MergingEditor::takeOutcome(const crdt::Update& update, const QString& problem)
{
    if (const QPointer<ItemPrompt> prompt = std::exchange(m_saving, nullptr))
        prompt->takeOutcome(problem);
    if (!problem.isEmpty())
        return;
    m_fields->markSent(update);
    const crdt::Change& change = update.changes.front();
    if (!update.removes() && !change.item.name.contains(m_search->text().toUtf8()))
        m_search->clear(); // it would hide the item
    if (change.verb == crdt::Change::Verb::Increment || m_fields->name() != change.item.name ||
        m_fields->holdsDraft())
        return;
    m_fields->setType(m_value.type);
    m_table->choose({});
}

} // namespace ringmaster
