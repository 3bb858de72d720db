// SPDX-License-Identifier: GPL-3.0-or-later
// Asks all nodes for their statistics again and again, and keeps the figures of the last hour. Asks every
// second while the page is visible, and less often otherwise or if there are many nodes. GUI thread.
#pragma once

#include "ui/pages/dashboard/figures/figure_history.h"
#include "ui/session/session.h"

#include <QSet>
#include <QTimer>

namespace ringmaster {

// A node's latest answer.
struct StatsAnswer {
    ClientStats stats;
    qint64 atMs = 0; // since the epoch
};

class FigureSampler : public QObject {
    Q_OBJECT
public:
    // session must outlive the sampler.
    explicit FigureSampler(Session& session, QObject* parent = nullptr);

    void setVisible(bool isVisible);
    const FigureHistory& history() const { return m_history; }
    // Also those of nodes that do not answer any more, as long as they are members.
    const std::map<QString, StatsAnswer>& answers() const { return m_answers; }

    // After a longer time without an answer, nobody knows what happened meanwhile.
    std::chrono::milliseconds longestSilence() const;

Q_SIGNALS:
    void sampled(); // there is a new frame

private:
    void askAll();
    void take(const QString& node, const ClientStats& stats);
    void closeFrame();
    std::chrono::milliseconds interval() const;

    Session& m_session;
    FigureHistory m_history;
    std::map<QString, StatsAnswer> m_answers;
    std::map<QString, NodeFigures> m_gathered; // for the frame that is open
    QSet<QString> m_asked;                     // have not answered yet
    qint64 m_frameFromMs = 0;
    qint64 m_frameToMs = 0;
    bool m_isOpen = false;
    bool m_isVisible = false;
    QTimer m_next;
};

} // namespace ringmaster
