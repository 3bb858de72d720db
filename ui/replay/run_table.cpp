// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/run_table.h"

#include "ui/replay/replay_words.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ringmaster {

namespace {

constexpr int stepRowHeight = 24;
constexpr int stepTimeWidth = 92;
constexpr int stepWhoWidth = 100;
constexpr double stepSignSize = 10;

class StepModel : public QAbstractListModel {
public:
    StepModel(const Playback& playback, QObject* parent)
        : QAbstractListModel(parent)
        , m_playback(playback)
    {
        connect(&playback, &Playback::filterAboutToChange, this, [this] { beginResetModel(); });
        connect(&playback, &Playback::filterChanged, this, [this] { endResetModel(); });
    }

    int rowCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : m_playback.stepCount();
    }

    QVariant data(const QModelIndex& index, int role) const override
    {
        const bool isText =
            role == Qt::DisplayRole || role == Qt::AccessibleTextRole || role == Qt::ToolTipRole;
        if (!index.isValid() || !isText)
            return {};
        const QString sentence = ReplayWords::sentence(m_playback.eventAt(index.row()));
        return role == Qt::ToolTipRole ? plainToolTip(sentence) : sentence;
    }

private:
    const Playback& m_playback;
};

class StepDelegate : public QStyledItemDelegate {
public:
    StepDelegate(const Playback& playback, const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_playback(playback)
        , m_theme(theme)
    {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const recording::Event& event = m_playback.eventAt(index.row());
        const Palette& palette = m_theme.palette();
        const Health health = healthOf(event);
        const bool isQuiet = event.isBackground || index.row() > m_playback.step();
        const bool isOfClient = requestOf(event).has_value();
        QRect box = option.rect.adjusted(4, 0, -8, 0);
        const auto take = [&box](int width) {
            box.adjust(width, 0, 0, 0);
            return QRect(box.left() - width, box.top(), width - 8, box.height());
        };
        painter->save();
        paintRowGround(*painter, option, palette);
        painter->setFont(m_theme.font(FontRole::Secondary));
        painter->setPen(palette.secondary);
        paintCut(*painter, take(stepTimeWidth), Qt::AlignRight, ReplayWords::time(event.at));
        QRectF sign(0, 0, stepSignSize, stepSignSize);
        sign.moveCenter(QRectF(take(24)).center());
        if (health != Health::Unknown)
            drawHealth(*painter, sign, health, palette);
        painter->setPen(health == Health::Bad ? palette.badText : isQuiet ? palette.secondary : palette.text);
        paintCut(*painter, take(stepWhoWidth), Qt::AlignLeft, ReplayWords::who(event));
        painter->setFont(m_theme.font(isOfClient ? FontRole::Strong : FontRole::Body));
        paintCut(*painter, box, Qt::AlignLeft, ReplayWords::what(event));
        paintRowFocus(*painter, option, palette);
        painter->restore();
    }

private:
    const Playback& m_playback;
    const Theme& m_theme;
};

} // namespace

RunTable::RunTable(Playback& playback, const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_playback(playback)
{
    setObjectName(QStringLiteral("replaySteps"));
    setAccessibleName(tr("Events of the run"));
    setModel(new StepModel(playback, this));
    setItemDelegate(new StepDelegate(playback, theme, this));
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setMinimumHeight(3 * stepRowHeight);
    horizontalHeader()->hide();
    horizontalHeader()->setStretchLastSection(true);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(stepRowHeight);
    verticalHeader()->setDefaultSectionSize(stepRowHeight);
    connect(&playback, &Playback::moved, this, &RunTable::follow);
    follow();
}

void RunTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (current.isValid() && current.row() != m_playback.step())
        m_playback.goToStep(current.row());
}

void RunTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    scrollTo(currentIndex());
}

// A row that was clicked stays where it is. After a jump the current row is the last, below its causes.
void RunTable::follow()
{
    const QModelIndex wanted = model()->index(m_playback.step(), 0);
    if (wanted != currentIndex()) {
        executeDelayedItemsLayout(); // after a change of the filter
        const bool isInView = viewport()->rect().contains(visualRect(wanted).center());
        const bool isStepBack = wanted.row() == currentIndex().row() - 1;
        setCurrentIndex(wanted);
        scrollTo(wanted, isInView || isStepBack ? EnsureVisible : PositionAtBottom);
    }
    viewport()->update();
}

} // namespace ringmaster
