// SPDX-License-Identifier: GPL-3.0-or-later
// Proposes one value for several siblings, for a person to look through and change.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

struct MergeDraft {
    bool isText = false;  // false: only one sibling as a whole can be taken
    bool isLarge = false; // too large to be edited, as text or as indented JSON; isText is false then
    bool isJson = false;
    bool isCompact = false;         // JSON without line ends between its tokens: to be written so again
    QString text;                   // indented where it is JSON
    QStringList clashes;            // what more than one sibling changed, in words
    bool clashesWithDelete = false; // a sibling is a tombstone; writing the draft undoes that delete
};

// siblings: in the order in which they were written. ancestor: the value that the writers of all siblings had
// read; std::nullopt: not known.
MergeDraft unionOf(const QList<ClientSibling>& siblings, const std::optional<QByteArray>& ancestor);
// One value as a draft.
MergeDraft draftOf(const QByteArray& value);

// The bytes to write for an edited draft.
QByteArray bytesOf(const MergeDraft& draft, const QByteArray& edited);

} // namespace ringmaster
