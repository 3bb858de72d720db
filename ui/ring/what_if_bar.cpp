// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/ring/what_if_bar.h"

#include "ui/theme/focus.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QListView>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QStandardItemModel>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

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

WhatIfBar::WhatIfBar(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_nodes(new QStandardItemModel(this))
    , m_view(new QListView(this))
    , m_details(makeLabel({}, QStringLiteral("secondary"), this))
{
    m_view->setObjectName(QStringLiteral("supposedLost"));
    m_view->setAccessibleName(tr("Nodes to suppose lost"));
    m_view->setModel(m_nodes);
    m_view->setItemDelegate(new SupposedNodeDelegate(theme, m_view));
    m_view->setFlow(QListView::LeftToRight);
    m_view->setWrapping(false);
    m_view->setSpacing(2);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setFixedHeight(nodesHeight);
    m_view->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the wheel and the arrow keys scroll
    m_details->setObjectName(QStringLiteral("lossDetails"));
    m_details->setWordWrap(true);
    auto* close = new QPushButton(tr("Back to now"), this);
    close->setObjectName(QStringLiteral("endWhatIf"));
    close->setProperty("kind", QStringLiteral("small"));
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(makeLabel(tr("Without"), QStringLiteral("strong"), this));
    first->addWidget(m_view, 1);
    first->addWidget(close);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addLayout(first);
    layout->addWidget(m_details);
    forwardFocus(this, m_view);
    connect(close, &QPushButton::clicked, this, &WhatIfBar::closeAsked);
    connect(m_nodes, &QStandardItemModel::itemChanged, this, [this] {
        if (!m_isFilling)
            Q_EMIT lostChanged();
    });
}

void WhatIfBar::setNodes(const QStringList& names, const NodeHues& hues)
{
    QStringList shown;
    for (int row = 0; row < m_nodes->rowCount(); ++row)
        shown.append(m_nodes->item(row)->text());
    if (shown == names)
        return;
    const QStringList before = lost();
    m_nodes->clear();
    for (const QString& name : names)
        m_nodes->appendRow(supposedNode(name, hues.hueOf(name), before.contains(name)));
}

void WhatIfBar::suppose(const QStringList& lost)
{
    m_isFilling = true;
    for (int row = 0; row < m_nodes->rowCount(); ++row) {
        QStandardItem* item = m_nodes->item(row);
        item->setCheckState(lost.contains(item->text()) ? Qt::Checked : Qt::Unchecked);
        if (item->checkState() == Qt::Checked)
            m_view->setCurrentIndex(item->index());
    }
    m_isFilling = false;
    Q_EMIT lostChanged();
}

QStringList WhatIfBar::lost() const
{
    QStringList names;
    for (int row = 0; row < m_nodes->rowCount(); ++row) {
        if (m_nodes->item(row)->checkState() == Qt::Checked)
            names.append(m_nodes->item(row)->text());
    }
    return names;
}

void WhatIfBar::setDetails(const QStringList& lines)
{
    m_details->setText(lines.join(QLatin1Char('\n')));
}

void WhatIfBar::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        Q_EMIT closeAsked();
    else
        QWidget::keyPressEvent(event);
}

} // namespace ringmaster
