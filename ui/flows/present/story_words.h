// SPDX-License-Identifier: GPL-3.0-or-later
// Says what the statements of a story have done, for people who do not read its script. Pure.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/widgets/slides/request_slides.h"

namespace ringmaster {

// Returns a title or sentence of a script in the user's language, if there is a translation.
QString storyText(const QString& text);

// "Alice" for the script's "alice", and "Client" for a client without a name.
QString clientName(const QString& inScript);

// sight: after the request. seen: the values that the client has last read or written. needed: R or W; 0 if
// it is not known.
ToldRequest toldRequest(const scenario::Statement& statement, const scenario::Sight& sight,
                        const QByteArrayList& seen, int needed);

// The caption for a fault or for its end. nodes: those that the statement has hit. Empty for other
// statements.
QString faultSentence(scenario::Verb verb, const QStringList& nodes);

} // namespace ringmaster
