// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/merge_part.h"

namespace ringmaster {

MergePart MergePart::of(const PartContent& before, const QList<PartContent>& versions)
{
    MergePart part{.before = before, .versions = versions};
    if (versions.count(versions.first()) == versions.size()) {
        part.proposal = versions.first();
    } else if (const QList<PartContent> changes = part.changes(); changes.size() == 1) {
        part.state = State::Changed;
        part.proposal = changes.first();
    } else {
        part.state = State::Clash;
    }
    return part;
}

QList<PartContent> MergePart::changes() const
{
    QList<PartContent> changes;
    for (const PartContent& version : versions) {
        if (version != before && !changes.contains(version))
            changes.append(version);
    }
    return changes;
}

} // namespace ringmaster
