// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/conflict_lookup.h"

namespace ringmaster::ctl {

namespace {

constexpr int conflictsPerPage = 1000;

using ConflictList = QList<ClientConflict>;

// Reads all pages of one node, one after another.
void readConflicts(NodeClient& client, const QString& cursor, const ConflictList& before, QObject* context,
                   const std::function<void(ClientResult<ConflictList>)>& done)
{
    client.conflicts(cursor, conflictsPerPage, context,
                     [&client, before, context, done](const ClientResult<ClientConflictsPage>& page) {
                         if (!page)
                             return done(std::unexpected(page.error()));
                         const ConflictList all = before + page->conflicts;
                         if (page->nextCursor.isEmpty())
                             return done(all);
                         readConflicts(client, page->nextCursor, all, context, done);
                     });
}

} // namespace

Conflicts conflictsOfAll(const Members& members)
{
    const auto answers =
        askMembers<ConflictList>(members, [](NodeClient& client, QObject* context, const auto& done) {
            readConflicts(client, {}, {}, context, done);
        });
    Conflicts found;
    for (const MemberAnswer<ConflictList>& each : answers) {
        if (!each.answer) {
            found.silent.insert(each.member, noAnswerText(each.answer.error()));
            continue;
        }
        for (const ClientConflict& conflict : *each.answer) {
            FoundConflict& one = found.byKey[conflict.key];
            one.siblings = qMax(one.siblings, conflict.siblings);
            one.nodes.append(each.member);
        }
    }
    return found;
}

} // namespace ringmaster::ctl
