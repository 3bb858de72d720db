// SPDX-License-Identifier: GPL-3.0-or-later
// conflicts: lists the keys with siblings.
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/conflict_lookup.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/client/client_json.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QJsonObject conflictsJson(const Conflicts& found)
{
    QJsonArray list;
    for (auto it = found.byKey.begin(); it != found.byKey.end(); ++it) {
        QJsonObject object{{u"siblings"_s, it->siblings},
                           {u"nodes"_s, QJsonArray::fromStringList(it->nodes)}};
        setBytesField(object, u"key"_s, it.key());
        list.append(object);
    }
    return {{u"conflicts"_s, list}, {u"not_known"_s, QJsonArray::fromStringList(found.silent.keys())}};
}

void printConflicts(const Invocation& in, const Conflicts& found)
{
    if (found.byKey.isEmpty())
        return print(u"No key has siblings."_s);
    QList<QStringList> rows;
    for (auto it = found.byKey.begin(); it != found.byKey.end(); ++it)
        rows.append({QString::number(it->siblings), it->nodes.join(u' '), shown(it.key())});
    print(table({u"SIBLINGS"_s, u"HELD BY"_s, u"KEY"_s}, rows, {0}));
    print(u"%1 with siblings. Merge them with: %2"_s.arg(counted(found.byKey.size(), u"key"_s),
                                                         in.nextCommand(u"resolve KEY"_s)));
}

ExitCode conflicts(const Invocation& in)
{
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    const Conflicts found = conflictsOfAll(*members);
    if (in.json)
        printJson(conflictsJson(found));
    else
        printConflicts(in, found);
    for (auto it = found.silent.begin(); it != found.silent.end() && !in.json; ++it)
        note(u"%1 %2: the list may be incomplete."_s.arg(it.key(), it.value()));
    return found.silent.isEmpty() ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace

QList<Command> conflictCommands()
{
    return {{u"conflicts"_s,
             {},
             0,
             u"List the keys that have siblings."_s,
             u"Asks every node; the keys are sorted by their bytes. Exit code 1 if a node does not answer."_s,
             {},
             conflicts}};
}

} // namespace ringmaster::ctl
