// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/loss_chooser.h"

#include "ui/theme/glyphs.h"

#include <QMouseEvent>
#include <QPainter>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

namespace ringmaster {

namespace {

constexpr int nodesHeight = 30;
constexpr int supposedHueRole = Qt::UserRole + 1;
constexpr double supposedSignSize = 12;

QStandardItem* supposedNode(const QString& name, int hue, bool isLost)
{
    auto* item = new QStandardItem(name);
    item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable);
    item->setData(hue, supposedHueRole);
    item->setCheckState(isLost ? Qt::Checked : Qt::Unchecked);
    return item;
}

// A node that is supposed lost has the sign of a node that is down. A click anywhere on the node marks it.
class SupposedNodeDelegate : public QStyledItemDelegate {
public:
    SupposedNodeDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override
    {
        const QFontMetrics metrics(m_theme.font(FontRole::Strong));
        return {metrics.horizontalAdvance(index.data().toString()) + 34, nodesHeight - 4};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Palette& palette = m_theme.palette();
        const bool isLost = index.data(Qt::CheckStateRole).toInt() == Qt::Checked;
        const QColor ground = isLost ? palette.selection : palette.panel;
        const QRectF box = QRectF(option.rect).adjusted(1, 1, -1, -1);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        const bool hasFocus = option.state.testFlag(QStyle::State_HasFocus);
        painter->setPen(QPen(isLost || hasFocus ? palette.accent : palette.hairline, hasFocus ? 2 : 1));
        painter->setBrush(ground);
        painter->drawRoundedRect(box, 5, 5);
        QRectF sign(box.left() + 8, 0, supposedSignSize, supposedSignSize);
        sign.moveTop(box.center().y() - supposedSignSize / 2);
        drawNodeSign(*painter, sign, palette, index.data(supposedHueRole).toInt(),
                     isLost ? NodeSign::Crossed : NodeSign::Solid, ground);
        painter->setFont(m_theme.font(isLost ? FontRole::Strong : FontRole::Body));
        painter->setPen(palette.text);
        painter->drawText(box.adjusted(25, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
                          index.data().toString());
        painter->restore();
    }

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override
    {
        if (event->type() != QEvent::MouseButtonRelease ||
            static_cast<QMouseEvent*>(event)->button() != Qt::LeftButton)
            return QStyledItemDelegate::editorEvent(event, model, option, index);
        const bool isLost = index.data(Qt::CheckStateRole).toInt() == Qt::Checked;
        return model->setData(index, isLost ? Qt::Unchecked : Qt::Checked, Qt::CheckStateRole);
    }

private:
    const Theme& m_theme;
};

} // namespace

LossChooser::LossChooser(const Theme& theme, QWidget* parent)
    : QListView(parent)
    , m_nodes(new QStandardItemModel(this))
{
    setAccessibleName(tr("Nodes to suppose lost"));
    setModel(m_nodes);
    setItemDelegate(new SupposedNodeDelegate(theme, this));
    setFlow(QListView::LeftToRight);
    setWrapping(false);
    setSpacing(2);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setFixedHeight(nodesHeight);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the wheel and the arrow keys scroll
    connect(m_nodes, &QStandardItemModel::itemChanged, this, [this] {
        if (!m_isFilling)
            Q_EMIT lostChanged();
    });
}

void LossChooser::setNodes(const ClusterFacts& facts)
{
    QStringList names;
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (member.tokens > 0 && !hasLeftRing(member))
            names.append(member.name);
    }
    QStringList shown;
    for (int row = 0; row < m_nodes->rowCount(); ++row)
        shown.append(m_nodes->item(row)->text());
    if (shown == names)
        return;
    const QStringList before = lost();
    m_nodes->clear();
    for (const QString& name : names)
        m_nodes->appendRow(supposedNode(name, facts.hues.hueOf(name), before.contains(name)));
}

void LossChooser::suppose(const QStringList& lost)
{
    m_isFilling = true;
    for (int row = 0; row < m_nodes->rowCount(); ++row) {
        QStandardItem* item = m_nodes->item(row);
        item->setCheckState(lost.contains(item->text()) ? Qt::Checked : Qt::Unchecked);
        if (item->checkState() == Qt::Checked)
            setCurrentIndex(item->index());
    }
    m_isFilling = false;
    Q_EMIT lostChanged();
}

QStringList LossChooser::lost() const
{
    QStringList names;
    for (int row = 0; row < m_nodes->rowCount(); ++row) {
        if (m_nodes->item(row)->checkState() == Qt::Checked)
            names.append(m_nodes->item(row)->text());
    }
    return names;
}

} // namespace ringmaster
