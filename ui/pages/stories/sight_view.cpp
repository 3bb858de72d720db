// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/sight_view.h"

#include "ui/pages/stories/sight_geometry.h"
#include "ui/session/words.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QDateTime>
#include <QPainter>

namespace ringmaster {

using scenario::NodeDamage;
using scenario::NodeSight;

namespace {

constexpr int versionHeight = 24;
constexpr int noteHeight = 16;

} // namespace

SightView::SightView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(tr("What the nodes hold"));
    setMinimumHeight(SightGeometry::leastHeight);
    setMaximumHeight(SightGeometry::mostHeight);
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void SightView::setSight(const scenario::Sight& sight, const NodeHues& hues)
{
    if (sight == m_sight)
        return;
    m_sight = sight;
    m_hues = hues;
    QStringList lines;
    for (const NodeSight& node : sight.nodes) {
        m_hues.assignHues({node.name});
        QStringList parts;
        for (const scenario::VersionSight& version : node.versions)
            parts.append(valueWords(version));
        if (parts.isEmpty())
            parts.append(emptyWords(node));
        lines.append(tr("%1: %2.").arg(node.name, (parts + notesOn(node)).join(QStringLiteral(", "))));
    }
    setAccessibleDescription(lines.join(QLatin1Char(' ')));
    update();
}

QStringList SightView::notesOn(const NodeSight& node)
{
    QStringList notes;
    for (auto hints = node.hints.begin(); hints != node.hints.end(); ++hints)
        notes.append(tr("%1 for %2").arg(counted(*hints, tr("hint"), tr("hints")), hints.key()));
    if (const qint64 ms = node.damage.clockMs.value_or(0); ms != 0)
        notes.append((ms > 0 ? tr("clock +%1") : tr("clock −%1"))
                         .arg(qAbs(ms) < 1000 ? latencyWords(double(qAbs(ms))) : durationWords(qAbs(ms))));
    if (node.damage.isDiskFull.value_or(false))
        notes.append(tr("disk is full"));
    if (node.damage.diskSlowMs.value_or(0) > 0)
        notes.append(tr("disk is slow"));
    return notes;
}

QString SightView::valueWords(const scenario::VersionSight& version) const
{
    return version.isTombstone ? tr("tombstone") : visibleBytes(version.value);
}

// What a card says in place of versions.
QString SightView::emptyWords(const NodeSight& node) const
{
    if (node.damage.process != NodeDamage::Process::Running)
        return node.damage.process == NodeDamage::Process::Killed ? tr("killed") : tr("paused");
    if (!node.hasAnswered)
        return tr("no answer");
    return m_sight.showsKey ? tr("no copy") : counted(node.keys, tr("key"), tr("keys"));
}

void SightView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int nodes = int(m_sight.nodes.size());
    if (nodes == 0) {
        painter.setPen(QPen(m_theme.palette().faint, 1, Qt::DashLine));
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 8.5, -0.5, -8.5), 6, 6);
        painter.setPen(m_theme.palette().secondary);
        painter.setFont(m_theme.font(FontRole::Body));
        painter.drawText(
            rect().adjusted(24, 0, -24, 0), Qt::AlignCenter | Qt::TextWordWrap,
            tr("While the story runs, you see here what each node holds, and which links are cut."));
        return;
    }
    const SightGeometry places(size(), nodes);
    for (int right = 1; right < nodes; ++right) {
        for (int left = 0; left < right; ++left)
            paintLink(painter, places, left, right);
    }
    for (int node = 0; node < nodes; ++node)
        paintCard(painter, places.card(node), m_sight.nodes.at(node));
    paintCaption(painter, places);
}

void SightView::paintLink(QPainter& painter, const SightGeometry& places, int left, int right) const
{
    const Palette& palette = m_theme.palette();
    const NodeSight& a = m_sight.nodes.at(left);
    const NodeSight& b = m_sight.nodes.at(right);
    if (a.damage.process == NodeDamage::Process::Killed || b.damage.process == NodeDamage::Process::Killed)
        return;
    const scenario::LinkDamage there = a.damage.links.value(b.name);
    const scenario::LinkDamage back = b.damage.links.value(a.name);
    const bool isCut = there.isCut || back.isCut;
    const bool isWhole = there == scenario::LinkDamage() && back == scenario::LinkDamage();
    const QPainterPath arc = places.arc(left, right);
    painter.strokePath(arc, isWhole ? QPen(palette.faint, 1.2)
                                    : QPen(isCut ? palette.bad : palette.warning, 1.2, Qt::DashLine));
    if (!isWhole)
        drawHealth(painter, QRectF(arc.pointAtPercent(0.5) - QPointF(6, 6), QSizeF(12, 12)),
                   isCut ? Health::Bad : Health::Warning, palette);
}

