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
    for (const ClockCell& cell : clock) {
        if (cell.count > 0)
            cells.append(cell.name + u':' + cell.text);
    }
    return cells.join(u' ');
}

QString aheadWords(const ShownClock& clock)
{
    QStringList names;
    for (const ClockCell& cell : clock) {
        if (cell.isAhead && cell.readUpTo)
            return ClockText::tr("skips what %1 counted after %2")
                .arg(cell.name)
                .arg(cell.readUpTo.value_or(0));
        if (cell.isAhead)
            names.append(cell.name);
    }
    return names.isEmpty() ? QString()
                           : ClockText::tr("ahead at %1").arg(listed(names, ClockText::tr("and")));
}

QString clockLegend()
{
    return ClockText::tr(
        "Each write raises the counter of the node that coordinates it. A clock also counts the writes that "
        "the key has already replaced. A version replaces another only if none "
        "of its cells is behind. A node may have a second counter, such as n2'. A cell such as 1&3 includes "
        "the writes 1 and 3, but not 2, which its client had not read.");
}

} // namespace ringmaster
