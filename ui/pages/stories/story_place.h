// SPDX-License-Identifier: GPL-3.0-or-later
// The choice of the cluster on which a story runs, with the reason if the open cluster cannot run it.
#pragma once

#include "nodecore/lab/scenario/clusters.h"
#include "ui/flows/scenarios/open_cluster.h"
#include "ui/session/session.h"

#include <QWidget>

class QLabel;
class QRadioButton;

namespace ringmaster {

class StoryPlace : public QWidget {
    Q_OBJECT
public:
    // All references must outlive the widget. script: the chosen one; call refresh() when it changes.
    StoryPlace(Session& session, OpenCluster& open, const scenario::Script& script, QWidget* parent);

    // The story would run on a cluster of its own.
    bool isOwn() const;
    void preferOwn() { m_wantsOwn = true; }
    // While a story runs, the choice stays.
    void setRunning(bool isRunning);
    void refresh();
    // Asks whether the open cluster allows faults, and refreshes with the answer.
    void askForInjection();

protected:
    void showEvent(QShowEvent* event) override;

private:
    QString whyNotHere() const;

    Session& m_session;
    OpenCluster& m_open;
    const scenario::Script& m_script;
    bool m_wantsOwn = false; // the user's choice, where there is one
    bool m_isRunning = false;
    Injection m_injection = Injection::Unknown;
    QRadioButton* m_here;
    QRadioButton* m_elsewhere;
    QLabel* m_placeNote;
};

} // namespace ringmaster
