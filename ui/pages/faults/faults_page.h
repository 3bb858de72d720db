// SPDX-License-Identifier: GPL-3.0-or-later
// Faults, which opens beside the live picture: breaks links, processes, disks and clocks on purpose, lists
// what is broken now, and heals it.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"

class QLabel;
class QListView;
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

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    QWidget* buildWhyNot();
    QWidget* buildLinks();
    QWidget* buildBreakers();
    QWidget* buildBroken();

    void showNow();
    void showLink();
    void changeLink(const ChosenLink& wanted);
    void healRow(int row);
    void healAll();
    // Runs `act` at once, or after a question where the cluster is marked as production.
    void breakAfterAsking(const QString& what, const std::function<void()>& act);

    const PageContext m_context;
    FaultWatch& m_watch;
    LinkMatrix* m_links;
    FaultList* m_faults;
    QWidget* m_whyPart = nullptr; // shown instead of the next two if nothing can be broken
    QWidget* m_breakers = nullptr;
    QWidget* m_brokenPart = nullptr;
    QLabel* m_why = nullptr;
    QTableView* m_matrix = nullptr;
    LinkCard* m_card = nullptr;
    QLabel* m_count = nullptr;
    QListView* m_broken = nullptr;
    QPushButton* m_healAll = nullptr;
    ScenarioBox* m_scenarios = nullptr;
};

} // namespace ringmaster
