// SPDX-License-Identifier: GPL-3.0-or-later
// The chapters of the manual, which are compiled into the program, and their look as a document.
#pragma once

#include "ui/theme/theme.h"

#include <QStringList>

class QTextDocument;

namespace ringmaster {

// Returns paths such as "operating/backup.md", in the order in which the first one, README.md, links to them.
QStringList manualChapters();
// Returns Markdown without pictures and comments; empty if there is no such chapter.
QString manualText(const QString& chapter);
QString manualTitle(const QString& chapter);

// Returns the chapter to which a link in the chapter `from` leads, with "#heading" if the link has one. Empty
// if the link leads out of the manual.
QString manualTarget(const QString& from, const QString& link);

struct ManualHit {
    QString target; // "operating/backup.md#restore"
    QString title;  // of the chapter
    QString heading;
    qsizetype score = 0;
};

// Returns the sections that contain all words of the text in any case, the best first. A word counts most in
// the heading.
QList<ManualHit> searchManual(const QString& text);

// Fills the document. Each heading gets the anchor that links to it use.
void setManualChapter(QTextDocument& document, const QString& chapter, const Theme& theme);

} // namespace ringmaster
