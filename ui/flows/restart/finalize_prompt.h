// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the user, and then ends the way back of an upgrade.
#pragma once

#include "nodecore/client/client_json.h"

#include <QCoreApplication>

#include <functional>

class QWidget;

namespace ringmaster {

class Session;

class FinalizePrompt {
    Q_DECLARE_TR_FUNCTIONS(FinalizePrompt)
public:
    // Calls done with a sentence about the result, unless the user declines or `parent` is destroyed first.
    // session: must outlive the parent.
    static void ask(const ClusterVersions& versions, Session& session, QWidget* parent,
                    const std::function<void(const QString&)>& done);
};

} // namespace ringmaster
