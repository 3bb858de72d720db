// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/faults/fault_text.h"

#include "nodecore/protocol/words/field.h"

#include <QJsonArray>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString linkText(const QJsonObject& link)
{
    QStringList parts;
    const QString peer = link.value(field::peer).toString();
    const QString cut = link.value(field::cut).toString();
    if (cut == "out"_L1 || cut == "both"_L1)
        parts.append(u"messages to %1 are lost"_s.arg(peer));
    if (cut == "in"_L1 || cut == "both"_L1)
        parts.append(u"messages from %1 are lost"_s.arg(peer));
    if (const qint64 delay = link.value(field::delayMs).toInteger(); delay > 0)
        parts.append(u"messages to %2 delayed by %1 ms"_s.arg(delay).arg(peer));
    if (const double loss = link.value(field::loss).toDouble(); loss > 0)
        parts.append(u"%1 % of messages to %2 are lost"_s.arg(100 * loss).arg(peer));
    return parts.join(u", "_s);
}

} // namespace

QString faultsText(const QJsonObject& faults)
{
    QStringList parts;
    for (const QJsonValue& link : faults.value(field::links).toArray())
        parts.append(linkText(link.toObject()));
    const QJsonObject disk = faults.value(field::disk).toObject();
    if (disk.value(field::full).toBool())
        parts.append(u"disk full"_s);
    if (const qint64 slow = disk.value(field::slowMs).toInteger(); slow > 0)
        parts.append(u"disk slower by %1 ms"_s.arg(slow));
    if (const qint64 jump = faults.value(field::clockJumpMs).toInteger(); jump != 0)
        parts.append(u"wall clock %1 ms %2"_s.arg(qAbs(jump)).arg(jump > 0 ? u"ahead"_s : u"behind"_s));
    parts.removeAll(QString());
    return parts.join(u"; "_s);
}

} // namespace ringmaster
