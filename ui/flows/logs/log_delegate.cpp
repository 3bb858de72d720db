// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/log_delegate.h"

#include "ui/flows/logs/log_model.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QDateTime>
#include <QPainter>

namespace ringmaster {
namespace {

constexpr int logTimeWidth = 96;
constexpr int logSignSize = 10;
constexpr int logNodeWidth = 68;
constexpr double markStrength = 0.35;

QColor colourOf(Severity severity, const Palette& palette)
{
    if (severity == Severity::Error)
        return palette.badText;
    return severity == Severity::Warning ? palette.warningText : palette.text;
}

} // namespace

void LogDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const auto record = index.data(LogModel::RecordRole).value<LogRecord>();
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    if (option.state.testFlag(QStyle::State_Selected))
        painter->fillRect(option.rect, palette.selection);
    QFont font = m_theme.font(FontRole::Mono);
    font.setPixelSize(12);
    painter->setFont(font);
    QRect box = option.rect.adjusted(8, 0, -8, 0);
    const auto signAt = [&](int left) {
        return QRectF(left, box.center().y() - logSignSize / 2.0 + 0.5, logSignSize, logSignSize);
    };
    painter->setPen(palette.secondary);
    paintCut(*painter, QRect(box.left(), box.top(), logTimeWidth, box.height()), Qt::AlignLeft,
             QDateTime::fromMSecsSinceEpoch(record.atMs).toString(QStringLiteral("HH:mm:ss.zzz")));
    box.setLeft(box.left() + logTimeWidth);
    if (!record.node.isEmpty())
        drawNodeSign(*painter, signAt(box.left()), palette, m_session.facts().hues.hueOf(record.node),
                     NodeSign::Solid, palette.background);
    paintCut(*painter, QRect(box.left() + logSignSize + 5, box.top(), logNodeWidth - 20, box.height()),
             Qt::AlignLeft, record.node);
    box.setLeft(box.left() + logNodeWidth);
    if (record.event) {
        drawHealth(*painter, signAt(box.left()), record.event->health, palette);
        painter->setFont(m_theme.font(FontRole::Body));
    } else if (record.severity >= Severity::Warning) {
        drawHealth(*painter, signAt(box.left()),
                   record.severity == Severity::Error ? Health::Bad : Health::Warning, palette);
    }
    painter->setPen(colourOf(record.severity, palette));
    paintText(*painter, box.adjusted(logSignSize + 6, 0, 0, 0), record.text);
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

void LogDelegate::paintText(QPainter& painter, const QRect& box, const QString& text) const
{
    const QFontMetrics metrics = painter.fontMetrics();
    qsizetype at = m_marked.isEmpty() ? -1 : text.indexOf(m_marked, 0, Qt::CaseInsensitive);
    while (at >= 0) {
        const int left = box.left() + metrics.horizontalAdvance(text.left(at));
        if (left > box.right())
            break;
        const int width = metrics.horizontalAdvance(text.mid(at, m_marked.size()));
        const Palette& palette = m_theme.palette();
        painter.fillRect(QRect(left, box.top() + 2, std::min(width, box.right() - left), box.height() - 4),
                         mixed(palette.accent, palette.background, markStrength));
        at = text.indexOf(m_marked, at + m_marked.size(), Qt::CaseInsensitive);
    }
    paintCut(painter, box, Qt::AlignLeft, text);
}

} // namespace ringmaster
