// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/shown_clock.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {
namespace {

struct ClockText {
    Q_DECLARE_TR_FUNCTIONS(ShownClock)
};

} // namespace

QString spokenClock(const ShownClock& clock)
{
    QStringList cells;
    for (const ClockCell& cell : clock)
        cells.append(cell.name + u' ' + QString::number(cell.count));
    return cells.join(QStringLiteral(", "));
}

QString aheadWords(const ShownClock& clock)
{
    QStringList names;
    for (const ClockCell& cell : clock) {
        if (cell.isAhead)
            names.append(cell.name);
    }
    return names.isEmpty() ? QString()
                           : ClockText::tr("ahead at %1").arg(listed(names, ClockText::tr("and")));
}

QString clockLegend()
{
    return ClockText::tr(
        "Each cell counts the writes through one node that a version includes. A version replaces another "
        "only if none of its cells is behind. If a node has taken two writes whose clients had not read each "
        "other's, it gets a second cell, such as n2·b.");
}

} // namespace ringmaster
