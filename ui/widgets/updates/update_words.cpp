// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/update_words.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/words.h"

namespace ringmaster {

QString UpdateWords::kind(crdt::Type type)
{
    return traitsOf(type).name;
}

QStringList UpdateWords::kindTitles()
{
    QStringList titles;
    for (const KindTraits& kind : mergingKinds)
        titles += QString(kind.name.first(1)).toUpper() + kind.name.sliced(1);
    return titles;
}

QString UpdateWords::contentType(const QByteArray& type)
{
    const std::optional<crdt::Type> merging = crdt::typeOfContent(type);
    return merging ? kind(*merging) : visibleBytes(type);
}

QString UpdateWords::beginning(const QByteArray& bytes)
{
    constexpr qsizetype most = 200; // characters, of up to four bytes
    const QByteArray first = bytes.left(4 * most + 4);
    const QString text = isUtf8(bytes) ? visibleText(textFromUtf8(first)) : visibleBytes(first);
    return text.size() > most ? text.left(most) + u'…' : text;
}

QString UpdateWords::amount(const crdt::Value& value)
{
    const KindTraits& kind = traitsOf(value.type);
    if (!kind.hasItems())
        return grouped(value.items.empty() ? 0 : value.items.front().number.value_or(0));
    return counted(std::ssize(value.items), kind.itemName, tr("%1s").arg(kind.itemName));
}

QString UpdateWords::amount(const ClientSibling& sibling)
{
    if (!sibling.crdtType())
        return {};
    const Result<crdt::Value> value = crdt::valueFromJson(*sibling.crdtType(), sibling.value);
    return value ? amount(*value) : sizeWords(sibling.value.size());
}

QString UpdateWords::failure(const ClientError& error)
{
    if (error.word == ErrorWord::PreconditionFailed)
        return tr("Not created: a key with this name exists.");
    return (error.mayExist ? tr("Not confirmed. %1") : tr("Not updated: %1")).arg(visibleText(error.message));
}

} // namespace ringmaster
