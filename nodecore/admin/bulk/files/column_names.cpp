// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/column_names.h"

#include <algorithm>

namespace ringmaster {

QString plainName(const QByteArray& name)
{
    constexpr qsizetype longestName = 256;
    return QString::fromUtf8(name.left(longestName))
        .normalized(QString::NormalizationForm_C)
        .toCaseFolded()
        .removeIf([](QChar c) { return c.isSpace() || c == u'_' || c == u'-' || c == u'.'; });
}

qsizetype columnNamed(const QByteArrayList& names, const QStringList& wanted)
{
    for (const QString& name : wanted) {
        if (const qsizetype exact = names.indexOf(name.toUtf8()); exact >= 0)
            return exact;
        if (const auto found = std::ranges::find(names, plainName(name.toUtf8()), plainName);
            found != names.end())
            return found - names.begin();
    }
    return -1;
}

QString nameList(const QByteArrayList& names)
{
    constexpr qsizetype longest = 200;
    const QString all = QString::fromUtf8(names.join(", ").left(4 * longest + 4)).simplified();
    return all.size() > longest ? all.left(longest) + u'…' : all;
}

} // namespace ringmaster
