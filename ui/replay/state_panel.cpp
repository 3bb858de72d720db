// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/state_panel.h"

#include "ui/replay/replay_picture.h"
#include "ui/replay/state_rows.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"

#include <QListView>
#include <QPainter>
#include <QStandardItemModel>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int statePanelWidth = 420;
constexpr int stateMargin = 16;
constexpr int stateIndent = 20;
constexpr int stateTextWidth = statePanelWidth - 2 * stateMargin - stateIndent;
constexpr int stateLineHeight = 22;
constexpr int sectionGap = 10;
constexpr int mostDetailLines = 3;
constexpr int StateRowRole = Qt::UserRole;

class StateDelegate : public QStyledItemDelegate {
public:
    StateDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override
    {
        const auto row = index.data(StateRowRole).value<StateRow>();
        const int title = row.title.isEmpty() ? 0 : stateLineHeight;
        return {stateTextWidth,
                title + detailHeight(row) + (row.kind == StateRow::Kind::Section ? sectionGap : 0)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto row = index.data(StateRowRole).value<StateRow>();
        const Palette& palette = m_theme.palette();
        const bool isSection = row.kind == StateRow::Kind::Section;
        QRect box = option.rect.adjusted(stateMargin, isSection ? sectionGap : 0, 0, 0);
        const int signTop = box.top() + (row.title.isEmpty() ? 2 : 5);
        painter->save();
        if (row.kind == StateRow::Kind::Node)
            drawNodeSign(*painter, QRectF(box.left(), signTop, 12, 12), palette, row.hue, row.sign,
                         palette.panel);
        else if (row.kind == StateRow::Kind::Fault)
            drawHealth(*painter, QRectF(box.left() + 1, signTop, 10, 10), Health::Warning, palette);
        box.adjust(isSection ? 0 : stateIndent, 0, 0, 0);
        box.setRight(statePanelWidth - stateMargin - 1);
        if (!row.title.isEmpty()) {
            paintTitle(*painter, QRect(box.topLeft(), QSize(box.width(), stateLineHeight)), row);
            box.adjust(0, stateLineHeight - 2, 0, 0);
        }
        painter->setFont(m_theme.font(FontRole::Secondary));
        painter->setPen(palette.text);
        painter->drawText(box.adjusted(0, 0, 0, -4), Qt::TextWordWrap, row.detail);
        paintRowFocus(*painter, option, palette);
        painter->restore();
    }

private:
    void paintTitle(QPainter& painter, const QRect& box, const StateRow& row) const
    {
        const bool isSection = row.kind == StateRow::Kind::Section;
        painter.setFont(m_theme.font(isSection ? FontRole::Section : FontRole::Strong));
        painter.setPen(isSection ? m_theme.palette().secondary : m_theme.palette().text);
        paintCut(painter, box, Qt::AlignLeft, row.title);
        const int taken = painter.fontMetrics().horizontalAdvance(row.title) + 8;
        painter.setFont(m_theme.font(FontRole::Secondary));
        painter.setPen(m_theme.palette().secondary);
        paintCut(painter, box.adjusted(taken, 0, 0, 0), Qt::AlignLeft, row.aside);
    }

    int detailHeight(const StateRow& row) const
    {
        if (row.detail.isEmpty())
            return 0;
        const QFontMetrics metrics(m_theme.font(FontRole::Secondary));
        const QRect wrapped =
            metrics.boundingRect(QRect(0, 0, stateTextWidth, 0), Qt::TextWordWrap, row.detail);
        return std::min(wrapped.height(), mostDetailLines * metrics.lineSpacing()) + 4;
    }

    const Theme& m_theme;
};

} // namespace

StatePanel::StatePanel(const Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_ring(new ReplayPicture(playback, theme, this))
    , m_rows(new QStandardItemModel(this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedWidth(statePanelWidth);
    auto* list = new QListView(this);
    list->setObjectName(QStringLiteral("replayState"));
    list->setAccessibleName(tr("Nodes, faults and running requests"));
    list->setModel(m_rows);
    list->setItemDelegate(new StateDelegate(theme, list));
    list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_ring, 3);
    layout->addWidget(list, 2);
    connect(&playback, &Playback::moved, this,
            &StatePanel::follow); // after the ring, which has the primaries
    connect(&playback, &Playback::moved, list, &QListView::doItemsLayout);
    follow();
}

// The items stay, so that the list keeps its place.
void StatePanel::follow()
{
    const QList<StateRow> rows = stateRows(m_playback, m_ring->primaries());
    m_rows->setColumnCount(1);
    m_rows->setRowCount(static_cast<int>(rows.size()));
    for (int i = 0; i < rows.size(); ++i) {
        const StateRow& row = rows.at(i);
        const QString words = QStringList{row.title, row.aside, row.detail}.join(QLatin1Char(' ')).trimmed();
        m_rows->setItemData(m_rows->index(i, 0), {{StateRowRole, QVariant::fromValue(row)},
                                                  {Qt::DisplayRole, words},
                                                  {Qt::ToolTipRole, plainToolTip(words)}});
    }
}

} // namespace ringmaster
