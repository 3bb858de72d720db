// SPDX-License-Identifier: GPL-3.0-or-later
// Names for the actors in dots and clocks. A node mints dots under several actors, and each bears the node's
// name: n2 is its first actor, and n2', n2'', n2'3 and so on are the later ones. A star and letters mark a
// spare actor (engine/version/spare_actors.h), as in n2*kqa. A plain value.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QHash>
#include <QSet>

namespace ringmaster {

struct ActorName {
    QString node; // empty if the actor is unknown
    QString text; // the first digits of an unknown actor
};

class ActorNames {
public:
    // Adds the members' actors, and forgets none. A name is final once the member itself has reported its
    // actors. Until then its present actor counts as its first.
    void learn(const QList<MemberSnapshot>& members);

    // actor: 16 hexadecimal digits.
    ActorName nameOf(const QString& actor) const;
    // "n1:4" for a dot in the API's format, "<actor>:<counter>".
    QString dotText(const QString& dot) const;
    // "n1:4 n2':2".
    QString clockText(const QList<QPair<QString, quint64>>& clock) const;

private:
    struct Known {
        QString node;
        qsizetype number = 0; // 0 for the node's first actor
        bool isFinal = false;
    };
    void add(ActorId actor, Known known);

    QMap<quint64, Known> m_known;
    QHash<QString, QSet<qsizetype>> m_taken; // the numbers in use, by node
};

} // namespace ringmaster
