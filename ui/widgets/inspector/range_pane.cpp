// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/range_pane.h"

#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QLabel>
#include <QPushButton>

namespace ringmaster {

RangePane::RangePane(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_title(makeLabel({}, QStringLiteral("title"), this))
    , m_slots(makeLabel({}, QStringLiteral("secondary"), this))
    , m_table(new PlacementTable(theme, this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 12, 20, 12);
    layout->setSpacing(4);
    layout->addWidget(m_title);
    layout->addWidget(m_slots);
    layout->addSpacing(8);
    auto* body = new QWidget(this);
    QVBoxLayout* lines = bareColumn(body, 4);
    lines->addWidget(makeLabel(tr("ITS KEYS LIVE ON"), QStringLiteral("section"), body));
    lines->addWidget(m_table);
    QPushButton* trees = makeLink(tr("Compare the replicas"), body, "openRangeTrees");
    connect(trees, &QPushButton::clicked, this, &RangePane::treesAsked);
    lines->addWidget(trees, 0, Qt::AlignLeft);
    lines->addStretch(1);
    layout->addWidget(new ScrollBody(body, this), 1);
    connect(m_table, &PlacementTable::nodeAsked, this, &RangePane::nodeAsked);
}

void RangePane::show(Slot slot, const ClusterFacts& facts)
{
    const HashRing& ring = facts.ring.hashRing();
    if (ring.isEmpty())
        return;
    const SlotRange range = ring.rangeOf(slot);
    const QList<int> walk = facts.ring.walk(slot);
    m_title->setText(tr("A range of %1").arg(facts.snapshot.members.at(walk.first()).name));
    m_slots->setText(tr("slots %1 to %2 · %3 % of the ring")
                         .arg(grouped(range.first.value), grouped(range.last.value),
                              QString::number(100.0 * range.slots() / slotCount, 'f', 2)));
    m_table->setRows(expectedRows(facts, walk));
}

} // namespace ringmaster
