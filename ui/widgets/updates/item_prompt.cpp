// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/item_prompt.h"

#include "nodecore/base/decimal.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/value_editor.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

ItemPrompt::ItemPrompt(Subject subject, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_subject(std::move(subject))
    , m_value(new ValueEditor(theme, this))
    , m_problem(makeParagraph({}, u"warning"_s, this))
    , m_guard(new DraftGuard({.unsaved = [this] { return draftName(); }}, this))
{
    const crdt::Item& item = m_subject.item;
    const KindTraits& kind = traitsOf(m_subject.type);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("A %1 of the %2").arg(kind.itemName, kind.name));
    resize(640, 440);
    auto* title = new ElidedLabel(u"headline"_s, this);
    title->setWhole(kind.itemsHaveValues ? UpdateWords::beginning(item.name) : windowTitle());
    m_value->setNames(tr("Value"), u"itemText"_s);
    m_value->setValue(openedBytes());
    m_value->setReadOnly(m_subject.isReadOnly);
    QPushButton* save = makeButton(tr("Save"), this, "itemSave");
    save->setShortcut(QKeySequence::Save);
    save->setEnabled(!m_subject.isReadOnly);
    auto* foot = new DialogButtons(this);
    foot->addAside(m_problem, 1);
    foot->addMain(save);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->addWidget(title);
    layout->addWidget(m_value, 1);
    layout->addLayout(foot);
    connect(save, &QPushButton::clicked, this, &ItemPrompt::save);
    connect(m_value, &ValueEditor::said, m_problem, &QLabel::setText);
    m_value->setFocus();
}

QByteArray ItemPrompt::openedBytes() const
{
    const crdt::Item& item = m_subject.item;
    if (!traitsOf(m_subject.type).itemsHaveValues)
        return item.name;
    return item.number ? QByteArray::number(*item.number) : item.bytes;
}

QString ItemPrompt::draftName() const
{
    if (!isVisible() || m_value->value() == openedBytes())
        return {};
    return !traitsOf(m_subject.type).itemsHaveValues
               ? tr("your changes to the member")
               : tr("your changes to the field “%1”").arg(briefBytes(m_subject.item.name));
}

void ItemPrompt::reject()
{
    m_guard->whenDropped([this] { QDialog::reject(); });
}

void ItemPrompt::save()
{
    using Verb = crdt::Change::Verb;
    const Result<QByteArray>& bytes = m_value->value();
    if (!bytes)
        return takeOutcome(bytes.error().message);
    const crdt::Item& old = m_subject.item;
    crdt::Item item{.name = old.name, .number = old.number ? exactDecimal(*bytes) : std::nullopt};
    if (!item.number)
        (traitsOf(m_subject.type).itemsHaveValues ? item.bytes : item.name) = *bytes;
    if (m_subject.exists && item == old)
        return accept();
    crdt::Update update{m_subject.type};
    if (m_subject.exists && item.name != old.name)
        update.changes.push_back({Verb::Remove, old});
    update.changes.push_back({Verb::Put, item});
    Q_EMIT updateAsked(update);
}

void ItemPrompt::takeOutcome(const QString& problem)
{
    m_problem->setText(problem);
    if (problem.isEmpty())
        accept();
}

} // namespace ringmaster
