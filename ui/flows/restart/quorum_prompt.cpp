// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/restart/quorum_prompt.h"

#include "nodecore/admin/rolling/quorum_warning.h"
#include "ui/session/session.h"
#include "ui/widgets/confirm/danger_prompt.h"

namespace ringmaster {

bool askIfQuorumEnds(Session& session, const QString& node, const QString& what, QWidget* parent,
                     const std::function<void()>& run)
{
    const QString warning = quorumWarning(session.facts().snapshot, node);
    if (warning.isEmpty() || session.source().isLocal())
        return false;
    DangerPrompt::ask({.question = DangerPrompt::tr("%1?").arg(what),
                       .consequence = DangerPrompt::tr("%1 The data stays on disk.").arg(warning),
                       .act = what},
                      session.mark(), parent, run);
    return true;
}

} // namespace ringmaster
