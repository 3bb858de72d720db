// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/strict_gap.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString quotedNames(const QByteArrayList& names)
{
    return u"\"%1\""_s.arg(QString::fromUtf8(names.join("\", \"")));
}

} // namespace

QString keysUnderText(const QByteArrayList& prefixes)
{
    return prefixes.contains(QByteArray()) ? u"All keys"_s
                                           : u"The keys that begin with "_s + quotedNames(prefixes);
}

RestoredKind StrictGap::kindOf(const Prefix& prefix, RestoreMode mode) const
{
    if (isWaived || (!isForeign && mode == RestoreMode::Merge))
        return RestoredKind::Ordinary;
    if (!prefix.obstacle)
        return RestoredKind::Strict;
    return !isForeign && prefix.obstacle->code == ErrorCode::Conflict ? RestoredKind::Ordinary
                                                                      : RestoredKind::Refused;
}

RestoredKind StrictGap::kindOfKey(const QByteArray& key, RestoreMode mode) const
{
    const auto isUnder = [&](RestoredKind kind) {
        return std::ranges::any_of(missing, [&](const Prefix& prefix) {
            return key.startsWith(prefix.bytes) && kindOf(prefix, mode) == kind;
        });
    };
    if (present.covers(key) || isUnder(RestoredKind::Strict))
        return RestoredKind::Strict;
    return isUnder(RestoredKind::Refused) ? RestoredKind::Refused : RestoredKind::Ordinary;
}

QByteArrayList StrictGap::prefixesOf(RestoredKind kind, RestoreMode mode) const
{
    QByteArrayList prefixes;
    for (const Prefix& prefix : missing) {
        if (kindOf(prefix, mode) == kind)
            prefixes.append(prefix.bytes);
    }
    return prefixes;
}

QString StrictGap::additionText(RestoreMode mode) const
{
    const QByteArrayList added = prefixesOf(RestoredKind::Strict, mode);
    return added.isEmpty() ? QString() : keysUnderText(added) + u" become strict, as in the backup."_s;
}

QStringList StrictGap::warnings(RestoreMode mode) const
{
    constexpr qsizetype mostNamed = 5;
    QStringList sentences;
    for (const Prefix& prefix : missing) {
        if (prefix.obstacle && kindOf(prefix, mode) == RestoredKind::Refused)
            sentences.append(
                u"%1 are strict in the backup. They are NOT restored, because the cluster refuses that prefix: %2 Then restore again, or give \"ringctl restore\" the option --ordinary."_s
                    .arg(keysUnderText({prefix.bytes}), prefix.obstacle->message));
    }
    if (const QByteArrayList ordinary = prefixesOf(RestoredKind::Ordinary, mode); !ordinary.isEmpty())
        sentences.append(
            u"%1 are strict in the backup, but not in this cluster. They are restored as ordinary keys, without fencing numbers."_s
                .arg(keysUnderText(ordinary)));
    if (unlisted.count > 0)
        sentences.append(
            u"This backup does not hold its strict prefixes. Keys that were written as strict keys become ordinary, without fencing numbers: %1 (%2 in all). To keep them strict, run \"ringctl strict add\" before the restore."_s
                .arg(quotedNames(unlisted.first.mid(0, mostNamed)), QString::number(unlisted.count)));
    return sentences;
}

} // namespace ringmaster
