// SPDX-License-Identifier: GPL-3.0-or-later
// Shortens a text by leaving out sentences, never a part of one.
#pragma once

#include <QFontMetrics>
#include <QString>

namespace ringmaster {

// Returns as many of the first sentences as fit into so many wrapped lines; nothing if the first is too long.
QString sentencesThatFit(const QString& text, const QFontMetrics& metrics, int width, int lines);

} // namespace ringmaster
