// SPDX-License-Identifier: GPL-3.0-or-later
// The Check page: judges the cluster's answers while it runs, and predicts how fresh a read is. The check
// goes on while other pages are shown. The window closes only after the keys of a run are removed.
#pragma once

#include "nodecore/check/live_checker.h"
#include "ui/pages/check/staleness_watch.h"
#include "ui/pages/page.h"

class QPushButton;

namespace ringmaster {

class StalenessCard;
class VerdictCard;

PageSpec checkPage();

class CheckPage : public Page {
    Q_OBJECT
public:
    CheckPage(const PageContext& context, QWidget* parent);

    // subject: a number of seconds. Checks for so long, and measures the staleness afterwards.
    void showSubject(const QString& subject) override;
    bool mayClose(const std::function<void()>& closeAgain) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    void addAct(const QString& text, const QString& keys, void (CheckPage::*act)());
    bool isChecking() const;
    bool canStart() const;
    void toggleCheck();
    void startCheck();
    void toggleMeasuring();
    // Runs `act` at once, or after a question where the cluster is marked as production.
    void writeAfterAsking(const QString& question, const std::function<void()>& act);
    void showNow();
    void closeIfAwaited();

    const PageContext m_context;
    std::unique_ptr<check::LiveChecker> m_checker; // the present or last run
    StalenessWatch m_staleness;
    QTimer m_redraw;
    QPushButton* m_toggle = nullptr;
    VerdictCard* m_verdict = nullptr;
    StalenessCard* m_dial = nullptr;
    std::function<void()> m_closeWhenIdle; // empty: the window stays open
};

} // namespace ringmaster
