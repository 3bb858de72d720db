// SPDX-License-Identifier: GPL-3.0-or-later
// An index and its progress on the members. fields.h explains the lists.
#pragma once

#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/range_words.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

struct ClientIndex {
    struct OnMember {
        QString node;
        ApiWord<IndexView::Stage> stage;
        int percent = 0;

        static void fields(auto& json, auto& member)
        {
            json("node", member.node, {.isRequired = true});
            json("state", member.stage, {.isRequired = true});
            json("percent", member.percent);
        }
    };
    QByteArray prefix;
    bool isComplete = false; // on every reachable member
    QList<OnMember> members = {};

    static void fields(auto& json, auto& index)
    {
        json("prefix", index.prefix);
        json("complete", index.isComplete);
        json("members", index.members);
    }
};

} // namespace ringmaster
