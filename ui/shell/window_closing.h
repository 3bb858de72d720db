// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the main window through its questions before it closes: about typed input, running nodes, faults, and
// the work of each page. Also closes the window when its nodes have stopped.
#pragma once

#include "ui/session/session.h"
#include "ui/shell/leave_prompt.h"

namespace ringmaster {

class NodeActs;
class WindowFrame;

class WindowClosing : public QObject {
    Q_OBJECT
public:
    // All references must outlive the object, which becomes a child of the frame's window.
    WindowClosing(Session& session, NodeActs& acts, WindowFrame& frame);

    // Returns true if the window may close at once. Otherwise closes it later, unless the user cancels.
    [[nodiscard]] bool mayClose();
    // Closes the window without a question.
    void closeNow();

private:
    bool mayLeaveCluster(); // otherwise asks, and closes the window later
    void checkFaultsAndAsk();
    void askToLeave();
    void leave(Leaving leaving);
    LooseEnds looseEnds() const;

    Session& m_session;
    ClusterSource& m_source;
    NodeActs& m_acts;
    WindowFrame& m_frame;
    QWidget& m_window;
    bool m_mayClose = false;
    bool m_isCheckingFaults = false;
};

} // namespace ringmaster
