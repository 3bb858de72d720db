// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/tree_canvas.h"

#include "ui/pages/replicas/replica_words.h"
#include "ui/session/words.h"
#include "ui/theme/accessibility.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace ringmaster {

namespace {

constexpr int leastTreeHeight = 170;
constexpr int mostTreeHeight = 300;
constexpr double heightForTwoLines = 30;
constexpr double markSize = 10;

int indexOnPath(const TreePair& trees, int level)
{
    return level == 0 ? 0 : childOnPath(trees.slot, level);
}

const ClientTreePath::Branch& branchAt(const TreePair& trees, size_t side, TreeGeometry::Cell cell)
{
    return cell.level == 0 ? trees.onPath(side, 0) : trees.child(side, cell.level, cell.index);
}

} // namespace

TreeCanvas::TreeCanvas(const PageContext& context, TreeWatch& watch, QWidget* parent)
    : QWidget(parent)
    , m_theme(context.theme)
    , m_session(context.session)
    , m_watch(watch)
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("The two hash trees"));
    setMinimumHeight(leastTreeHeight);
    setMaximumHeight(mostTreeHeight);
    connect(&watch, &TreeWatch::changed, this, [this] {
        const std::optional<TreePair>& trees = m_watch.trees();
        const int level = m_watch.cursorLevel();
        setDescription(this, trees ? wordsFor({level, indexOnPath(*trees, level)}) : QString());
        update();
    });
}

TreePlace TreeCanvas::placeOf(TreeGeometry::Cell cell) const
{
    return {cell.level == 0 ? Slot{0} : throughChild(m_watch.trees()->slot, cell.level, cell.index),
            cell.level};
}

QString TreeCanvas::wordsFor(TreeGeometry::Cell cell) const
{
    QStringList lines{slotRangeWords(slotsBelow(placeOf(cell).slot, cell.level))};
    for (size_t side = 0; side < 2; ++side) {
        const ClientTreePath::Branch& branch = branchAt(*m_watch.trees(), side, cell);
        lines.append(tr("%1: %2, hash %3")
                         .arg(m_watch.nodes()[side], counted(branch.objects, tr("key"), tr("keys")),
                              visibleText(branch.hash)));
    }
    return lines.join(QLatin1Char('\n'));
}

bool TreeCanvas::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto cell = m_watch.trees() ? TreeGeometry(size()).cellAt(help->pos()) : std::nullopt;
    QToolTip::showText(help->globalPos(), cell ? plainToolTip(wordsFor(*cell)) : QString(), this);
    return true;
}

void TreeCanvas::mousePressEvent(QMouseEvent* event)
{
    if (const auto cell = TreeGeometry(size()).cellAt(event->position()); cell && m_watch.trees())
        m_watch.moveTo(placeOf(*cell));
}

void TreeCanvas::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return m_watch.moveSideways(-1);
    case Qt::Key_Right:
        return m_watch.moveSideways(1);
    case Qt::Key_Up:
        return m_watch.moveDown(-1);
    case Qt::Key_Down:
        return m_watch.moveDown(1);
    case Qt::Key_Home:
        return m_watch.moveTo({});
    default:
        QWidget::keyPressEvent(event);
    }
}

void TreeCanvas::paintEvent(QPaintEvent*)
{
    if (!m_watch.trees())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const TreeGeometry geometry(size());
    for (int level = 0; level <= HashTree::leafLevel; ++level) {
        painter.setFont(m_theme.font(FontRole::Secondary));
        painter.setPen(m_theme.palette().secondary);
        paintCut(painter, geometry.caption(level).toRect(), Qt::AlignHCenter,
                 level == 0 ? tr("root") : counted(slotsBelow({}, level).slots(), tr("slot"), tr("slots")));
    }
    for (size_t side = 0; side < 2; ++side) {
        paintName(painter, geometry.name(side), side);
        for (int level = 0; level < HashTree::leafLevel; ++level)
            paintFan(painter, geometry.cell(side, {level, indexOnPath(*m_watch.trees(), level)}),
                     geometry.row(side, level + 1));
        for (int level = 0; level <= HashTree::leafLevel; ++level) {
            for (int index = 0; index < (level == 0 ? 1 : HashTree::fanOut); ++index)
                paintCell(painter, geometry.cell(side, {level, index}), side, {level, index});
        }
    }
}

