// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/mark_prompt.h"

#include "ui/theme/dialog_buttons.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int squareSize = 14;
// In the order of Palette::cluster().
constexpr std::array names{QT_TRANSLATE_NOOP("HueChoice", "Blue"),   QT_TRANSLATE_NOOP("HueChoice", "Orange"),
                           QT_TRANSLATE_NOOP("HueChoice", "Green"),  QT_TRANSLATE_NOOP("HueChoice", "Pink"),
                           QT_TRANSLATE_NOOP("HueChoice", "Violet"), QT_TRANSLATE_NOOP("HueChoice", "Red")};

// Adds buttons for the cluster's colour to the row. Their ids in the group are hues; another hue than the
// offered ones counts as the first. The group belongs to parent.
QButtonGroup* addHueChoice(QHBoxLayout* row, const Theme& theme, int hue, QWidget* parent)
{
    auto* group = new QButtonGroup(parent);
    for (int i = 0; i < static_cast<int>(names.size()); ++i) {
        const QString name = QCoreApplication::translate("HueChoice", names.at(static_cast<size_t>(i)));
        auto* button = new QPushButton(parent);
        button->setProperty("kind", QStringLiteral("choice"));
        button->setCheckable(true);
        button->setObjectName(QStringLiteral("hue%1").arg(i));
        button->setAccessibleName(name);
        button->setToolTip(name);
        button->setIcon(
            drawnIcon(squareSize, parent->devicePixelRatioF(), [&](QPainter& painter, const QRectF& box) {
                painter.setPen(Qt::NoPen);
                painter.setBrush(theme.palette().cluster(i));
                painter.drawRoundedRect(box, 3, 3);
            }));
        group->addButton(button, i);
        row->addWidget(button);
    }
    QAbstractButton* chosen = group->button(hue);
    (chosen != nullptr ? chosen : group->button(0))->setChecked(true);
    return group;
}

} // namespace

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
    QLabel* words =
        makeParagraph(tr("Acts that destroy data or remove a node then want the name typed. The mark stays "
                         "on this machine; the cluster does not learn of it."),
                      QStringLiteral("secondary"), this);
    auto* buttons = new DialogButtons(this);
    QPushButton* save = buttons->addAccept(tr("Save"), QStringLiteral("saveMark"));
    QVBoxLayout* layout = dialogColumn(this, 8);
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
