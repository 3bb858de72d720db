// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/form_grid.h"

#include "ui/theme/accessibility.h"
#include "ui/theme/style_sheet.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>

namespace ringmaster {

FormGrid::FormGrid(QGridLayout* layout, QWidget* parent)
    : m_layout(layout)
    , m_parent(parent)
{
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setHorizontalSpacing(12);
    layout->setVerticalSpacing(4);
    layout->setColumnMinimumWidth(0, 84);
    layout->setColumnStretch(1, 1);
}

QLineEdit* FormGrid::addLine(const QString& label, const QString& name, bool data)
{
    auto* edit = new QLineEdit(m_parent);
    if (data)
        edit->setProperty("data", QStringLiteral("true"));
    addField(label, name, edit);
    return edit;
}

QLabel* FormGrid::labelField(const QString& label, const QString& name, QWidget* field)
{
    auto* words = makeLabel(label, QStringLiteral("secondary"), m_parent);
    words->setBuddy(field);
    adopt(label, name, field);
    return words;
}

void FormGrid::adopt(const QString& label, const QString& name, QWidget* field)
{
    field->setObjectName(name);
    field->setAccessibleName(label);
    QLabel* error = makeParagraph({}, QStringLiteral("bad"), m_parent);
    error->setObjectName(name + QStringLiteral("Error"));
    error->hide();
    if (m_errorLayout != nullptr)
        m_errorLayout->addWidget(error);
    m_errors.insert(field, error);
}

void FormGrid::addField(const QString& label, const QString& name, QWidget* field)
{
    m_layout->addWidget(labelField(label, name, field), m_row, 0, Qt::AlignVCenter);
    m_layout->addWidget(field, m_row++, 1);
    if (m_errorLayout == nullptr)
        m_layout->addWidget(m_errors.value(field), m_row++, 1, 1, -1);
}

QLineEdit* FormGrid::addLineBeside(const QString& label, const QString& name)
{
    auto* edit = new QLineEdit(m_parent);
    QWidget* first = m_layout->itemAtPosition(m_row - 1, 1)->widget();
    m_layout->removeWidget(first);
    auto* both = new QHBoxLayout;
    both->setSpacing(8);
    both->addWidget(first, 1);
    both->addWidget(labelField(label, name, edit));
    both->addWidget(edit, 1);
    m_layout->addLayout(both, m_row - 1, 1);
    return edit;
}

void FormGrid::addBelowLabel(QWidget* control)
{
    QWidget* label = m_layout->itemAtPosition(m_row - 1, 0)->widget();
    m_layout->removeWidget(label);
    auto* both = new QVBoxLayout;
    both->setContentsMargins(0, 6, 0, 0);
    both->setSpacing(0);
    both->addWidget(label);
    both->addWidget(control, 0, Qt::AlignLeft);
    m_layout->addLayout(both, m_row - 1, 0, Qt::AlignTop);
}

void FormGrid::addAcross(QWidget* widget)
{
    m_layout->addWidget(widget, m_row++, 0, 1, 2);
}

void FormGrid::setError(QWidget* field, const QString& message)
{
    QLabel* label = m_errors.value(field);
    label->setText(message);
    label->setVisible(!message.isEmpty());
    setDescription(field, message);
    setLook(field, "wrong", message.isEmpty() ? QStringLiteral("false") : QStringLiteral("true"));
}

QString FormGrid::error(const QWidget* field) const
{
    return m_errors.value(field)->text();
}

void FormGrid::clearErrors()
{
    for (auto it = m_errors.cbegin(); it != m_errors.cend(); ++it)
        setError(const_cast<QWidget*>(it.key()), {});
}

} // namespace ringmaster
