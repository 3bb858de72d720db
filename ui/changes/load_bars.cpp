// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/load_bars.h"

#include "ui/theme/glyphs.h"

#include <QPainter>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int loadRowHeight = 30;
constexpr double nameWidth = 84;
constexpr double loadWordsWidth = 120;
constexpr double loadSignSize = 12;

QString shareText(int slots)
{
    return LoadBars::tr("%1 %").arg(100.0 * slots / slotCount, 0, 'f', 1);
}

} // namespace

LoadBars::LoadBars(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{}

void LoadBars::setPlan(const ClientPlan& plan, const NodeHues& hues)
{
    m_nodes = plan.nodes;
    m_hues = hues;
    for (const ClientPlan::Node& node : plan.nodes)
        m_hues.assignHues({node.name}); // the cluster does not know a new node yet
    const auto difference = [](const ClientPlan::Node& node) {
        return std::abs(node.after.primarySlots - node.before.primarySlots);
    };
    std::stable_sort(
        m_nodes.begin(), m_nodes.end(),
        [&](const ClientPlan::Node& a, const ClientPlan::Node& b) { return difference(a) > difference(b); });
    m_nodes.resize(qMin(m_nodes.size(), mostRows));
    QStringList words;
    m_most = 1;
    for (const ClientPlan::Node& node : std::as_const(m_nodes)) {
        m_most = std::max({m_most, node.before.primarySlots, node.after.primarySlots});
        words.append(
            tr("%1 owns %2 now and %3 afterwards")
                .arg(node.name, shareText(node.before.primarySlots), shareText(node.after.primarySlots)));
    }
    setAccessibleName(words.join(QStringLiteral(". ")));
    setMinimumHeight(sizeHint().height());
    updateGeometry();
    update();
}

QSize LoadBars::sizeHint() const
{
    return {420, static_cast<int>(m_nodes.size()) * loadRowHeight};
}

void LoadBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (qsizetype row = 0; row < m_nodes.size(); ++row)
        paintRow(painter, m_nodes.at(row), double(row) * loadRowHeight);
}

void LoadBars::paintRow(QPainter& painter, const ClientPlan::Node& node, double top) const
{
    const Palette& palette = m_theme.palette();
    const QColor hue = palette.node(m_hues.hueOf(node.name));
    const double middle = top + loadRowHeight / 2.0;
    drawNodeSign(painter, QRectF(0, middle - loadSignSize / 2, loadSignSize, loadSignSize), palette,
                 m_hues.hueOf(node.name), NodeSign::Solid, palette.background);
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(palette.text);
    painter.drawText(QRectF(loadSignSize + 6, top, nameWidth - loadSignSize - 6, loadRowHeight),
                     Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(node.name, Qt::ElideRight, int(nameWidth) - 20));
    const double room = width() - nameWidth - loadWordsWidth;
    const auto bar = [&](int slots, double y) { return QRectF(nameWidth, y, room * slots / m_most, 7); };
    painter.setPen(QPen(hue, 1));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(bar(node.before.primarySlots, middle - 9));
    painter.setPen(Qt::NoPen);
    painter.setBrush(hue);
    painter.drawRect(bar(node.after.primarySlots, middle + 1));
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    painter.drawText(
        QRectF(width() - loadWordsWidth + 8, top, loadWordsWidth - 8, loadRowHeight), Qt::AlignVCenter,
        tr("%1 → %2").arg(shareText(node.before.primarySlots), shareText(node.after.primarySlots)));
}

} // namespace ringmaster
