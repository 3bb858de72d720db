// SPDX-License-Identifier: GPL-3.0-or-later
// "Show me failover": plays a short script on the open cluster, and narrates it. The live picture shows what
// happens, like anything else. GUI thread.
#pragma once

#include "nodecore/lab/scenario/runner.h"
#include "ui/flows/samples/traffic.h"
#include "ui/flows/scenarios/open_cluster.h"
#include "ui/session/session.h"

namespace ringmaster {

class FailoverTour : public QObject {
    Q_OBJECT
public:
    // session and traffic: must outlive the tour. It turns the traffic on while it runs, for the score.
    FailoverTour(Session& session, Traffic& traffic);

    // Empty if the tour can start.
    QString whyNot() const;
    enum class Pace { Waits, Film }; // after each step it waits for goOn(), or only for a moment
    void start(Pace pace);
    bool isStepped() const { return isRunning() && m_pace == Pace::Waits; }
    bool isWaiting() const;
    // Does nothing unless the tour waits.
    void goOn();
    // Starts the killed node again and removes the keys; ended() follows.
    void stop() { m_runner.stop(); }
    bool isRunning() const { return m_isRunning; }
    // What the present step does, or has done; empty unless the tour runs.
    QString narration() const;

Q_SIGNALS:
    void changed();
    // sentence: how it went. leftovers: what could not be cleaned up; usually empty.
    void ended(const QString& sentence, const QString& leftovers);

private:
    void follow();
    void endIfOver();

    Session& m_session;
    Traffic& m_traffic;
    OpenCluster m_cluster;
    scenario::Runner m_runner;
    Pace m_pace = Pace::Waits;
    bool m_isRunning = false;
    bool m_ownsTraffic = false;
    bool m_showsKey = false;
};

} // namespace ringmaster
