// SPDX-License-Identifier: GPL-3.0-or-later
// One place in which the versions of a value are compared: a field, an item, some lines, or the whole value.
// Pure.
#pragma once

#include <QByteArrayList>

#include <optional>

namespace ringmaster {

// Nothing: the field or the lines are not there.
using PartContent = std::optional<QByteArray>;

// What only some of the writers had read, after the ancestor of all. If one of them undoes a change of the
// fork, the ancestor alone would make that version look unchanged.
struct MergeFork {
    PartContent content = {};
    QList<int> readers = {}; // indexes of versions

    friend bool operator==(const MergeFork&, const MergeFork&) = default;
};

struct MergePart {
    enum class State {
        Same,    // in all versions
        Alike,   // a number that each version has changed in the same way, so two changes look like one
        Changed, // all versions that changed the part agree
        Clash,   // a person must choose
    };

    // Without an ancestor, pass nothing as `before`: all content then counts as added.
    static MergePart of(const PartContent& before, const QList<PartContent>& versions,
                        const QList<MergeFork>& forks = {});
    // Returns the contents that differ from `before`, each once.
    QList<PartContent> changes() const;
    // Returns true if one reader of a fork went back to `before`, and another did not.
    bool hasDisputedRevert() const;

    PartContent before = {};
    QList<PartContent> versions = {};
    QList<MergeFork> forks = {};
    State state = State::Same;
    PartContent proposal = {}; // unless it is a clash
    PartContent combined = {}; // the changes of all versions, where a person may want them together
    QByteArrayList path = {};  // within JSON, the outermost step first; see isItemStep()
    int line = 0;              // of lines: where they begin in the first version, counted from 1
};

} // namespace ringmaster
