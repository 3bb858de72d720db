// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/recording/saved_seed.h"

#include "nodecore/lab/recording/recording_writer.h"
#include "tests/sim/recording/run_recorder.h"

#include <QFile>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

RecordedSeed recordSeed(quint64 seed)
{
    const Scenario scenario = drawScenario(seed);
    RunRecorder recorder;
    Trace trace(recorder);
    RunResult result = simulate(scenario, trace);
    const QString summary =
        u"Simulated in virtual time: %1 nodes, N=%2 R=%3 W=%4, %5 quorums, %6 keys, %7 clients."_s
            .arg(scenario.nodes)
            .arg(scenario.replicas)
            .arg(scenario.readQuorum)
            .arg(scenario.writeQuorum)
            .arg(scenario.sloppy ? u"sloppy"_s : u"strict"_s)
            .arg(scenario.keys)
            .arg(scenario.clients);
    return {std::move(result),
            {.source = recording::Source::Simulator,
             .title = u"Seed %1"_s.arg(seed),
             .remarks = {summary},
             .events = recorder.takeEvents()}};
}

bool save(const recording::Recording& recording, const QString& path, QTextStream& out)
{
    const QByteArray bytes = recording::fileOf(recording);
    QFile file(path);
    if (!file.open(QIODevice::NewOnly, QFile::ReadOwner | QFile::WriteOwner) ||
        file.write(bytes) != bytes.size() || !file.flush()) {
        QTextStream(stderr) << "\"" << path << "\" cannot be written: " << file.errorString() << Qt::endl;
        return false;
    }
    const auto objections = std::ranges::count_if(
        recording.events, [](const recording::Event& event) { return event.as<recording::Objection>(); });
    out << recording.title << ": " << recording.events.size() << " events, " << objections
        << " of them objections. To watch: ringmaster --replay " << path << Qt::endl;
    return true;
}

} // namespace ringmaster::sim
