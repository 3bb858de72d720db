// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/merging_call.h"

#include <QTextStream>

namespace ringmaster::sim {

QString describe(const MergingCall& call)
{
    const Operation& operation = call.operation;
    QString text;
    QTextStream out(&text);
    out << operation.key << " call " << operation.id << " through n" << operation.node + 1 << " since #"
        << operation.began.event << (operation.isWriting() ? "" : " reads");
    if (call.clears == MergingCall::Clears::Everything)
        out << " clears all";
    if (operation.basedOn)
        out << " clears what call " << *operation.basedOn << " has shown";
    for (const auto& [verb, name, bytes, by] : call.changes) {
        if (verb == ItemChange::Verb::Increment)
            out << " adds " << name << ':' << by;
        else
            out << (verb == ItemChange::Verb::Put ? " puts " : " removes ") << name << ':' << bytes;
    }
    if (operation.ttl > Duration{0})
        out << " for " << operation.ttl / std::chrono::milliseconds(1) << " ms";
    out << " ->" << (call.isInDoubt() ? " in doubt " : " ") << operation.error;
    if (call.shown) {
        out << '{';
        for (const auto& [name, bytes] : *call.shown)
            out << ' ' << name << ':' << bytes;
        out << " }";
    }
    return text;
}

} // namespace ringmaster::sim
