// SPDX-License-Identifier: GPL-3.0-or-later
// Versions as text. A brief output (Invocation::isBrief) begins with the value, and names the nodes in a
// clock. Any other output keeps the released layout, because scripts read it.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/client/actor_names.h"
#include "nodecore/client/node_client.h"

namespace ringmaster::ctl {

// The names of the actors in one output. A brief output calls the first actor of a node n2, and further ones
// n2' and n2'', so its names hold only within that output.
class ClockNames {
public:
    // Asks the nodes. dots: all dots or actors that the output will name.
    ClockNames(const Invocation& in, const QStringList& dots);

    // "n1:4" for a dot in the API's format.
    QString dotText(const QString& dot) const;
    // "n1:4 n2':2"; see siblingNotation().
    QString clockText(const ClientSibling& sibling, const QList<ClientSibling>& all) const;

private:
    QHash<QString, QString> m_names; // by actor
};

// For a brief output, replaces each dot in the text by its name.
QString withNamedDots(const Invocation& in, const QString& text);

// Returns true for the content type that curl sends by itself, which says nothing about the value.
bool isDefaultOfCurl(const QByteArray& contentType);
// A content type for a table. In a brief output it is "counter", "set" or "map" for these, and empty for the
// default of curl.
QString typeText(const Invocation& in, const QByteArray& contentType);

// Inserts a column before the last one, unless all its cells are empty. cells: one for each row.
void addColumnIfUsed(QStringList& head, QList<QStringList>& rows, const QString& title,
                     const QStringList& cells);
// Makes the last column, which has the values, the column `position`, unless a value is too wide for that.
void moveValuesForward(QStringList& head, QList<QStringList>& rows, qsizetype position);

// A table of the siblings, numbered from 1.
QString siblingsText(const Invocation& in, const QList<ClientSibling>& siblings);
// For a terminal: the line above that table, which says why the key has siblings.
QString siblingsTitle(const Key& key, const ClientValue& value);
// The warning for a key whose siblings did not all fit into one answer.
QString siblingsLeftText(int left);

} // namespace ringmaster::ctl
