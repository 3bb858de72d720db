// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/confirm/leftover_prompt.h"

#include "ui/widgets/confirm/danger_prompt.h"

namespace ringmaster {

void askAboutLeftovers(const QString& leftovers, QWidget* parent, const std::function<void()>& proceed)
{
    DangerPrompt::ask({DangerPrompt::tr("Close before everything is cleaned up?"), leftovers,
                       DangerPrompt::tr("Close anyway")},
                      {}, parent, proceed);
}

QString keyRemovalWords(const QString& prefix)
{
    return DangerPrompt::tr("When all nodes are up, delete the keys on the page Keys, or with\n"
                            "ringctl delete --prefix %1")
        .arg(prefix);
}

} // namespace ringmaster
