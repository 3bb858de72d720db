// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons that pause a node, fill or slow its disk, and turn its clock. Each has a menu of the nodes.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"

class QMenu;
class QPushButton;

namespace ringmaster {

class NodeFaultButtons : public QWidget {
    Q_OBJECT
public:
    // Calls `act` if the user agrees to break the cluster, or need not be asked.
    using AskFirst = std::function<void(const QString& question, const std::function<void()>& act)>;

    // session: must outlive the buttons.
    NodeFaultButtons(Session& session, AskFirst askFirst, QWidget* parent);

private:
    enum class Trouble { Pause, FillDisk, SlowDisk, TurnClock };

    QPushButton* makeNodeButton(const QString& text, const QString& name, Trouble trouble);
    void fillMenu(QMenu* menu, Trouble trouble);
    void doToNode(Trouble trouble, const QString& node, bool isOn);
    void addClockMenu(QMenu* menu, const QString& node);
    void turnClock(const QString& node, qint64 offsetMs);

    Session& m_session;
    FaultWatch& m_watch;
    const AskFirst m_askFirst;
};

} // namespace ringmaster
