// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/prefix_tree.h"

#include "ui/pages/keys/key_catalog.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr int prefixRole = Qt::UserRole; // invalid in the item that stands for further branches
constexpr int countRole = Qt::UserRole + 1;
constexpr int branchHeight = 28;
constexpr int branchIndent = 16;
constexpr int branchMargin = 8;

QByteArray prefixOfItem(const QTreeWidgetItem& item)
{
    return item.data(0, prefixRole).toByteArray();
}

QTreeWidgetItem* newBranch(const QString& name)
{
    auto* item = new QTreeWidgetItem({name});
    item->setSizeHint(0, {0, branchHeight});
    return item;
}

void drawBranchArrow(QPainter& painter, QPointF centre, bool isOpen, const QColor& colour)
{
    const QPolygonF arrow(isOpen ? QList<QPointF>{{-4, -2}, {4, -2}, {0, 3}}
                                 : QList<QPointF>{{-2, -4}, {3, 0}, {-2, 4}});
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(arrow.translated(centre));
}

} // namespace

PrefixTree::PrefixTree(KeyCatalog& catalog, const Theme& theme, QWidget* parent)
    : QTreeWidget(parent)
    , m_catalog(catalog)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("prefixTree"));
    setAccessibleName(tr("Prefixes"));
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setIndentation(branchIndent);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QTreeWidgetItem* root = newBranch(tr("All keys"));
    root->setData(0, prefixRole, QByteArray());
    addTopLevelItem(root);
    follow();
    connect(this, &QTreeWidget::itemExpanded, this, &PrefixTree::follow);
    connect(this, &QTreeWidget::itemCollapsed, this, [this](const QTreeWidgetItem* item) {
        m_opensPath = false;
        if (item->parent() == nullptr)
            follow();
    });
    connect(this, &QTreeWidget::itemSelectionChanged, this, [this] {
        if (const std::optional<QByteArray> prefix = selectedPrefix())
            Q_EMIT prefixChosen(*prefix);
    });
}

std::optional<QByteArray> PrefixTree::selectedPrefix() const
{
    const QList<QTreeWidgetItem*> items = selectedItems();
    return items.isEmpty() ? std::nullopt : std::optional(prefixOfItem(*items.first()));
}

void PrefixTree::setStrict(const StrictPrefixes& strict)
{
    if (std::exchange(m_strict, strict) != strict)
        follow();
}

void PrefixTree::followQuery()
{
    m_opensPath = true;
    follow();
}

void PrefixTree::follow()
{
    const QSignalBlocker byProgram(this);
    setAutoScroll(m_opensPath);
    fill(*topLevelItem(0), m_catalog.all().keys().size());
    const KeyQuery& query = m_catalog.shown().query();
    if (selectedPrefix() != query.prefix || !query.pattern.isEmpty() || query.range != KeyInterval())
        clearSelection();
    setAutoScroll(true);
}

void PrefixTree::fill(QTreeWidgetItem& item, int keys)
{
    const QByteArray prefix = prefixOfItem(item);
    const bool isExact = m_catalog.hasAllWith(prefix);
    const bool isStrict = m_strict.covers(prefix);
    const QString count =
        (isStrict ? tr("strict · ") : QString()) + (isExact ? grouped(keys) : grouped(keys) + u'+');
    if (item.data(0, countRole) != count) {
        const QString name = prefix.isEmpty() ? item.text(0) : visibleBytes(prefix);
        const QString words = isStrict ? counted(keys, tr("strict key"), tr("strict keys"))
                                       : counted(keys, tr("key"), tr("keys"));
        const QString whole = (isExact ? tr("%1 · %2") : tr("%1 · at least %2")).arg(name, words);
        item.setData(0, countRole, count);
        item.setData(0, Qt::AccessibleTextRole, whole);
        item.setToolTip(0, plainToolTip(whole));
    }
    const QByteArray& wanted = m_catalog.shown().query().prefix;
    if (prefix == wanted) {
        if (!item.isSelected())
            setCurrentItem(&item, 0, QItemSelectionModel::ClearAndSelect);
        m_opensPath = false;
    }
    const bool hasBranches = !m_catalog.all().keys().groupsBelow(prefix, 1).isEmpty();
    item.setChildIndicatorPolicy(hasBranches ? QTreeWidgetItem::ShowIndicator
                                             : QTreeWidgetItem::DontShowIndicatorWhenChildless);
    if (hasBranches && (prefix.isEmpty() || (m_opensPath && wanted.startsWith(prefix))))
        item.setExpanded(true);
    if (item.isExpanded())
        m_catalog.findGroups(prefix);
    if (item.isExpanded() || !hasBranches)
        fillBranches(item);
}

// Items that remain are kept, because they know whether they are open.
void PrefixTree::fillBranches(QTreeWidgetItem& item)
{
    const QByteArray prefix = prefixOfItem(item);
    const QList<SortedKeys::Group> groups = m_catalog.all().keys().groupsBelow(prefix, mostBranches + 1);
    const int shown = std::min(static_cast<int>(groups.size()), mostBranches);
    for (int at = 0; at < shown; ++at) {
        const SortedKeys::Group& group = groups.at(at);
        while (at < item.childCount() && prefixOfItem(*item.child(at)) < group.prefix)
            delete item.child(at);
        if (at == item.childCount() || prefixOfItem(*item.child(at)) != group.prefix) {
            QTreeWidgetItem* branch = newBranch(visibleBytes(group.prefix.mid(prefix.size())));
            branch->setData(0, prefixRole, group.prefix);
            item.insertChild(at, branch);
        }
        fill(*item.child(at), group.keys);
    }
    while (item.childCount() > shown)
        delete item.child(item.childCount() - 1);
    if (groups.size() > shown) {
        QTreeWidgetItem* more = newBranch(tr("and more…"));
        more->setFlags(Qt::NoItemFlags);
        more->setToolTip(0, tr("Type a prefix to see the others."));
        item.addChild(more);
    }
}

void PrefixTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    const Palette& colours = m_theme.palette();
    const QTreeWidgetItem& item = *itemFromIndex(index);
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(hasFocus() && index == currentIndex() ? QPen(colours.accent, 2) : QPen(Qt::NoPen));
    painter->setBrush(item.isSelected() ? QBrush(colours.selection) : QBrush());
    painter->drawRoundedRect(row.adjusted(1, 1, -1, -1), 6, 6);
    const int left = visualRect(index).left();
    if (item.parent() != nullptr && item.childIndicatorPolicy() == QTreeWidgetItem::ShowIndicator)
        drawBranchArrow(*painter, QPointF(left - 6, row.center().y() + 1), item.isExpanded(),
                        colours.secondary);
    QRect box = row.adjusted(std::max(left + 2, branchMargin), 0, -branchMargin, 0);
    const QString count = item.data(0, countRole).toString();
    painter->setFont(m_theme.font(FontRole::Secondary));
    painter->setPen(colours.secondary);
    paintCut(*painter, box, Qt::AlignRight, count);
    box.setRight(box.right() - painter->fontMetrics().horizontalAdvance(count) - branchMargin);
    painter->setFont(m_theme.font(item.isSelected() ? FontRole::Strong : FontRole::Body));
    painter->setPen(item.isDisabled() ? colours.secondary : colours.text);
    paintCut(*painter, box, Qt::AlignLeft, item.text(0));
    painter->restore();
}

} // namespace ringmaster
