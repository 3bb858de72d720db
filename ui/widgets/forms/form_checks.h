// SPDX-License-Identifier: GPL-3.0-or-later
// Converts the texts of a form's fields to parts of a request, or returns an error message for the field.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/result.h"
#include "ui/widgets/forms/seen_contexts.h"

#include <QString>

#include <optional>

namespace ringmaster {

// Converts UTF-8 text to a key.
[[nodiscard]] Result<Key> checkKey(const QString& text);

// Blank text returns nothing, so that the cluster's quorum applies. Otherwise requires a number from 1 to
// replicas.
[[nodiscard]] Result<std::optional<int>> checkQuorum(const QString& text, int replicas);

// Returns the context token for writing the key. text: the clock of an answer in `seen`, or a token. Blank
// text returns an empty token. Returns Absent if no answer had this clock, because only a node can create a
// token.
[[nodiscard]] Result<QByteArray> checkClock(const QString& text, const Key& key, const SeenContexts& seen,
                                            const ClusterFacts& facts);

} // namespace ringmaster
