// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which acknowledged writes an answer must reflect. Shared by the checkers.
#pragma once

#include "nodecore/lab/check/history/causality.h"
#include "nodecore/lab/check/history/checkers.h"

namespace ringmaster::history {

using Operations = std::vector<const Operation*>; // of one key

// True if the write has a TTL that may be over at this time, by a correct clock that counts milliseconds.
bool mayBeDue(const Operation& write, MonoTime time);

class Visibility {
public:
    // Both must outlive this object.
    Visibility(const Promises& promises, const Causality& causality)
        : m_promises(promises)
        , m_causality(causality)
    {}

    // True if the read or listing must reflect the write: always after healing, otherwise if a primary must
    // have answered both.
    bool mustBeVisible(const Operation& write, const Operation& read) const;
    // The operations superseded by deletes that may have taken effect before the answer. A reaped delete
    // leaves no trace in the answer. A write that may have expired counts as deleted, with all that it had
    // seen. Where no answer records what was hidden, so do the overwrites that it hides.
    OpSet supersededByDeletes(const Operation& answer, const Operations& ofKey) const;
    // True unless `overwrite` certainly has a later stamp than `rival`.
    bool mayWinOver(const Operation& rival, const Operation& overwrite) const;
    // True if the write is an overwrite, and one that may be later has a TTL that may be over. The last
    // overwrite goes on hiding its siblings when it has expired.
    bool mayHaveLostToExpired(const Operation& write, const Operation& answer, const Operations& ofKey) const;

private:
    bool mustSurvive(const Operation& write) const;
    bool mayHaveExpired(const Operation& write, const Operation& answer, bool mayBeHidden) const;

    const Promises& m_promises;
    const Causality& m_causality;
};

} // namespace ringmaster::history
