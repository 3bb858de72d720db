// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/store_remedies.h"

#include "nodecore/admin/servers/job_request.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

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
