// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/cluster_versions.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <algorithm>

namespace ringmaster {

const ClusterVersions::Member* ClusterVersions::member(const QString& name) const
{
    const auto found = std::ranges::find(members, name, &Member::name);
    return found == members.end() ? nullptr : &*found;
}

int ClusterVersions::newestProtocol() const
{
    int newest = inUse;
    for (const Member& each : members)
        newest = std::max(newest, each.newestProtocol);
    return newest;
}

bool ClusterVersions::isFinalized() const
{
    const int newest = newestProtocol();
    return std::ranges::all_of(members,
                               [newest](const Member& each) { return each.oldestProtocol == newest; });
}

Parsed<ClusterVersions> versionsFrom(const QJsonObject& object)
{
    constexpr qsizetype mostMembers = 4096;
    constexpr qsizetype longestReason = mostMembers * maxWordLength;
    JsonReader reader(object, JsonSource::Answer);
    ClusterVersions versions;
    versions.process = reader.requiredText(field::processId, maxWordLength);
    reader.require(field::protocolInUse);
    versions.inUse = reader.smallIntegerOr(field::protocolInUse, 0);
    versions.cannotFinalize = reader.textOr(field::cannotFinalize, longestReason, {});
    reader.each(field::members, mostMembers, [&versions](JsonReader& member) {
        versions.members.append({.name = member.requiredText(field::name, maxNameLength),
                                 .program = member.textOr(field::version, maxNameLength, {}),
                                 .oldestProtocol = member.smallIntegerOr(field::oldestProtocol, 0),
                                 .newestProtocol = member.smallIntegerOr(field::newestProtocol, 0),
                                 .linkProtocol = member.smallIntegerOr(field::linkProtocol, 0)});
    });
    return finished(reader, std::move(versions));
}

} // namespace ringmaster
