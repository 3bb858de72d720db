// SPDX-License-Identifier: GPL-3.0-or-later
// Describes messages, operations, disks and violations of a run as events of a recording. The caller sets the
// times.
//
// Actors get the name of the node that shows them first, which is the node that minted their dots: the dot
// 5e41ab08:2 becomes n3:2. The next actor of that node is n3′. So describe events in the order of the run.
#pragma once

#include "nodecore/engine/wire/message.h"
#include "nodecore/lab/recording/recording.h"
#include "tests/sim/copies.h"

namespace ringmaster::sim {

class Narrator {
public:
    // Leaves the event's detail to the caller.
    recording::Event message(int from, const wire::Message& message);
    // A Request while the operation runs, afterwards an Answer.
    recording::Event operation(const Operation& operation);
    // copies: of one key on all disks. Returns what this node holds, hints included.
    QString holdings(int node, const std::vector<Copy>& copies);
    recording::Event objection(const Violation& violation, const History& history) const;

private:
    class MessageText;

    QString dotText(int node, Label dot);
    QString setText(int node, const SiblingSet& set);
    QString answerText(const Operation& operation);

    std::map<quint64, QString> m_actorNames;
    std::map<int, int> m_actorCounts;                   // by node
    std::map<wire::RequestId, QStringList> m_keysAsked; // replies do not name their keys
};

// Returns "n3" for the id of that node.
QString nodeNameOf(NodeId id);
// Returns "w17" for the value "k0=w17......".
QString valueText(const QByteArray& value);

} // namespace ringmaster::sim
