// SPDX-License-Identifier: GPL-3.0-or-later
// Prints the log of a run: one line per message, fault and client operation, with virtual time and event
// number. Prints nothing without an output stream. A trace can record the run instead.
#pragma once

#include "nodecore/engine/wire/message.h"
#include "tests/support/virtual_network.h"

#include <QTextStream>

namespace ringmaster::sim {

class RunRecorder;

class Trace {
public:
    explicit Trace(QTextStream* out = nullptr)
        : m_out(out)
    {}
    // Prints nothing; lines become notes of the recording. recorder: must outlive the run.
    explicit Trace(RunRecorder& recorder)
        : m_recorder(&recorder)
    {}
    bool isOn() const { return m_out != nullptr; }
    RunRecorder* recorder() const { return m_recorder; } // null if the run is not recorded
    // Prints text before the first line of this or a later event.
    void mark(quint64 event, const QString& text);
    void line(const EventQueue& queue, const QString& text);
    // Prints text without a time.
    void plain(const QString& text);

private:
    QTextStream* m_out = nullptr;
    RunRecorder* m_recorder = nullptr;
    quint64 m_markedEvent = 0;
    QString m_mark;
};

QString nodeName(int node);
// The node id that belongs to the node's name.
NodeId nodeIdOf(int node);
// "WriteRequest".
QString typeOf(const wire::Message& message);
// "n1 → n2 WriteRequest #4 k0 {a1b2c3d4:3=w17}".
QString describeMessage(int from, int to, VirtualNetwork::Fate fate, QByteArrayView message);

} // namespace ringmaster::sim
