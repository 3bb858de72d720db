// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/key_shares.h"

#include "nodecore/base/types.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString shareOfKeys(int slots)
{
    if (slots == slotCount)
        return u"all keys"_s;
    const double percent = 100.0 * slots / slotCount;
    const QString number = percent >= 1 ? QString::number(percent, 'f', 0) : u"less than 1"_s;
    return u"%1 % of the keys (%2 of %3 slots)"_s.arg(number).arg(slots).arg(slotCount);
}

QString fewNames(const QStringList& names, const QString& word, const QString& many)
{
    constexpr qsizetype mostShown = 4;
    if (names.size() > mostShown)
        return many.arg(names.size());
    if (names.size() < 2)
        return names.value(0);
    return names.mid(0, names.size() - 1).join(u", "_s) + u' ' + word + u' ' + names.last();
}

} // namespace ringmaster
