// SPDX-License-Identifier: GPL-3.0-or-later
// Gets a run for the window without blocking it: reads the file of a recording on another thread, or lets the
// simulator record a seed first. GUI thread.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/lab/recording/run.h"

#include <QFutureWatcher>
#include <QProcess>
#include <QTemporaryDir>

#include <memory>

namespace ringmaster {

struct SimulatedSeed {
    quint64 seed = 0;
    QString mutant = {}; // empty: the engine as it is
};

// The path of a recording, or a seed.
using ReplaySubject = std::variant<QString, SimulatedSeed>;
using SharedRun = std::shared_ptr<const recording::Run>;

// Emits loaded() or failed() once, from the event loop. Deleting the loader cancels its work.
class RunLoader : public QObject {
    Q_OBJECT
public:
    // The simulator is looked for in programFolder, then in PATH.
    RunLoader(const ReplaySubject& subject, const QString& programFolder, QObject* parent = nullptr);
    ~RunLoader() override;

Q_SIGNALS:
    void loaded(const ringmaster::SharedRun& run);
    void failed(const QString& why);

private:
    void simulate(const SimulatedSeed& seed, const QString& programFolder);
    void read(const QString& path);

    std::optional<QTemporaryDir> m_folder; // for the simulator's file
    Subprocess m_simulator;
    QFutureWatcher<Result<SharedRun>> m_reading;
};

} // namespace ringmaster
