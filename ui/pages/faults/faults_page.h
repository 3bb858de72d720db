// SPDX-License-Identifier: GPL-3.0-or-later
// The Faults page: breaks links, processes, disks and clocks on purpose, lists what is broken now, and heals
// it. The window asks before it closes while something is broken.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"

class QLabel;
class QListView;
class QMenu;
class QPushButton;
class QTableView;

namespace ringmaster {

struct ChosenLink;
class FaultList;
class LinkCard;
class LinkMatrix;
class ScenarioBox;

PageSpec faultsPage();

class FaultsPage : public Page {
    Q_OBJECT
public:
    FaultsPage(const PageContext& context, QWidget* parent);

    // A line for each fault. Empty if nothing is broken, and nothing is about to be.
    QStringList brokenWords() const;
    enum class NodesAfterClosing { Running, Stopped };
    // Calls proceed when everything is healed, or when the user accepts what is left.
    void healBeforeClosing(NodesAfterClosing nodes, const std::function<void()>& proceed);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    enum class NodeAct { Pause, FillDisk, SlowDisk, TurnClock };
    // The window waits for the healing before it closes.
    struct Closing {
        std::function<void()> proceed;
        NodesAfterClosing nodes = NodesAfterClosing::Running;
        bool endsScenario = false;
        bool hasFailed = false; // a request has failed, or the healing takes too long
    };

    void build();
    QWidget* buildLinks();
    QWidget* buildBroken();
    QPushButton* makeNodeButton(const QString& text, const QString& name, NodeAct act);
    void fillMenu(QMenu* menu, NodeAct act);
    void doToNode(NodeAct act, const QString& node, bool isOn);
    void addClockMenu(QMenu* menu, const QString& node);
    void turnClock(const QString& node, qint64 offsetMs);

    void showNow();
    void showLink();
    void changeLink(const ChosenLink& wanted);
    void healRow(int row);
    void healAll();
    // Runs `act` at once, or after a question where the cluster is marked as production.
    void breakAfterAsking(const QString& what, const std::function<void()>& act);

    // faults_page_closing.cpp
    void giveUpHealing();
    void closeIfHealed();

    const PageContext m_context;
    FaultWatch& m_watch;
    LinkMatrix* m_links;
    FaultList* m_faults;
    QWidget* m_whyPart = nullptr; // shown instead of m_brokenPart if nothing can be broken
    QWidget* m_brokenPart = nullptr;
    QLabel* m_why = nullptr;
    QTableView* m_matrix = nullptr;
    LinkCard* m_card = nullptr;
    QLabel* m_count = nullptr;
    QListView* m_broken = nullptr;
    QPushButton* m_healAll = nullptr;
    ScenarioBox* m_scenarios = nullptr;
    std::optional<Closing> m_closing;
    QTimer m_healingDeadline;
};

} // namespace ringmaster
