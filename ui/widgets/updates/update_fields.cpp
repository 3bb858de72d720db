// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/update_fields.h"

#include "nodecore/engine/version/kinds.h"
#include "ui/theme/layouts.h"
#include "ui/widgets/updates/update_words.h"

#include <QLineEdit>

#include <limits>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct UpdateAct {
    QString title;
    crdt::Change::Verb verb;
    bool subtracts = false;
};

QList<UpdateAct> updateActsOn(crdt::Type type)
{
    using Verb = crdt::Change::Verb;
    if (!traitsOf(type).hasItems())
        return {{UpdateFields::tr("Add"), Verb::Increment},
                {.title = UpdateFields::tr("Subtract"), .verb = Verb::Increment, .subtracts = true}};
    if (!traitsOf(type).itemsHaveValues)
        return {{UpdateFields::tr("Add"), Verb::Put}, {UpdateFields::tr("Remove"), Verb::Remove}};
    return {{UpdateFields::tr("Set", "a field"), Verb::Put},
            {UpdateFields::tr("Add to"), Verb::Increment},
            {UpdateFields::tr("Remove"), Verb::Remove}};
}

} // namespace

UpdateFields::UpdateFields(const QString& prefix, QWidget* parent)
    : QWidget(parent)
    , m_name(new QLineEdit(this))
    , m_value(new QLineEdit(this))
{
    m_name->setObjectName(prefix + u"ItemName"_s);
    m_value->setObjectName(prefix + u"ItemValue"_s);
    QHBoxLayout* row = bareRow(this, 8);
    for (QLineEdit* field : {m_name, m_value}) {
        field->setProperty("data", u"true"_s);
        field->setMaxLength(std::numeric_limits<int>::max()); // a paste must not be cut
        row->addWidget(field);
    }
    connect(m_value, &QLineEdit::returnPressed, this, &UpdateFields::submitted);
    connect(m_name, &QLineEdit::returnPressed, this, [this] {
        if (traitsOf(m_type).itemsHaveValues)
            m_value->setFocus(Qt::TabFocusReason);
        else
            Q_EMIT submitted();
    });
    connect(m_name, &QLineEdit::textEdited, this, [this] {
        m_givenName.reset();
        m_isSent = m_isSent && traitsOf(m_type).itemsHaveValues;
        Q_EMIT nameTyped();
        Q_EMIT changed();
    });
    connect(m_value, &QLineEdit::textEdited, this, [this] {
        m_isSent = false;
        Q_EMIT changed();
    });
    setType(m_type);
}

QStringList UpdateFields::actsOn(crdt::Type type)
{
    QStringList titles;
    for (const UpdateAct& act : updateActsOn(type))
        titles += act.title;
    return titles;
}

void UpdateFields::setType(crdt::Type type)
{
    const KindTraits& kind = traitsOf(type);
    m_type = type;
    m_isSent = false;
    m_givenName.reset();
    m_name->setText({});
    m_name->setVisible(kind.hasItems());
    m_name->setAccessibleName(kind.itemsHaveValues ? tr("Field") : tr("New member"));
    m_value->setText(kind.hasItems() ? QString() : u"1"_s);
    m_value->setVisible(kind.itemsHaveValues || kind.takesIncrements);
    m_value->setAccessibleName(kind.hasItems() ? tr("Value") : tr("Amount"));
    for (QLineEdit* field : {m_name, m_value})
        field->setPlaceholderText(field->accessibleName());
}

void UpdateFields::setName(const QByteArray& name)
{
    m_givenName = name;
    m_name->setText(UpdateWords::beginning(name));
    m_name->setCursorPosition(0);
}

Result<QByteArray> UpdateFields::name() const
{
    if (m_givenName || !m_name->text().isEmpty() || !traitsOf(m_type).hasItems())
        return m_givenName.value_or(m_name->text().toUtf8());
    return failure(ErrorCode::Malformed,
                   traitsOf(m_type).itemsHaveValues ? tr("Type the name of a field.") : tr("Type a member."));
}

Result<crdt::Update> UpdateFields::update(int act) const
{
    const UpdateAct chosen = updateActsOn(m_type).at(act);
    const Result<QByteArray> named = name();
    if (!named)
        return std::unexpected(named.error());
    crdt::Item item{.name = *named};
    if (chosen.verb == crdt::Change::Verb::Increment) {
        bool isNumber = false;
        const qint64 amount = m_value->text().toLongLong(&isNumber);
        if (!isNumber || (chosen.subtracts && amount == std::numeric_limits<qint64>::min()))
            return failure(ErrorCode::Malformed, tr("Type a whole number of 64 bits, such as 5 or -1."));
        item.number = chosen.subtracts ? -amount : amount;
    } else if (chosen.verb == crdt::Change::Verb::Put && traitsOf(m_type).itemsHaveValues) {
        if (m_value->text().isEmpty()) // one Return too many must not empty a field
            return failure(ErrorCode::Malformed, tr("Type a value."));
        item.bytes = m_value->text().toUtf8();
    }
    return crdt::Update{m_type, {{chosen.verb, item}}};
}

bool UpdateFields::hasTypedName() const
{
    return !m_givenName && !m_name->text().isEmpty();
}

bool UpdateFields::holdsDraft() const
{
    if (m_isSent || !traitsOf(m_type).hasItems())
        return false;
    return traitsOf(m_type).itemsHaveValues ? !m_value->text().isEmpty() : hasTypedName();
}

void UpdateFields::markSent(const crdt::Update& sent)
{
    for (int act = 0; act < actsOn(m_type).size(); ++act) {
        const bool leavesValue = traitsOf(m_type).itemsHaveValues && sent.removes();
        if (!leavesValue && update(act) == sent)
            m_isSent = true;
    }
}

void UpdateFields::focusFirst()
{
    QLineEdit* first = traitsOf(m_type).hasItems() ? m_name : m_value;
    first->setFocus();
    first->selectAll();
}

} // namespace ringmaster
