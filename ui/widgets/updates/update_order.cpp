// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/update_order.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/words.h"
#include "ui/widgets/command/command_link.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString updateCommand(const UpdateOrder& order, const QStringList& options, ClusterSource& source)
{
    using Verb = crdt::Change::Verb;
    const crdt::Type type = order.update.type;
    const auto& [verb, item] = order.update.changes.front();
    if (const QByteArray all = item.name + item.bytes; visibleBytes(all).toUtf8() != all)
        return {};
    const bool setsField = traitsOf(type).itemsHaveValues && verb == Verb::Put;
    QStringList command{crdt::nameOf(type), verb == Verb::Remove ? u"remove"_s
                                            : setsField          ? u"set"_s
                                                                 : u"add"_s};
    if (order.ttl.count() > 0)
        command << u"--ttl"_s << u"%1s"_s.arg(order.ttl.count());
    QStringList items;
    if (traitsOf(type).hasItems())
        items += textFromUtf8(item.name);
    if (item.number || setsField)
        items += item.number ? QString::number(*item.number) : textFromUtf8(item.bytes);
    return ringctlLine(source, command + options + keyArguments(order.key.bytes(), items));
}

} // namespace ringmaster