void SightView::paintCard(QPainter& painter, const QRectF& card, const NodeSight& node) const
{
    const Palette& palette = m_theme.palette();
    const bool isFallback = m_sight.showsKey && !node.isReplica;
    painter.setPen(isFallback ? QPen(palette.faint, 1, Qt::DashLine) : QPen(palette.hairline, 1));
    painter.setBrush(node.hasAnswered ? palette.panel : palette.background);
    painter.drawRoundedRect(QRectF(card.toRect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    QRect line = card.toRect().adjusted(8, 6, -8, 0);
    line.setHeight(20);
    drawNodeSign(painter, QRectF(line.left(), line.top() + 4, 12, 12), palette, m_hues.hueOf(node.name),
                 node.hasAnswered ? NodeSign::Solid : NodeSign::Crossed, palette.panel);
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(palette.text);
    paintCut(painter, line.adjusted(18, 0, 0, 0), Qt::AlignLeft, node.name);
    const int nameEnd = 24 + painter.fontMetrics().horizontalAdvance(node.name);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    if (m_sight.showsKey)
        paintCut(painter, line.adjusted(nameEnd, 0, 0, 0), Qt::AlignRight,
                 isFallback ? tr("fallback") : tr("replica"));

    const QStringList notes = notesOn(node).mid(0, 2);
    const int notesTop = int(card.bottom()) - 6 - noteHeight * int(notes.size());
    QRect box(line.left(), line.bottom() + 5, line.width(), versionHeight);
    if (node.versions.isEmpty())
        paintCut(painter, box, Qt::AlignLeft, emptyWords(node));
    const qsizetype fitting = std::max(1, (notesTop - box.top() + 4) / (versionHeight + 4));
    for (qsizetype i = 0; i < std::min(fitting, node.versions.size()); ++i) {
        const qsizetype left = node.versions.size() - i;
        if (i == fitting - 1 && left > 1)
            paintCut(painter, box, Qt::AlignLeft, (i == 0 ? tr("%1 siblings") : tr("%1 more")).arg(left));
        else
            paintVersion(painter, box, node.versions.at(i));
        box.translate(0, versionHeight + 4);
    }
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.warningText);
    for (int i = 0; i < notes.size(); ++i)
        paintCut(painter, {line.left(), notesTop + i * noteHeight, line.width(), noteHeight}, Qt::AlignLeft,
                 notes.at(i));
}

// The version of the latest write has a strong frame, so that one can watch it spread.
void SightView::paintVersion(QPainter& painter, const QRect& box, const scenario::VersionSight& version) const
{
    const Palette& palette = m_theme.palette();
    painter.setPen(QPen(version.isLatest ? palette.accent : palette.hairline, 1));
    painter.setBrush(version.isLatest ? palette.selection : palette.background);
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    const QRect inside = box.adjusted(6, 0, -5, 0);
    const QString value = valueWords(version);
    QFont font = m_theme.font(version.isTombstone ? FontRole::Body : FontRole::Mono);
    font.setItalic(version.isTombstone);
    painter.setFont(font);
    painter.setPen(palette.text);
    paintCut(painter, inside, Qt::AlignLeft, value);
    const int room = inside.width() - painter.fontMetrics().horizontalAdvance(value) - 4;
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    for (const QString& format : {QStringLiteral("HH:mm:ss"), QStringLiteral("HH:mm")}) {
        const QString time = QDateTime::fromMSecsSinceEpoch(version.writtenMs).toString(format);
        if (painter.fontMetrics().horizontalAdvance(time) <= room)
            return paintCut(painter, inside, Qt::AlignRight, time);
    }
}

void SightView::paintCaption(QPainter& painter, const SightGeometry& places) const
{
    int via = int(m_sight.nodes.size()) - 1;
    while (via >= 0 && m_sight.nodes.at(via).name != m_sight.via)
        --via;
    if (via >= 0) {
        const QPointF tip(places.card(via).center().x(), places.card(via).bottom() + 2);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.palette().accent);
        painter.drawPolygon(QPolygonF({tip, tip + QPointF(6, 7), tip + QPointF(-6, 7)}));
    }
    const QString text = visibleText(m_sight.caption);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(m_theme.palette().text);
    paintCut(painter, places.caption(via, painter.fontMetrics().horizontalAdvance(text) + 4).toRect(),
             Qt::AlignHCenter, text);
}

} // namespace ringmaster
