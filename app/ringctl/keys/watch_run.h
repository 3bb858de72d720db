// SPDX-License-Identifier: GPL-3.0-or-later
// One run of "ringctl watch": prints the writes, and then remembers their tokens. In this order a kill at any
// moment repeats writes, and loses none.
#pragma once

#include "app/ringctl/keys/watch_state.h"
#include "app/ringctl/parts/exit_code.h"
#include "nodecore/client/watch/cluster_watch.h"

#include <QEventLoop>

namespace ringmaster::ctl {

class WatchRun {
public:
    // stateFile: empty if nothing is remembered.
    WatchRun(const ClusterWatch::Options& options, QString stateFile, bool json);

    // Returns after Ctrl-C, if the nodes refuse, or if the output or the state cannot be written.
    ExitCode run();

private:
    void reportStart(int answering);
    void printWrites(const QString& node, const QList<WatchedWrite>& writes);
    void printGap(const QString& node, const QString& message);
    void printLine(const QJsonObject& object);
    void endLine();
    void saveState();
    void stop(ExitCode code);

    ClusterWatch m_watch;
    QString m_stateFile;
    WatchState m_saved;
    bool m_json;
    QEventLoop m_loop;
    std::optional<ExitCode> m_exitCode;
};

} // namespace ringmaster::ctl
