// SPDX-License-Identifier: GPL-3.0-or-later
// Merges texts line by line against what their writers had read. Two changes clash if they overlap or
// touch, also across repeated lines. Unlike in diff3, neighbours that both replace line for line do not
// clash.
#pragma once

#include "nodecore/client/merge/merge_part.h"

namespace ringmaster {

struct LineParts {
    QList<MergePart> parts; // each line of a content has its line end
    QByteArray lineEnd;     // was appended to each text, so that its last line has one too
};

// ancestor: nothing if it is not known; the lines that all versions have then stand for it.
// REQUIRES: at least one version.
LineParts splitLines(const PartContent& ancestor, const QByteArrayList& versions,
                     const QList<MergeFork>& forks = {});

// The way back. contents: one for each part.
QByteArray joinLines(const QList<PartContent>& contents, const QByteArray& lineEnd);

} // namespace ringmaster
