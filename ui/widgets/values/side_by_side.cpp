// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/side_by_side.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QAccessible>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int comparedRowHeight = 20;
constexpr int leastComparedWidth = 300;
constexpr int comparedGutter = 60;
constexpr int takeButtonWidth = 88;

QFont comparedFont(const Theme& theme)
{
    QFont font = theme.font(FontRole::Mono);
    font.setPixelSize(12); // as in the editors
    return font;
}

QRect takeButtonIn(const QRect& cell)
{
    return {cell.right() - takeButtonWidth, cell.top(), takeButtonWidth - 4, cell.height()};
}

} // namespace

class SideBySide::Model : public QAbstractTableModel {
public:
    using QAbstractTableModel::beginResetModel;
    using QAbstractTableModel::endResetModel;
    using QAbstractTableModel::QAbstractTableModel;

    int rowCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : int(rows.size()); }
    int columnCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : int(titles.size());
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        return orientation == Qt::Horizontal && role == Qt::DisplayRole ? titles.value(section) : QVariant();
    }

    QVariant data(const QModelIndex& index, int role) const override
    {
        if (!index.isValid())
            return {};
        const MergePart& part = partAt(index);
        if (role == Qt::ToolTipRole && offerAt(index) != Offer::None && part.before)
            return plainToolTip(
                SideBySide::tr("Before:\n%1")
                    .arg(visibleLines(textFromUtf8(part.before->left(2000).replace("\r\n", "\n")))));
        if (role == Qt::AccessibleTextRole)
            return spokenText(index);
        return role == Qt::DisplayRole ? textAt(index) : QVariant();
    }

    const MergePart& partAt(const QModelIndex& index) const
    {
        return parts.at(rows.at(index.row()).place.first);
    }
    bool differsAt(const QModelIndex& index) const { return partAt(index).state != MergePart::State::Same; }
    Offer offerAt(const QModelIndex& index) const
    {
        return offers && differsAt(index) ? offers(rows.at(index.row()).place.first, index.column())
                                          : Offer::None;
    }

    QString textAt(const QModelIndex& index) const
    {
        const ComparedRow& row = rows.at(index.row());
        if (row.kind == ComparedRow::Kind::FoldedLines)
            return (titles.size() > 1 ? SideBySide::tr("%1 equal lines") : SideBySide::tr("%1 more lines"))
                .arg(grouped(row.foldedLines));
        return row.isFold() ? SideBySide::tr("more of this line, all equal")
                            : comparedText(row.cells.at(index.column()).text);
    }

    QString spokenText(const QModelIndex& index) const
    {
        const ComparedCell cell = rows.at(index.row()).cells.value(index.column());
        QStringList words{titles.at(index.column())};
        if (cell.number > 0)
            words += SideBySide::tr("line %1").arg(cell.number);
        if (const Offer offer = offerAt(index); offer == Offer::Open || offer == Offer::Taken)
            words += offer == Offer::Open ? SideBySide::tr("needs your choice") : SideBySide::tr("taken");
        else if (differsAt(index))
            words += SideBySide::tr("differs");
        return words.join(u", "_s) + u": "_s + textAt(index);
    }

    Offers offers;
    QStringList titles;
    QList<MergePart> parts;
    QList<ComparedRow> rows;
};

class SideBySide::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(SideBySide* view)
        : QStyledItemDelegate(view)
        , m_theme(view->m_theme)
        , m_model(*view->m_model)
    {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Palette& colours = m_theme.palette();
        const ComparedRow& row = m_model.rows.at(index.row());
        const QRect box = option.rect;
        painter->save();
        painter->setClipRect(box);
        if (row.isFold()) {
            painter->fillRect(box, colours.background);
            painter->setFont(m_theme.font(FontRole::Secondary));
            painter->setPen(colours.accentText);
            paintCut(*painter, box.adjusted(comparedGutter, 0, 0, 0), Qt::AlignLeft,
                     u"▸ "_s + m_model.textAt(index));
        } else {
            paintLine(*painter, box, index);
        }
        if (index.column() > 0)
            painter->fillRect(QRect(box.topLeft(), box.bottomLeft()), colours.hairline);
        if (row.beginsPart() && m_model.offerAt(index) != Offer::None)
            paintButton(*painter, takeButtonIn(box), index);
        painter->restore();
        paintRowFocus(*painter, option, colours);
    }

