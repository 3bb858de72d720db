// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/restart/finalize_prompt.h"

#include "nodecore/admin/rolling/finalize.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

namespace ringmaster {

void FinalizePrompt::ask(const ClusterVersions& versions, Session& session, QWidget* parent,
                         const std::function<void(const QString&)>& done)
{
    const QString change = tr("The cluster will use peer protocol %1 instead of %2.")
                               .arg(versions.newestProtocol())
                               .arg(versions.inUse);
    const Danger danger{
        tr("Finalize the upgrade of %1?").arg(session.mark().name),
        tr("%1 This cannot be undone: afterwards no node can go back to the older ringnode.").arg(change),
        tr("Finalize")};
    DangerPrompt::ask(danger, session.mark(), parent, [&session, parent, done] {
        askToFinalize(session.source().client(), parent, [done](const ClientResult<QJsonObject>& answer) {
            done(answer ? tr("The upgrade is final.") : visibleText(answer.error().message));
        });
    });
}

} // namespace ringmaster
