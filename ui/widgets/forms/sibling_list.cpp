// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/sibling_list.h"

#include "nodecore/client/client_ttl.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

SiblingList::SiblingList(QWidget* parent)
    : QWidget(parent)
{
    m_layout = bareColumn(this, 2);
    m_layout->setAlignment(Qt::AlignTop);
}

void SiblingList::setRows(const QList<SiblingRow>& rows)
{
    m_rows = rows;
    build();
}

void SiblingList::build()
{
    while (QLayoutItem* item = m_layout->takeAt(0)) {
        // Delete later, because the click on one of these buttons may have called this function.
        if (item->widget()) {
            item->widget()->hide();
            item->widget()->deleteLater();
        }
        delete item;
    }
    // The link that merges several siblings stands first, where it needs no scrolling.
    if (m_rows.size() > 1)
        addLinks();
    for (const SiblingRow& row : m_rows.mid(0, maxShown))
        addRow(row);
}

QStringList SiblingList::texts() const
{
    QStringList texts;
    for (const SiblingRow& row : m_rows)
        texts.append(row.words + u' ' + row.value);
    return texts;
}

void SiblingList::addRow(const SiblingRow& row)
{
    auto* frame = new QFrame(this);
    frame->setProperty("card", QStringLiteral("true"));
    frame->setObjectName(QStringLiteral("siblingRow"));
    frame->setFixedHeight(28);
    auto* layout = new QHBoxLayout(frame);
    layout->setContentsMargins(10, 0, 6, 0);
    layout->setSpacing(0);
    addWords(frame, row);
    layout->addSpacing(8);
    if (!row.clock.isEmpty()) {
        // Concurrent writes through one node have counters in a row, so the later clock covers the earlier
        // one.
        const auto replaced = std::ranges::count_if(
            m_rows, [&row](const SiblingRow& each) { return covers(row.clock, each.clock); });
        QPushButton* use =
            makeLink(replaced > 1 ? tr("use this clock (replaces %1)").arg(replaced) : tr("use this clock"),
                     frame, "useClock");
        use->setCursor(Qt::PointingHandCursor);
        use->setToolTip(plainToolTip(
            tr("The next write replaces this version and every other version that its clock covers.")));
        connect(use, &QPushButton::clicked, this, [this, clock = row.clock] { Q_EMIT clockTaken(clock); });
        layout->addWidget(use);
    }
    auto* copy = new QAction(tr("Copy the clock"), frame);
    connect(copy, &QAction::triggered, this,
            [text = row.words] { QGuiApplication::clipboard()->setText(text); });
    frame->addAction(copy);
    frame->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_layout->addWidget(frame);
}

void SiblingList::addWords(QWidget* frame, const SiblingRow& row) const
{
    auto* layout = static_cast<QHBoxLayout*>(frame->layout());
    if (row.clock.isEmpty()) {
        layout->addWidget(makeLabel(tr("This key has no value."), QStringLiteral("secondary"), frame), 1);
        return;
    }
    auto* clock = new ElidedLabel(QStringLiteral("secondary"), frame);
    clock->setObjectName(QStringLiteral("siblingClock"));
    clock->setWhole(row.words);
    layout->addWidget(clock);
    layout->addSpacing(12);
    if (row.isDeleted) {
        layout->addWidget(makeLabel(tr("deleted"), QStringLiteral("secondary"), frame), 1);
        return;
    }
    auto* value = new ElidedLabel(QStringLiteral("mono"), frame);
    value->setWhole(row.value, Qt::ElideRight);
    layout->addWidget(value, 1);
    if (!row.contentType.isEmpty()) // the row has no room for it
        frame->setToolTip(plainToolTip(tr("Content type: %1").arg(row.contentType)));
    if (row.ttl.count() == 0)
        return;
    QLabel* ttl =
        makeLabel(tr("%1 left").arg(ttlText(row.ttl)), QStringLiteral("secondary"), frame, "siblingTtl");
    ttl->setToolTip(plainToolTip(tr("The time until the value expires, when it was read.")));
    layout->addSpacing(8);
    layout->addWidget(ttl);
}

void SiblingList::addLinks()
{
    auto* links = new QWidget(this);
    QHBoxLayout* layout = bareRow(links);
    QString words = counted(m_rows.size(), tr("sibling"), tr("siblings"));
    if (m_rows.size() > maxShown)
        words += tr(", of which %1 are shown").arg(maxShown);
    auto* count = new ElidedLabel(QStringLiteral("secondary"), links);
    count->setWhole(words, Qt::ElideRight);
    layout->addWidget(count);
    layout->addStretch(1);
    QPushButton* all = makeLink(tr("use all clocks"), links, "useAllClocks");
    all->setToolTip(plainToolTip(tr("The next write replaces every sibling.")));
    connect(all, &QPushButton::clicked, this, [this] { Q_EMIT clockTaken(mergedClock(m_rows)); });
    layout->addWidget(all);
    m_layout->addWidget(links);
}

} // namespace ringmaster