private:
    // Returns an invalid colour for lines that stay plain.
    QColor hueAt(const QModelIndex& index, const ComparedCell& cell) const
    {
        const Palette& colours = m_theme.palette();
        if (!m_model.offers && m_model.differsAt(index) && cell.hasLine)
            return isNewest(index) ? colours.good : colours.bad;
        const Offer offer = m_model.offerAt(index);
        return offer == Offer::Open ? colours.warning : offer == Offer::Taken ? colours.good : QColor();
    }
    bool isNewest(const QModelIndex& index) const { return index.column() == m_model.titles.size() - 1; }

    void paintLine(QPainter& painter, const QRect& box, const QModelIndex& index) const
    {
        const Palette& colours = m_theme.palette();
        const ComparedRow& row = m_model.rows.at(index.row());
        const ComparedCell& cell = row.cells.at(index.column());
        const QRect text = box.adjusted(comparedGutter, 0, 0, 0);
        const QRect gutter(box.left(), box.top(), comparedGutter, box.height());
        const QColor hue = hueAt(index, cell);
        painter.setFont(comparedFont(m_theme));
        const auto left = [&](qsizetype bytes) {
            return text.left() +
                   painter.fontMetrics().horizontalAdvance(comparedText(cell.text.first(bytes)));
        };
        painter.fillRect(box, hue.isValid() ? mixed(hue, colours.panel, 0.14) : colours.panel);
        painter.fillRect(left(cell.markBegin), box.top(), left(cell.markEnd) - left(cell.markBegin),
                         box.height(), mixed(hue.isValid() ? hue : colours.faint, colours.panel, 0.32));
        painter.setPen(colours.secondary);
        if (cell.number > 0)
            painter.drawText(gutter.adjusted(0, 0, -16, 0), Qt::AlignRight | Qt::AlignVCenter,
                             QString::number(cell.number));
        if (!m_model.offers && hue.isValid() && row.kind == ComparedRow::Kind::Line)
            painter.drawText(gutter.adjusted(0, 0, -5, 0), Qt::AlignRight | Qt::AlignVCenter,
                             isNewest(index) ? u"+"_s : u"−"_s);
        painter.setPen(colours.text);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         comparedText(cell.text));
    }

    void paintButton(QPainter& painter, const QRect& box, const QModelIndex& index) const
    {
        const Palette& colours = m_theme.palette();
        const Offer offer = m_model.offerAt(index);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(colours.accent);
        painter.setBrush(colours.panel);
        if (offer == Offer::Open)
            painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        painter.setFont(m_theme.font(FontRole::Secondary));
        painter.setPen(offer == Offer::Taken ? colours.text : colours.accentText);
        paintCut(painter, box, Qt::AlignHCenter,
                 offer == Offer::Taken ? SideBySide::tr("✓ taken")
                                       : SideBySide::tr("Take %1").arg(m_model.titles.at(index.column())));
    }

    const Theme& m_theme;
    const Model& m_model;
};

SideBySide::SideBySide(const Theme& theme, Offers offers, QWidget* parent)
    : QTableView(parent)
    , m_theme(theme)
    , m_model(new Model(this))
{
    m_model->offers = std::move(offers);
    setModel(m_model);
    setItemDelegate(new Delegate(this));
    setSelectionMode(NoSelection);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(comparedRowHeight);
    verticalHeader()->setDefaultSectionSize(comparedRowHeight);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setTextElideMode(Qt::ElideRight);
    horizontalHeader()->setMinimumSectionSize(leastComparedWidth);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
}

void SideBySide::setParts(const QStringList& titles, const QList<MergePart>& parts)
{
    m_model->beginResetModel();
    m_model->titles = titles;
    m_model->parts = parts;
    m_opened.clear();
    m_room = room();
    m_model->rows = comparedRows(parts, m_room, m_opened);
    m_model->endResetModel();
    scrollToTop();
}

// The room does not depend on the scroll bar, because the scroll bar depends on the rows.
RowRoom SideBySide::room() const
{
    const int column =
        std::max(leastComparedWidth, (width() - 12) / std::max(1, int(m_model->titles.size())));
    const double character = QFontMetricsF(comparedFont(m_theme)).horizontalAdvance(u'0');
    return {.characters = int((column - comparedGutter - 4) / character),
            .forButton = m_model->offers ? int(takeButtonWidth / character) + 1 : 0};
}

void SideBySide::layOutRows()
{
    const QModelIndex current = currentIndex();
    const ComparedRow::Place place = m_model->rows.value(current.row()).place;
    const int scrolled = verticalScrollBar()->value();
    m_model->beginResetModel();
    m_model->rows = comparedRows(m_model->parts, m_room, m_opened);
    m_model->endResetModel();
    const QSignalBlocker unmoved(this);
    const auto row = std::ranges::lower_bound(m_model->rows, place, {}, &ComparedRow::place);
    setCurrentIndex(m_model->index(int(row - m_model->rows.begin()), current.column()));
    updateGeometries();
    verticalScrollBar()->setValue(scrolled);
}

void SideBySide::showPart(int part)
{
    const auto row = std::ranges::lower_bound(m_model->rows, std::pair(part, 0), {}, &ComparedRow::place);
    const QModelIndex index =
        m_model->index(int(row - m_model->rows.begin()), std::max(0, currentIndex().column()));
    setCurrentIndex(index);
    updateGeometries();
    verticalScrollBar()->setValue(index.row() - 4); // with its context
}

int SideBySide::currentPart() const
{
    return currentIndex().isValid() ? m_model->rows.at(currentIndex().row()).place.first : -1;
}

void SideBySide::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (current.isValid())
        Q_EMIT movedTo(currentPart(), m_model->rows.at(current.row()).place.second);
}

void SideBySide::activate(const QModelIndex& index)
{
    if (const ComparedRow& row = m_model->rows.at(index.row()); row.isFold()) {
        m_opened.insert(row.place);
        layOutRows();
    } else if (m_model->offerAt(index) != Offer::None) {
        Q_EMIT taken(row.place.first, index.column());
        if (QAccessible::isActive()) // Qt tells screen readers only of a new current cell
            QTableView::currentChanged(index, {});
    }
}

void SideBySide::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (currentIndex().isValid() && (key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter))
        activate(currentIndex());
    else
        QTableView::keyPressEvent(event);
}

void SideBySide::mouseReleaseEvent(QMouseEvent* event)
{
    QTableView::mouseReleaseEvent(event);
    const QModelIndex index = indexAt(event->pos());
    if (!index.isValid() || event->button() != Qt::LeftButton)
        return;
    const ComparedRow& row = m_model->rows.at(index.row());
    if (row.isFold() || (row.beginsPart() && takeButtonIn(visualRect(index)).contains(event->pos())))
        activate(index);
}

void SideBySide::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (const RowRoom now = room(); std::exchange(m_room, now) != now)
        layOutRows();
}

} // namespace ringmaster
