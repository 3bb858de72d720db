// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_gallery.h"

#include "ui/flows/present/story_words.h"
#include "ui/pages/stories/story_delegate.h"
#include "ui/theme/style_sheet.h"

#include <QKeyEvent>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {

StoryGallery::StoryGallery(const Theme& theme, QWidget* parent)
    : QListWidget(parent)
{
    setAccessibleName(tr("Stories; Return opens one"));
    setItemDelegate(new StoryDelegate(theme, this));
    setViewMode(IconMode);
    setMovement(Static);
    setResizeMode(Adjust);
    setSelectionRectVisible(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    viewport()->setAttribute(Qt::WA_Hover);
    connect(this, &QListWidget::clicked, this, &StoryGallery::opened);
}

void StoryGallery::setStory(int row, const scenario::Script& script, const QString& name,
                            const QString& about)
{
    if (row == count())
        addItem(QString());
    QStringList statements;
    for (const scenario::Step& step : script.steps) {
        for (const scenario::Statement& statement : step.statements) {
            if (statement.mode == scenario::Statement::Mode::Act)
                statements.append(scenario::Cast().filled(statement.text));
        }
    }
    QListWidgetItem* story = item(row);
    story->setText(storyText(script.title));
    story->setToolTip(plainToolTip(story->text() + u'\n' + about));
    story->setData(Qt::AccessibleDescriptionRole, about);
    story->setData(StoryDelegate::nameRole, name);
    story->setData(StoryDelegate::statementsRole, statements);
}

void StoryGallery::setPassed(int row, std::optional<bool> hasPassed)
{
    item(row)->setData(StoryDelegate::passedRole, hasPassed ? QVariant(*hasPassed) : QVariant());
}

// The scroll bar's room is always left free, so that its appearance does not change the grid.
void StoryGallery::resizeEvent(QResizeEvent* event)
{
    constexpr int leastTileWidth = 236;
    const int room = std::max(width() - verticalScrollBar()->sizeHint().width() - 4, leastTileWidth);
    setGridSize(StoryDelegate::tileOfWidth(room / (room / leastTileWidth)));
    QListWidget::resizeEvent(event);
}

void StoryGallery::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space)
        return Q_EMIT opened();
    QListWidget::keyPressEvent(event);
}

} // namespace ringmaster
