// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what the Write form sends as it stands, and says so. A view of the form's state: do not keep it.
#pragma once

#include "ui/widgets/forms/seen_contexts.h"
#include "ui/widgets/forms/side_reads.h"
#include "ui/widgets/forms/write_effect.h"
#include "ui/widgets/forms/write_fields.h"

#include <QCoreApplication>

namespace ringmaster {

struct WritePlan {
    Key key;
    const WriteFields& fields;
    const std::optional<KeyAnswer>& known; // the latest answer about the key
    const SeenContexts& seen;
    const SplitAncestors& ancestors;
    const ClusterFacts& facts;
    bool ignoresClock = false;
    bool isUnchosen = false; // the clock covers several values, and the user has not chosen it
    bool mayRead = false;    // before the write
    bool awaitsSide = false; // the version of the chosen side is still being read

    bool isKnownAbsent() const;
    // The form has neither a value nor a clock, so it reads the key and changes only what was typed.
    bool readsFirst() const;
    // The write is refused. Otherwise Return, pressed twice or after a TTL, would drop all siblings but one.
    bool needsChoice() const;
    // With the clock of the awaited answer, the typed value would replace a version that was never shown.
    bool wouldReplaceUnseen(const ClientValue& ofSide) const;
    // The key's own clock would change what the write does.
    bool offersKeysClock() const;
    // Returns the type if the fields hold an unchanged counter, set or map. Writing that whole would bring
    // back
    // what others have removed meanwhile.
    std::optional<crdt::Type> keptKind() const;
    [[nodiscard]] Result<QByteArray> context() const;
    // Returns the values that context() covers; nothing if the form has not seen them.
    std::optional<QList<WholeValue>> replaced() const;
    // Returns the versions that the clock in the form stands for.
    QList<ClientSibling> held() const;
    WriteEffect effect() const;

private:
    SeenContexts shownClocks() const;
    PlannedWrite write() const;

    Q_DECLARE_TR_FUNCTIONS(WritePlan)
};

} // namespace ringmaster
