// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/merge_part.h"

#include <algorithm>

namespace ringmaster {

MergePart MergePart::of(const PartContent& before, const QList<PartContent>& versions,
                        const QList<MergeFork>& forks)
{
    MergePart part{.before = before, .versions = versions, .forks = forks};
    if (versions.count(versions.first()) == versions.size()) {
        part.proposal = versions.first();
    } else if (const QList<PartContent> changes = part.changes();
               changes.size() == 1 && !part.hasDisputedRevert()) {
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

bool MergePart::hasDisputedRevert() const
{
    const auto isAsBefore = [this](int reader) { return versions.at(reader) == before; };
    return std::ranges::any_of(forks, [&](const MergeFork& fork) {
        return fork.content != before && std::ranges::any_of(fork.readers, isAsBefore) &&
               !std::ranges::all_of(fork.readers, isAsBefore);
    });
}

} // namespace ringmaster
