// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help_sheets.h"

#include "nodecore/base/build.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QDialog>
#include <QGridLayout>
#include <QIcon>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>
#include <array>

namespace ringmaster {
namespace {

void openSheet(const char* name, const QString& title, QWidget* content, QWidget* parent)
{
    auto* sheet = new QDialog(parent);
    sheet->setAttribute(Qt::WA_DeleteOnClose);
    sheet->setObjectName(QLatin1String(name));
    sheet->setWindowTitle(title);
    auto* scroll = new QScrollArea(sheet);
    scroll->setWidgetResizable(true);
    scroll->setWidget(content);
    auto* layout = new QVBoxLayout(sheet);
    layout->setContentsMargins(24, 20, 24, 16);
    layout->addWidget(scroll, 1);
    layout->addLayout(new DialogButtons(sheet, QDialog::tr("Close")));
    sheet->ensurePolished();
    sheet->resize((content->sizeHint() + QSize(64, 84)).boundedTo(parent->size()));
    sheet->open();
}

} // namespace

void showShortcuts(const QList<ShortcutGroup>& groups, QWidget* parent)
{
    auto* content = new QWidget;
    QHBoxLayout* columns = bareRow(content, 32);
    const std::array grids{new QGridLayout, new QGridLayout};
    for (const ShortcutGroup& group : groups) {
        if (group.keys.isEmpty())
            continue;
        QGridLayout* grid = std::ranges::min(grids, {}, &QGridLayout::rowCount);
        QLabel* subject = makeLabel(group.subject, QStringLiteral("strong"), content);
        subject->setContentsMargins(0, grid->isEmpty() ? 0 : 12, 0, 0);
        grid->addWidget(subject, grid->rowCount(), 0, 1, 2);
        for (const auto& [what, keys] : group.keys) {
            const int row = grid->rowCount();
            grid->addWidget(makeLabel(keys, QStringLiteral("mono"), content), row, 0);
            grid->addWidget(makeLabel(what, QStringLiteral("body"), content), row, 1);
        }
    }
    for (QGridLayout* grid : grids) {
        grid->setHorizontalSpacing(20);
        grid->setVerticalSpacing(4);
        grid->setRowStretch(grid->rowCount(), 1);
        columns->addLayout(grid);
    }
    openSheet("shortcutSheet", QDialog::tr("Keyboard shortcuts"), content, parent);
}

void showAbout(QWidget* parent)
{
    auto* content = new QWidget;
    auto* icon = makeLabel({}, QStringLiteral("body"), content);
    icon->setPixmap(parent->windowIcon().pixmap(64, 64));
    auto* grid = new QGridLayout(content);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(20);
    grid->addWidget(icon, 0, 0, 4, 1, Qt::AlignTop);
    int row = 0;
    const auto line = [&](const QString& text, const char* role) {
        grid->addWidget(makeLabel(text, QLatin1String(role), content), row++, 1);
    };
    line(QDialog::tr("Ringmaster %1").arg(releaseVersion()), "title");
    line(QDialog::tr("A Dynamo-style key-value store whose work you can watch."), "body");
    line(QDialog::tr("Free software under the GNU GPL, version 3 or later. It comes with no warranty."),
         "secondary");
    line(QDialog::tr("Build %1, with Qt %2.").arg(buildName(), QString::fromLatin1(qVersion())), "secondary");
    openSheet("aboutSheet", QDialog::tr("About Ringmaster"), content, parent);
}

} // namespace ringmaster
