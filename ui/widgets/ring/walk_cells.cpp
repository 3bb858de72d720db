// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/walk_cells.h"

#include <QCoreApplication>
#include <QSet>

namespace ringmaster {

namespace {

QString walkText(const char* text)
{
    return QCoreApplication::translate("WalkCells", text);
}

} // namespace

QList<WalkCell> walkCells(const RingPicture& picture, Slot from, int most)
{
    QList<WalkCell> cells;
    if (picture.isEmpty())
        return cells;
    const QList<int> order = picture.ring.walk(from); // primaries, then fallbacks
    const auto primaries = picture.ring.primaries(from).size();
    QSet<int> seen;
    const int start = picture.spanAt(from);
    for (int step = 0; step < picture.spans.size() && cells.size() < most; ++step) {
        WalkCell cell;
        cell.span = static_cast<int>((start + step) % picture.spans.size());
        const int member = picture.spans.at(cell.span).member;
        const auto place = order.indexOf(member);
        // Until the list is full, a member is only passed over for its zone.
        const bool isListFull = seen.size() >= primaries;
        if (seen.contains(member)) {
            cell.part = WalkCell::Part::Repeat;
        } else if (place >= 0 && place < primaries) {
            cell.part = WalkCell::Part::Primary;
            cell.place = static_cast<int>(place) + 1;
            seen.insert(member);
        } else if (!isListFull) {
            cell.part = WalkCell::Part::SameZone;
        } else {
            cell.part = WalkCell::Part::Fallback;
            cell.place = static_cast<int>(place) + 1;
            seen.insert(member);
        }
        cells.append(cell);
    }
    return cells;
}

QString cellWords(const RingPicture& picture, const WalkCell& cell)
{
    const QString& name = picture.members.at(picture.spans.at(cell.span).member).name;
    switch (cell.part) {
    case WalkCell::Part::Primary:
        return cell.place == 1 ? walkText("%1 is the first choice").arg(name)
                               : walkText("%1 is choice %2").arg(name).arg(cell.place);
    case WalkCell::Part::Repeat:
        return walkText("%1 already has it").arg(name);
    case WalkCell::Part::SameZone:
        return walkText("%1 is in the same zone as a node that has it").arg(name);
    case WalkCell::Part::Fallback:
        break;
    }
    return walkText("%1 stands in if one of them is down").arg(name);
}

} // namespace ringmaster
