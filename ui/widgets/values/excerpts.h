// SPDX-License-Identifier: GPL-3.0-or-later
// The pieces of a long text that show where it differs from other texts. Pure.
#pragma once

#include <QByteArrayList>
#include <QString>

namespace ringmaster {

struct Excerpt {
    QString text; // one line, safe to display, with … where it is cut
    qsizetype markBegin = 0;
    qsizetype markEnd = 0; // the words that differ
};

// Returns one line for each place at which the text parts from one of the others, and at least one. Two texts
// of one list that differ have lines that differ. room: the width of a line, in Latin characters.
// original: no words are marked before the text parts from this one.
QList<Excerpt> excerptsOf(const QByteArray& text, const QByteArrayList& all, int room,
                          const QByteArray& original = {});

} // namespace ringmaster
