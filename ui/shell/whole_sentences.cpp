// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/whole_sentences.h"

#include <QRegularExpression>

namespace ringmaster {

QString sentencesThatFit(const QString& text, const QFontMetrics& metrics, int width, int lines)
{
    // QTextBoundaryFinder sees no end before a sentence that begins with a name such as "n2".
    static const QRegularExpression sentenceEnd(QStringLiteral(R"([.!?](?=\s)|\S(?=\n|$))"));
    const QRect room(0, 0, width, lines * metrics.height() + metrics.height() / 2);
    QString fitting;
    for (const QRegularExpressionMatch& end : sentenceEnd.globalMatch(text)) {
        const QString longer = text.left(end.capturedEnd());
        if (longer.size() > width * lines) // too long to be worth measuring
            break;
        const QRect needed = metrics.boundingRect(room, Qt::TextWordWrap, longer);
        if (needed.width() > room.width() || needed.height() > room.height())
            break;
        fitting = longer;
    }
    return fitting;
}

} // namespace ringmaster
