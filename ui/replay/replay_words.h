// SPDX-License-Identifier: GPL-3.0-or-later
// The window's words for the events of a recording. All results are safe to display.
#pragma once

#include "nodecore/lab/recording/recording.h"
#include "ui/theme/glyphs.h"

#include <QCoreApplication>

namespace ringmaster {

class ReplayWords {
    Q_DECLARE_TR_FUNCTIONS(ReplayWords)
public:
    // "8.185 071 s"
    static QString time(recording::Time time);
    // "+40 µs", "+1.2 ms", "+3.0 s"; empty for no time at all.
    static QString gap(recording::Time time);
    // "n1 → n2", "client → n1", "n1"; empty for an event of the whole cluster.
    static QString who(const recording::Event& event);
    // What happened, without who and when.
    static QString what(const recording::Event& event);
    // A word or two for the lanes; may be empty.
    static QString label(const recording::Event& event);
    // "At 8.185 071 s, n1 → n2: ..."
    static QString sentence(const recording::Event& event);
    // "Up", "Down", "Up, LEAVING". state: null for a node that has not run yet.
    static QString state(const recording::NodeChange* state);
};

// Unknown for an everyday event.
Health healthOf(const recording::Event& event);
// state: may be null.
NodeSign signOf(const recording::NodeChange* state);

} // namespace ringmaster
