// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/ownership_bars.h"

#include "ui/session/words.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <tuple>

namespace ringmaster {
namespace {

constexpr int ownerSignSize = 12;
constexpr int ownerGap = 8;
constexpr int ownedWordsWidth = 60;

QString ownerWords(const OwnedShare& owned)
{
    return owned.zone.isEmpty() ? owned.node
                                : OwnershipBars::tr("%1 · zone %2").arg(owned.node, visibleText(owned.zone));
}

QString ownedWords(const OwnedShare& owned)
{
    return OwnershipBars::tr("%1 %").arg(100 * owned.share, 0, 'f', 1);
}

} // namespace

QList<OwnedShare> ownedShares(const ClusterFacts& facts)
{
    QList<OwnedShare> shares;
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (member.primarySlots > 0)
            shares.append({.node = member.name,
                           .zone = member.zone,
                           .hue = facts.hues.hueOf(member.name),
                           .down = !member.reachable,
                           .share = static_cast<double>(member.primarySlots) / slotCount});
    }
    // Shorter names come first, so that n10 follows n9.
    std::sort(shares.begin(), shares.end(), [](const OwnedShare& a, const OwnedShare& b) {
        return std::forward_as_tuple(a.zone, a.node.size(), a.node) <
               std::forward_as_tuple(b.zone, b.node.size(), b.node);
    });
    return shares;
}

OwnershipBars::OwnershipBars(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(tr("Each node's share of the ring"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void OwnershipBars::setShares(const QList<OwnedShare>& shares)
{
    if (shares == m_shares)
        return;
    m_shares = shares;
    m_largest = 0;
    m_nameWidth = 0;
    const QFontMetrics metrics(m_theme.font(FontRole::Secondary));
    QStringList words;
    for (const OwnedShare& owned : shares) {
        m_largest = std::max(m_largest, owned.share);
        m_nameWidth = std::max(m_nameWidth, metrics.horizontalAdvance(ownerWords(owned)) + ownerGap);
        words.append(tr("%1: %2").arg(ownerWords(owned), ownedWords(owned)));
    }
    setAccessibleDescription(words.join(QStringLiteral(", ")));
    setFixedHeight(static_cast<int>(shares.size()) * rowHeight);
    update();
}

void OwnershipBars::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(FontRole::Secondary));
    const int last = event->rect().bottom() / rowHeight;
    for (int row = event->rect().top() / rowHeight; row <= last && row < m_shares.size(); ++row)
        paintRow(painter, QRect(0, row * rowHeight, width(), rowHeight), m_shares.at(row));
}

void OwnershipBars::paintRow(QPainter& painter, const QRect& box, const OwnedShare& owned) const
{
    const Palette& palette = m_theme.palette();
    const QColor hue = palette.node(owned.hue);
    const QRectF sign(0, box.top() + (rowHeight - ownerSignSize) / 2.0, ownerSignSize, ownerSignSize);
    drawNodeSign(painter, sign, palette, owned.hue, owned.down ? NodeSign::Crossed : NodeSign::Solid,
                 palette.panel);
    const QRect name(ownerSignSize + ownerGap, box.top(), std::min(m_nameWidth, box.width() / 2), rowHeight);
    painter.setPen(palette.text);
    paintCut(painter, name, Qt::AlignLeft, ownerWords(owned));
    painter.setPen(palette.secondary);
    paintCut(painter, box, Qt::AlignRight, ownedWords(owned));
    const int left = name.right() + ownerGap;
    const double length = (box.width() - ownedWordsWidth - left) * owned.share / m_largest;
    painter.setPen(hue);
    painter.setBrush(QBrush(hue, owned.down ? Qt::BDiagPattern : Qt::SolidPattern));
    painter.drawRoundedRect(QRectF(left, sign.top() + 2.5, length, ownerSignSize - 5), 2, 2);
}

void OwnershipBars::mousePressEvent(QMouseEvent* event)
{
    const QString node = m_shares.value(event->position().toPoint().y() / rowHeight).node;
    if (event->button() == Qt::LeftButton && !node.isEmpty())
        Q_EMIT nodeAsked(node);
}

} // namespace ringmaster
