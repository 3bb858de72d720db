// SPDX-License-Identifier: GPL-3.0-or-later
// "Did you mean …?"
#pragma once

#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster::cli {

// Returns the only known word that `word` abbreviates, else the one with the smallest edit distance, or
// nothing if none is close enough to be a typing error.
std::optional<QString> nearestWord(const QString& word, const QStringList& known);

// Returns "; did you mean --http?", or an empty string if no known word is near. prefix: printed before the
// suggested word.
QString suggestion(const QString& word, const QStringList& known, const QString& prefix = {});

} // namespace ringmaster::cli
