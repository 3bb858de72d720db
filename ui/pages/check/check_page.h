// SPDX-License-Identifier: GPL-3.0-or-later
// The Check page: judges the cluster's answers while it runs, and predicts how fresh a read is. The check
// goes on while other pages are shown. Before the window closes, a run removes its keys, or the user is told
// that some may be left.
#pragma once

#include "nodecore/lab/check/live_checker.h"
#include "ui/pages/check/staleness_watch.h"
#include "ui/pages/page.h"

class QCheckBox;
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
    QWidget* tools() override;
    bool mayClose(const std::function<void()>& proceed) override;
    // Stops the check and the measurement, and calls done when both have ended: at once if neither runs.
    // leftovers: which keys may be left and how to remove them, for people; empty if all were removed.
    void endRuns(const std::function<void(const QString& leftovers)>& done);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    void addAct(const QString& text, const QString& keys, void (CheckPage::*act)());
    check::KeyKind chosenKind() const;
    QByteArray keyPrefix() const;
    void showKinds();
    bool isChecking() const;
    QString whyNotCheck() const; // empty if the user may write the keys of a check
    bool canStart() const;
    void toggleCheck();
    void startCheck();
    void toggleMeasuring();
    // Runs `act` at once, or after a question where the cluster is marked as production.
    void writeAfterAsking(const QString& question, const std::function<void()>& act);
    void showNow();
    bool isBusy() const { return isChecking() || m_staleness.isMeasuring(); }
    void reportIfEnded();

    const PageContext m_context;
    std::unique_ptr<check::LiveChecker> m_checker; // the present or last run
    StalenessWatch m_staleness;
    QTimer m_redraw;
    QWidget* m_tools = nullptr;
    QCheckBox* m_strict = nullptr;
    QPushButton* m_toggle = nullptr;
    VerdictCard* m_verdict = nullptr;
    StalenessCard* m_dial = nullptr;
    std::function<void(const QString&)> m_whenEnded; // set while endRuns() waits
    bool m_mayHaveLeftKeys = false;                  // of the runs that endRuns() waits for
};

} // namespace ringmaster
