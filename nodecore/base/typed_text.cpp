// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/typed_text.h"

#include <QRegularExpression>

namespace ringmaster {

QString withoutItemQuotes(const QString& text)
{
    // Group 1 is a quoted item and group 2 a bare one. A separator or the end follows.
    static const QRegularExpression item(QStringLiteral(R"(\G(?:("[^"]*"|'[^']*')|([^\s,;"']+)(?=\s*[,;]|$)))"
                                                        R"((?:\s*[,;]\s*|\s+|$))"));
    const bool isArray = text.startsWith(u'[') && text.endsWith(u']');
    const QString list = isArray ? text.sliced(1).chopped(1).trimmed() : text;
    QStringList items;
    bool hasQuotes = false;
    for (qsizetype at = 0; at < list.size();) {
        const QRegularExpressionMatch found = item.match(list, at);
        if (!found.hasMatch())
            return text;
        const QString quoted = found.captured(1);
        hasQuotes = hasQuotes || !quoted.isEmpty();
        items.append(quoted.isEmpty() ? found.captured(2) : quoted.sliced(1).chopped(1));
        at = found.capturedEnd();
    }
    return hasQuotes ? items.join(u',') : text;
}

} // namespace ringmaster
