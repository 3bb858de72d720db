// SPDX-License-Identifier: GPL-3.0-or-later
// Texts side by side, as rows of equal height: long lines are wrapped, and what is equal folds away. Pure.
#pragma once

#include "nodecore/client/merge/merge_part.h"

#include <QSet>
#include <QString>

#include <utility>

namespace ringmaster {

struct ComparedCell {
    QByteArray text = {}; // a line without its end, or a piece of it
    int number = 0;       // of the line; 0 for its later pieces
    bool hasLine = false;
    qsizetype markBegin = 0; // the bytes that differ
    qsizetype markEnd = 0;
};

struct ComparedRow {
    // A part, and a line within it, counted from 0.
    using Place = std::pair<int, int>;
    enum class Kind { Line, Piece, FoldedLines, FoldedPieces };

    Kind kind = Kind::Line;
    Place place = {};
    QList<ComparedCell> cells = {}; // one for each version; none in a fold
    qsizetype foldedLines = 0;

    bool isFold() const { return kind == Kind::FoldedLines || kind == Kind::FoldedPieces; }
    bool beginsPart() const { return kind == Kind::Line && place.second == 0; }
};

struct RowRoom {
    int characters = 0;
    int forButton = 0; // what the first row of a difference leaves free

    friend bool operator==(const RowRoom&, const RowRoom&) = default;
};

// parts: as of splitLines(); a part whose `line` is 0 gets no numbers. opened: the places of unfolded rows.
QList<ComparedRow> comparedRows(const QList<MergePart>& parts, RowRoom room,
                                const QSet<ComparedRow::Place>& opened);

// Returns a cell's bytes, safe to display.
QString comparedText(const QByteArray& bytes);

} // namespace ringmaster
