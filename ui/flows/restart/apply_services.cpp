// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/restart/apply_services.h"

#include "ui/flows/restart/restart_dialog.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <algorithm>

namespace ringmaster {

Result<void> applyServices(const ServicesRequest& request, Session& session, const Theme& theme,
                           QWidget* parent)
{
    const QString folder = session.source().place();
    const Result<void> stored = changeServices(folder, request);
    if (!stored || nodesToRestart(servicesOfCluster(folder)).isEmpty())
        return stored;
    const ClusterSnapshot& cluster = session.facts().snapshot;
    const Availability& nodes = session.facts().availability;
    if (nodes.membersUp == nodes.membersTotal &&
        std::min(cluster.replicas, nodes.membersTotal) > std::max(cluster.readQuorum, cluster.writeQuorum))
        RestartDialog::showFor(session, theme, parent->window());
    else
        offerRestartAtOnce(session, parent);
    return {};
}

void offerRestartAtOnce(Session& session, QWidget* parent)
{
    ClusterSource& source = session.source();
    const QStringList due = nodesToRestart(servicesOfCluster(source.place()));
    const Danger danger{
        RestartDialog::tr("Restart %1 now?").arg(listed(due, RestartDialog::tr("and"))),
        RestartDialog::tr("Reads and writes fail until the restart has ended. No key is lost."),
        RestartDialog::tr("Restart")};
    DangerPrompt::ask(danger, session.mark(), parent, [&source, due] {
        for (const QString& node : due)
            source.restartNode(node);
    });
}

} // namespace ringmaster
