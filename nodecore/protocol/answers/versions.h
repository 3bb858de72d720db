// SPDX-License-Identifier: GPL-3.0-or-later
// The versions of a cluster's members, as GET /api/v1/cluster/versions reports them. fields.h explains the
// lists.
#pragma once

#include "nodecore/protocol/words/upgrade_words.h"

#include <QList>
#include <QString>

namespace ringmaster {

struct ClusterVersions {
    struct Member {
        QString name;
        QString program;
        // The peer protocols that the member accepts; 0 while it is unreachable.
        int oldestProtocol = 0;
        int newestProtocol = 0;
        int linkProtocol = 0; // of its link with the node that answered; 0: no link

        static void fields(auto& json, auto& member)
        {
            const bool hasOffer = member.newestProtocol != 0;
            json("name", member.name, {.isRequired = true});
            json("version", member.program);
            json(field::oldestProtocol, member.oldestProtocol, {.isWritten = hasOffer});
            json(field::newestProtocol, member.newestProtocol, {.isWritten = hasOffer});
            json("link_protocol", member.linkProtocol, {.isWritten = member.linkProtocol != 0});
        }
    };
    QString process; // of the node that answered; another one after each start
    int inUse = 0;
    QString cannotFinalize; // why not; empty if nothing prevents it
    QList<Member> members;  // by name, without former members
    QString node = {};      // that answered

    const Member* member(const QString& name) const; // null if there is none
    int newestProtocol() const;                      // of any member
    // True if all members are reachable and accept only the newest protocol.
    bool isFinalized() const;

    static void fields(auto& json, auto& versions)
    {
        json.onlyWritten([&](auto& more) { more("node", versions.node); });
        json("process_id", versions.process, {.most = 64, .isRequired = true});
        json(field::protocolInUse, versions.inUse, {.isRequired = true});
        json("cannot_finalize", versions.cannotFinalize,
             {.most = 4096 * 64, .isWritten = !versions.cannotFinalize.isEmpty()});
        json("members", versions.members);
    }
};

} // namespace ringmaster
