// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/index_gap.h"

#include "nodecore/admin/backup/strict_gap.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

bool IndexGap::adds(const Prefix& prefix, RestoreMode mode) const
{
    return prefix.obstacle.isEmpty() && (isForeign || mode != RestoreMode::Merge);
}

QByteArrayList IndexGap::added(RestoreMode mode) const
{
    QByteArrayList prefixes;
    for (const Prefix& prefix : missing) {
        if (adds(prefix, mode))
            prefixes.append(prefix.bytes);
    }
    return prefixes;
}

QByteArrayList IndexGap::leftOut(RestoreMode mode) const
{
    QByteArrayList prefixes;
    for (const Prefix& prefix : missing) {
        if (!adds(prefix, mode))
            prefixes.append(prefix.bytes);
    }
    return prefixes;
}

QString IndexGap::additionText(RestoreMode mode) const
{
    const QByteArrayList prefixes = added(mode);
    return prefixes.isEmpty() ? QString() : keysUnderText(prefixes) + u" get an index, as in the backup."_s;
}

QStringList IndexGap::warnings(RestoreMode mode) const
{
    QStringList sentences;
    for (const Prefix& prefix : missing) {
        if (!adds(prefix, mode))
            sentences.append(
                u"%1 have an index in the backup, but are restored without it. %2 \"ringctl index add\" adds it later."_s
                    .arg(keysUnderText({prefix.bytes}),
                         prefix.obstacle.isEmpty() ? u"It was removed since."_s : prefix.obstacle));
    }
    return sentences;
}

} // namespace ringmaster
