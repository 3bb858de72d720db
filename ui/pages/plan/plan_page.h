// SPDX-License-Identifier: GPL-3.0-or-later
// The page Plan: collects changes of the ring in a draft, shows their effects, carries them out, and compares
// what happened with what was predicted. All of the window's actions that change the ring lead here.
#pragma once

#include "ui/flows/changes/plan_editor.h"
#include "ui/flows/changes/plan_run.h"
#include "ui/pages/page.h"

class QBoxLayout;
class QLabel;
class QPushButton;
class QScrollArea;

namespace ringmaster {

class LoadBars;
class PlanPanel;
class PlanRing;
class PositionsField;
class WhatIfPanel;
struct PlanSummary;
struct PlanScene;

PageSpec planPage();

class PlanPage : public Page {
    Q_OBJECT
public:
    PlanPage(const PageContext& context, QWidget* parent);

    // subject: one or more of these, separated by commas. "join" adds a new node to the draft; "join NODE",
    // "leave NODE", "remove NODE" and "replace NODE" add that change; "move NODE" opens the positions of the
    // node's tokens; "lose NODE" asks what would happen without the node. "settings 3/2/2" adds a change of
    // N, R and W.
    void showSubject(const QString& subject) override;
    bool mayClose(const std::function<void()>& closeAgain) override;

    const PlanEditor& editor() const { return m_editor; }
    // The committed plan; null while the page shows a draft.
    const PlanRun* run() const { return m_run.get(); }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    QWidget* buildMiddle();
    QWidget* buildTools(QWidget* parent);
    void connectParts();
    void addCommands();
    void addChange(const QString& kind, const QString& node);
    void askWhatIf();
    void focusRing();
    void closeQuestion();
    void showNow();
    void showRing(PlanScene scene, PlanSummary words);
    void showTools();
    void showDetails();
    void proceed();
    void commit();
    void dismiss();

    PageContext m_context;
    PlanEditor m_editor;
    std::unique_ptr<PlanRun> m_run;

    QScrollArea* m_middle = nullptr;
    QLabel* m_lead = nullptr;
    QPushButton* m_details = nullptr; // checked while the tables are shown
    QWidget* m_tools = nullptr;
    QPushButton* m_add = nullptr;
    QPushButton* m_toggle = nullptr;
    QPushButton* m_place = nullptr;
    QPushButton* m_undo = nullptr;
    PositionsField* m_positions = nullptr;
    // The parts of these two stand side by side, or below each other in a narrow window.
    QBoxLayout* m_head = nullptr;
    QBoxLayout* m_ringAndLoads = nullptr;
    PlanRing* m_ring = nullptr;
    LoadBars* m_loads = nullptr;
    WhatIfPanel* m_whatIf = nullptr;
    PlanPanel* m_panel = nullptr;
    QAction* m_proceed = nullptr;
    QAction* m_throwAway = nullptr;
};

} // namespace ringmaster
