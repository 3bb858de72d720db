// SPDX-License-Identifier: GPL-3.0-or-later
// Words for shares of the keys, and for lists of nodes.
#pragma once

#include <QStringList>

namespace ringmaster {

// Returns "all keys" or "12 % of the keys (7864 of 65536 slots)".
QString shareOfKeys(int slots);

// Returns "n1", "n1 or n2" or "n1, n2 or n3" for word = "or". For more than four names it returns only their
// number: `many` with %1 replaced.
QString fewNames(const QStringList& names, const QString& word, const QString& many);

} // namespace ringmaster
