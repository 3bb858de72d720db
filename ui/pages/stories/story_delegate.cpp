// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_delegate.h"

#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>
#include <QPixmap>

// The resources of a static library must be named, outside of any namespace.
static void loadStoryPictures()
{
    Q_INIT_RESOURCE(story_pictures);
}

namespace ringmaster {
namespace {

constexpr int tilePadding = 8;
constexpr int tileTitleHeight = 22;
constexpr int tileAboutHeight = 46; // three lines

int tilePictureHeight(int tileWidth)
{
    return (tileWidth - 2 * tilePadding) * 9 / 16;
}

} // namespace

QSize StoryDelegate::tileOfWidth(int width)
{
    return {width, tilePictureHeight(width) + tileTitleHeight + tileAboutHeight + 2 * tilePadding - 4};
}

StoryDelegate::StoryDelegate(const Theme& theme, QListView* view)
    : QStyledItemDelegate(view)
    , m_theme(theme)
    , m_view(view)
{
    loadStoryPictures();
}

void StoryDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    const bool hasFocus = option.state.testFlag(QStyle::State_HasFocus);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(hasFocus ? QPen(palette.accent, 2) : QPen(Qt::NoPen));
    painter->setBrush(palette.selection);
    if (hasFocus || option.state.testAnyFlags(QStyle::State_Selected | QStyle::State_MouseOver))
        painter->drawRoundedRect(option.rect.adjusted(1, 1, -1, -1), 6, 6);
    QRect box = option.rect.adjusted(tilePadding, tilePadding, -tilePadding, 0);
    box.setHeight(tilePictureHeight(option.rect.width()));
    paintPicture(*painter, box, index);
    if (const QVariant passed = index.data(passedRole); passed.isValid())
        drawHealth(*painter, QRectF(box.right() - 16, box.bottom() - 16, 10, 10),
                   passed.toBool() ? Health::Good : Health::Bad, palette);

    box = {box.left(), box.bottom() + 2, box.width(), tileTitleHeight};
    painter->setFont(m_theme.font(FontRole::Strong));
    painter->setPen(palette.text);
    paintCut(*painter, box, Qt::AlignLeft, index.data().toString());
    box = {box.left(), box.bottom() - 1, box.width(), tileAboutHeight};
    painter->setFont(m_theme.font(FontRole::Secondary));
    painter->setPen(palette.secondary);
    const QString about = index.data(Qt::AccessibleDescriptionRole).toString();
    painter->drawText(box, Qt::TextWordWrap,
                      painter->fontMetrics().elidedText(about, Qt::ElideRight, box.width() * 27 / 10));
    painter->restore();
}

void StoryDelegate::paintPicture(QPainter& painter, const QRect& box, const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    // QPixmap keeps the files that it has read in a cache.
    const QPixmap picture(
        QStringLiteral(":/ringmaster/story_pictures/%1-%2.png")
            .arg(index.data(nameRole).toString(), QLatin1String(palette.dark ? "dark" : "light")));
    const QRectF frame = QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5);
    painter.setPen(mixed(palette.faint, palette.background, 0.5));
    painter.setBrush(picture.isNull() ? palette.panel : palette.background);
    painter.drawRoundedRect(frame, 6, 6);
    if (!picture.isNull()) {
        const QRect inside = box.adjusted(4, 2, -4, -2);
        const QSize pixels = inside.size() * painter.device()->devicePixelRatioF();
        return painter.drawPixmap(inside,
                                  picture.scaled(pixels, Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
    }
    painter.setFont(m_theme.font(FontRole::Mono));
    painter.setPen(palette.secondary);
    QRect line(box.left() + 10, box.top() + 8, box.width() - 20, 18);
    for (const QString& statement : index.data(statementsRole).toStringList()) {
        if (line.bottom() > box.bottom() - 4)
            break;
        paintCut(painter, line, Qt::AlignLeft, statement);
        line.translate(0, line.height());
    }
}

} // namespace ringmaster
