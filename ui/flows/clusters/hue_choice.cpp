// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/hue_choice.h"

#include "ui/theme/glyphs.h"

#include <QButtonGroup>
#include <QCoreApplication>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

namespace ringmaster {
namespace {

constexpr int squareSize = 14;
// In the order of Palette::cluster().
constexpr std::array names{QT_TRANSLATE_NOOP("HueChoice", "Blue"),   QT_TRANSLATE_NOOP("HueChoice", "Orange"),
                           QT_TRANSLATE_NOOP("HueChoice", "Green"),  QT_TRANSLATE_NOOP("HueChoice", "Pink"),
                           QT_TRANSLATE_NOOP("HueChoice", "Violet"), QT_TRANSLATE_NOOP("HueChoice", "Red")};

} // namespace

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

} // namespace ringmaster
