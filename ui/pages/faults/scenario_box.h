// SPDX-License-Identifier: GPL-3.0-or-later
// The scenarios of the Faults page: records what is done by hand into a .ring file, and plays such a file.
#pragma once

#include "nodecore/lab/scenario/runner.h"
#include "ui/flows/scenarios/open_cluster.h"
#include "ui/pages/faults/fault_recorder.h"
#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"

#include <QElapsedTimer>

class QLabel;
class QPushButton;

namespace ringmaster {

class ScenarioBox : public QWidget {
    Q_OBJECT
public:
    // Calls `act` if the user agrees to break the cluster, or need not be asked.
    using AskFirst = std::function<void(const QString& question, const std::function<void()>& act)>;

    // watch: must outlive the box.
    ScenarioBox(const PageContext& context, const FaultWatch& watch, AskFirst askFirst, QWidget* parent);

    void play(const scenario::Script& script); // asks first
    // True until a scenario has cleaned up.
    bool isPlaying() const { return m_runner.run().isActive(); }
    // What the latest scenario could not clean up, for people; empty if nothing.
    const QString& leftovers() const { return m_runner.run().leftovers; }
    void stop() { m_runner.stop(); }

Q_SIGNALS:
    void finished();

private:
    QPushButton* makeButton(const QString& text, const QString& name, void (ScenarioBox::*act)());
    void recordOrSave();
    void record();
    void save(const QString& path);
    void discard();
    void playFile();
    void showNow();

    const PageContext m_context;
    const FaultWatch& m_watch;
    const AskFirst m_askFirst;
    OpenCluster m_cluster;
    scenario::Runner m_runner;
    std::optional<FaultRecorder> m_recorder;
    QElapsedTimer m_clock;
    QString m_problem; // with a file; shown until the next act
    QPushButton* m_record;
    QPushButton* m_discard;
    QPushButton* m_play;
    QPushButton* m_stop;
    QLabel* m_status;
};

} // namespace ringmaster
