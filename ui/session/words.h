// SPDX-License-Identifier: GPL-3.0-or-later
// Formats numbers and bytes for the window.
#pragma once

#include "nodecore/base/duration_text.h"

#include <QByteArray>
#include <QString>

namespace ringmaster {

// 12 408, with narrow no-break spaces.
QString grouped(qint64 number);
// "0.4", "12" or "1 204": requests per second.
QString rateWords(double perSecond);
// "1 key", "2 keys".
QString counted(qint64 number, const QString& one, const QString& many);
// "36 B", "2.1 kB", "1.4 MB".
QString sizeWords(qint64 bytes);
// "n1", "n1 and n2", "n1, n2 and n3"; word is the "and".
QString listed(const QStringList& names, const QString& word);

// Replaces control characters and bidirectional formatting characters by \uXXXX, because they could rearrange
// the line. visibleBytes() also replaces bytes that are not UTF-8 by \xNN.
QString visibleText(const QString& text);
// The same, but keeps line ends and tabs, for text in a block of its own.
QString visibleLines(const QString& text);
QString visibleBytes(const QByteArray& bytes);
// The beginning of visibleBytes(), short enough to name a key or an item within a sentence.
QString briefBytes(const QByteArray& bytes);
bool isUtf8(const QByteArray& bytes);

} // namespace ringmaster
