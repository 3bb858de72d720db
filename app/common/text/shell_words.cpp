// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/text/shell_words.h"

namespace ringmaster::cli {

QStringList shellWords(const QString& line)
{
    QStringList words;
    QString word;
    QChar quote; // the open quote; null outside quotes
    bool isWord = false;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line.at(i);
        if (c == QLatin1Char('\\') && quote != QLatin1Char('\'') && i + 1 < line.size()) {
            word += line.at(++i);
            isWord = true;
        } else if (!quote.isNull() && c == quote) {
            quote = {};
        } else if (quote.isNull() && (c == QLatin1Char('\'') || c == QLatin1Char('"'))) {
            quote = c;
            isWord = true;
        } else if (quote.isNull() && c.isSpace()) {
            if (isWord)
                words.append(word);
            word.clear();
            isWord = false;
        } else {
            word += c;
            isWord = true;
        }
    }
    return words << word;
}

} // namespace ringmaster::cli
