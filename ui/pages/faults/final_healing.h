// SPDX-License-Identifier: GPL-3.0-or-later
// Heals the faults before the window closes, and asks the user about those that are left.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"

#include <QTimer>

namespace ringmaster {

class ScenarioBox;

class FinalHealing : public QObject {
    Q_OBJECT
public:
    enum class NodesAfterClosing { Running, Stopped };

    // Becomes a child of `scenarios`.
    FinalHealing(const PageContext& context, ScenarioBox* scenarios);

    // A line for each fault. Empty if nothing is broken, and nothing is about to be.
    QStringList brokenWords() const;
    // Calls proceed when everything is healed, or when the user accepts what is left.
    void healBeforeClosing(NodesAfterClosing nodes, const std::function<void()>& proceed);

private:
    struct Closing {
        std::function<void()> proceed;
        NodesAfterClosing nodes = NodesAfterClosing::Running;
        bool endsScenario = false;
        bool hasFailed = false; // a request has failed, or the healing takes too long
    };

    void giveUpHealing();
    void closeIfHealed();

    const PageContext m_context;
    FaultWatch& m_watch;
    ScenarioBox* m_scenarios;
    std::optional<Closing> m_closing;
    QTimer m_healingDeadline;
};

} // namespace ringmaster
