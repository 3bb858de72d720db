// SPDX-License-Identifier: GPL-3.0-or-later
// Takes back one write of the window with a new write. The window remembers what it has replaced, so the
// nodes need no history.
//
// A step reads its key first. If another write has changed what the step would change, the step fails with
// PreconditionFailed and writes nothing.
#pragma once

#include "ui/session/writes/key_change.h"

#include <functional>

namespace ringmaster {

struct UndoStep {
    // age: of the write. A restored value expires when it would have expired without the write.
    using Run = std::function<void(NodeClient& client, std::chrono::milliseconds age, QObject* context,
                                   const ClientCallback<ClientValue>& done)>;
    Key key;
    Run run;
    bool isRepeatable = false; // also after an attempt that may have taken effect, in whole or in part
};

// Each returns no step if the write has changed nothing, or if the earlier state is not known.
QList<UndoStep> undoStepsOf(const KeyReplacement& change);
// written: the answer to the write.
QList<UndoStep> undoStepsOf(const KeyUpdate& change, const ClientValue& written);
QList<UndoStep> undoStepsOfIncrement(const Key& strictKey, qint64 by, const ClientValue& written);

// Writes nothing, and fails unless the key holds only the value that the change has written.
UndoStep checkOf(const KeyReplacement& change);

} // namespace ringmaster