void TreeCanvas::paintName(QPainter& painter, const QRectF& box, size_t side) const
{
    const QString& node = m_watch.nodes()[side];
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Strong));
    const double width = std::min<double>(box.width(), painter.fontMetrics().horizontalAdvance(node) + 20);
    const QRectF sign(box.center().x() - width / 2, box.center().y() - 6, 12, 12);
    drawNodeSign(painter, sign, palette, m_session.facts().hues.hueOf(node), NodeSign::Solid,
                 palette.background);
    painter.setPen(palette.text);
    paintCut(painter, QRectF(sign.right() + 6, box.top(), width - 16, box.height()).toRect(), Qt::AlignLeft,
             node);
}

void TreeCanvas::paintFan(QPainter& painter, const QRectF& parent, const QRectF& children) const
{
    const Palette& palette = m_theme.palette();
    painter.setPen(Qt::NoPen);
    painter.setBrush(mixed(palette.faint, palette.background, 0.2));
    painter.drawPolygon(
        QPolygonF({parent.bottomLeft(), parent.bottomRight(), children.topRight(), children.topLeft()}));
}

void TreeCanvas::paintCell(QPainter& painter, const QRectF& box, size_t side, TreeGeometry::Cell cell) const
{
    const TreePair& trees = *m_watch.trees();
    const Palette& palette = m_theme.palette();
    const ClientTreePath::Branch& branch = branchAt(trees, side, cell);
    const bool differs = branch != branchAt(trees, 1 - side, cell);
    const bool isOnPath = cell.index == indexOnPath(trees, cell.level);
    const bool isCursor = isOnPath && cell.level == m_watch.cursorLevel();
    painter.setPen(isCursor   ? QPen(hasFocus() ? palette.accent : palette.text, 2)
                   : isOnPath ? QPen(palette.secondary, 1)
                              : QPen(differs ? palette.warning : palette.hairline, 1));
    painter.setBrush(differs              ? mixed(palette.warning, palette.panel, 0.16)
                     : branch.objects > 0 ? palette.panel
                                          : palette.background);
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    if (branch.objects > 0 || differs)
        paintBranch(painter, box, branch, differs);
}

// The beginning of the hash; below it the mark of a difference or the number of keys. In a low cell the mark
// replaces the hash.
void TreeCanvas::paintBranch(QPainter& painter, const QRectF& box, const ClientTreePath::Branch& branch,
                             bool differs) const
{
    const Palette& palette = m_theme.palette();
    const bool hasTwoLines = box.height() >= heightForTwoLines;
    const QRectF upper = hasTwoLines ? box.adjusted(0, 2, 0, -box.height() / 2 + 1) : box;
    const QRectF lower = hasTwoLines ? box.adjusted(0, box.height() / 2 - 1, 0, -2) : box;
    QFont font = m_theme.font(FontRole::Mono);
    font.setPixelSize(11);
    painter.setFont(font);
    const int digits =
        static_cast<int>(box.width() - 2) / painter.fontMetrics().horizontalAdvance(QLatin1Char('0'));
    painter.setPen(palette.text);
    if (hasTwoLines || !differs)
        painter.drawText(upper, Qt::AlignCenter,
                         branch.objects > 0 ? branch.hash.left(digits) : QStringLiteral("–"));
    const QString keys = QString::number(branch.objects);
    painter.setPen(palette.secondary);
    if (differs)
        drawHealth(painter,
                   QRectF(lower.center() - QPointF(markSize, markSize) / 2, QSizeF(markSize, markSize)),
                   Health::Warning, palette);
    else if (hasTwoLines && keys.size() <= digits)
        painter.drawText(lower, Qt::AlignCenter, keys);
}

} // namespace ringmaster
