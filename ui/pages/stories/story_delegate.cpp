// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_delegate.h"

#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {

void StoryDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    const QVariant passed = index.data(passedRole);
    const bool isDimmed = !option.state.testAnyFlags(QStyle::State_Enabled | QStyle::State_Selected);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    drawHealth(*painter, QRectF(option.rect.left() + 6, option.rect.center().y() - 4.5, 10, 10),
               !passed.isValid() ? Health::Unknown
               : passed.toBool() ? Health::Good
                                 : Health::Bad,
               palette);
    painter->setFont(m_theme.font(FontRole::Body));
    painter->setPen(isDimmed ? palette.secondary : palette.text);
    paintCut(*painter, option.rect.adjusted(24, 0, -2, 0), Qt::AlignLeft, index.data().toString());
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

} // namespace ringmaster
