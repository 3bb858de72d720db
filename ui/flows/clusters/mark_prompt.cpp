// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/mark_prompt.h"

#include "ui/flows/clusters/hue_choice.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

void MarkPrompt::ask(const ClusterMark& mark, const Theme& theme, QWidget* parent,
                     std::function<void(const ClusterMark&)> save)
{
    auto* prompt = new MarkPrompt(mark, theme, parent);
    connect(prompt, &QDialog::accepted, parent, [prompt, save = std::move(save)] { save(prompt->chosen()); });
    prompt->open();
}

MarkPrompt::MarkPrompt(const ClusterMark& mark, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_name(new QLineEdit(mark.name, this))
    , m_hues(nullptr)
    , m_production(new QCheckBox(tr("This is a production cluster"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_WindowPropagation);
    setObjectName(QStringLiteral("markPrompt"));
    setWindowTitle(tr("Mark the cluster"));
    setMinimumWidth(420);
    m_name->setObjectName(QStringLiteral("markName"));
    m_name->setAccessibleName(tr("Name"));
    m_name->setMaxLength(64);
    m_production->setObjectName(QStringLiteral("markProduction"));
    m_production->setChecked(mark.production);
    auto* hues = new QHBoxLayout;
    m_hues = addHueChoice(hues, theme, mark.hue, this);
    hues->addStretch(1);
    auto* words =
        makeLabel(tr("Acts that destroy data or remove a node then want the name typed. The mark stays "
                     "on this machine; the cluster does not learn of it."),
                  QStringLiteral("secondary"), this);
    words->setWordWrap(true);
    auto* buttons = new DialogButtons(this);
    QPushButton* save = buttons->addAccept(tr("Save"), QStringLiteral("saveMark"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("Name"), QStringLiteral("secondary"), this));
    layout->addWidget(m_name);
    layout->addWidget(makeLabel(tr("Colour"), QStringLiteral("secondary"), this));
    layout->addLayout(hues);
    layout->addSpacing(4);
    layout->addWidget(m_production);
    layout->addWidget(words);
    layout->addSpacing(12);
    layout->addLayout(buttons);
    connect(m_name, &QLineEdit::textChanged, save,
            [save](const QString& name) { save->setEnabled(!name.trimmed().isEmpty()); });
}

ClusterMark MarkPrompt::chosen() const
{
    return {m_name->text().trimmed(), m_hues->checkedId(), m_production->isChecked()};
}

} // namespace ringmaster
