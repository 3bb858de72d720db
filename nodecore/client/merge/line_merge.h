// SPDX-License-Identifier: GPL-3.0-or-later
// Merges two texts line by line against what both had read, as diff3 does (Khanna, Kunal, Pierce: "A Formal
// Investigation of Diff3", 2007).
#pragma once

#include <QString>

#include <optional>

namespace ringmaster {

struct LineMerge {
    QString text;
    // Places that both changed; deleting a line is a change. The lines of both are kept there, a's first.
    int clashes = 0;
};

// ancestor: what both had read; std::nullopt: not known. Then no line of either text is lost.
LineMerge mergeLines(const std::optional<QString>& ancestor, const QString& a, const QString& b);

} // namespace ringmaster
