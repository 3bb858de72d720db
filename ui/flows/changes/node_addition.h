// SPDX-License-Identifier: GPL-3.0-or-later
// Adds one node to a local cluster without a question: starts it, and lets it join. A change with a risk is
// left to the page Plan. GUI thread. Deleting the object does not end a join that is under way.
#pragma once

#include "ui/flows/changes/change_run.h"
#include "ui/session/session.h"

#include <QObject>
#include <QString>

#include <memory>

namespace ringmaster {

class NodeAddition : public QObject {
    Q_OBJECT
public:
    // session must outlive this object.
    explicit NodeAddition(Session& session);

    // False for a cluster whose changes need a look at the plan: one that is marked as production or runs
    // elsewhere, and one of which the user is no admin.
    bool isOneClick() const;
    bool isRunning() const;
    // While a node is being added, only says so.
    void start();

Q_SIGNALS:
    void changed();
    void said(const QString& sentence);
    void planNeeded(); // nothing was started or changed

private:
    void follow();

    Session& m_session;
    std::unique_ptr<ChangeRun> m_change;
    bool m_hasBegun = false; // the cluster's plan was accepted
};

} // namespace ringmaster
