// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/store_remedies.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString noteOf(StoreRemedy remedy)
{
    switch (remedy) {
    case StoreRemedy::Rejoin:
        return u"The old store stays in the node's data folder, as set-aside-N, and the other members refill the node."_s;
    case StoreRemedy::Rebuild:
        return u"The node keeps what it can read of its store. Writes may be missing, and deleted values may return."_s;
    case StoreRemedy::TrustCopy:
        break;
    }
    return u"The node serves from its outdated store. Deleted values may return."_s;
}

Result<void> nobodyCouldRefill(const QStringList& nodes)
{
    return failure(
        ErrorCode::Unavailable,
        u"No other member runs, so none could refill %1. Start the others first. If no sound store is left, start a damaged one with --rebuild, or make a new cluster from a backup."_s
            .arg(nodes.join(u", "_s)));
}

bool asksForRejoin(const QString& said)
{
    return said.contains("with --rejoin"_L1);
}

bool declinesRejoin(const QString& said)
{
    return said.contains("without --rejoin"_L1);
}

QString withStoreCommands(const QString& node, const QString& said)
{
    QStringList commands;
    for (const StoreRemedy remedy : {StoreRemedy::Rejoin, StoreRemedy::Rebuild, StoreRemedy::TrustCopy}) {
        if (said.contains(u"with --"_s + optionOf(remedy)))
            commands.append(u"\"ringctl cluster start %1 --%2\""_s.arg(node, optionOf(remedy)));
    }
    if (commands.isEmpty())
        return said;
    return u"%1 On this cluster, that is %2."_s.arg(said, commands.join(u" or "_s));
}

} // namespace ringmaster
