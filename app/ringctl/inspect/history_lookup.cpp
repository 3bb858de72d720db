// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/inspect/history_lookup.h"

namespace ringmaster::ctl {

History historyFrom(const Members& members, const Key& key)
{
    const auto answers =
        askMembers<ClientKeyHistory>(members, [&](NodeClient& client, QObject* context, const auto& done) {
            client.history(key, context, done);
        });
    History history;
    QList<ClientKeyHistory> heard;
    for (const MemberAnswer<ClientKeyHistory>& each : answers) {
        if (!each.answer) {
            history.silent.append(each.member + u' ' + noAnswerText(each.answer.error()));
            continue;
        }
        heard.append(*each.answer);
        history.keeps = qMax(history.keeps, each.answer->keeps);
    }
    history.versions = mergedHistory(heard);
    return history;
}

} // namespace ringmaster::ctl
