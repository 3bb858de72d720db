// SPDX-License-Identifier: GPL-3.0-or-later
// The words and the ringctl command of the question before a delete of many keys.
#pragma once

#include "nodecore/client/member_calls.h"
#include "ui/flows/bulk/key_choice.h"
#include "ui/widgets/confirm/danger_prompt.h"

namespace ringmaster {

class ClusterSource;

// Each member's answer to a request for the history of any key.
using HistoryAnswers = MemberAnswers<ClientKeyHistory>;

// True if at least one member keeps a history.
bool mayBeUndone(const HistoryAnswers& histories);
bool keepsHistory(const HistoryAnswers::value_type& member);
// keys: those of the choice. REQUIRES: at least one.
Danger deleteQuestion(const KeyChoice& choice, const ChosenKeys& keys, const HistoryAnswers& histories);
// Returns the first `most` keys, one in a line, and the number of the others.
QString keyLines(ChosenKeys keys, int most);
// Empty if ringctl has no such command: for all keys, or for very many named ones.
QString deleteScript(ClusterSource& source, const KeyChoice& choice, bool hasUndo);

} // namespace ringmaster
