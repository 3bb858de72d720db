// SPDX-License-Identifier: GPL-3.0-or-later
// One place in which the versions of a value are compared: a field, some lines, or the whole value. Pure.
#pragma once

#include <QByteArrayList>

#include <optional>

namespace ringmaster {

// Nothing: the field or the lines are not there.
using PartContent = std::optional<QByteArray>;

struct MergePart {
    enum class State {
        Same,    // in all versions
        Changed, // all versions that changed the part agree
        Clash,   // a person must choose
    };

    // Without an ancestor, pass nothing as `before`: all content then counts as added.
    static MergePart of(const PartContent& before, const QList<PartContent>& versions);
    // Returns the contents that differ from `before`, each once.
    QList<PartContent> changes() const;

    PartContent before = {};
    QList<PartContent> versions = {};
    State state = State::Same;
    PartContent proposal = {}; // unless it is a clash
    PartContent combined = {}; // for a clash of lists or of added lines: the changes of all versions
    QByteArrayList path = {};  // of a field: the names with their quotes, the outermost first
    int line = 0;              // of lines: where they begin in the first version, counted from 1
};

} // namespace ringmaster
