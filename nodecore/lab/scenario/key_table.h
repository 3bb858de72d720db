// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of a script while it is parsed, and the key that each statement is about.
//
// A script that declares no key has a plain key "cart", a counter "likes" and a lock "lock", as far as it
// uses them.
#pragma once

#include "nodecore/lab/scenario/script.h"

namespace ringmaster::scenario {

class KeyTable {
public:
    static constexpr qsizetype mostKeys = 6;

    // Both return what is wrong, as the end of a sentence; empty if nothing is.
    [[nodiscard]] QString declare(const ScriptKey& key);
    // Gives a statement without "on" the first key of a kind that it can use.
    [[nodiscard]] QString resolve(Statement& statement);

    // Never empty.
    QList<ScriptKey> keys() const;

private:
    QList<ScriptKey> m_declared;
    QByteArrayList m_used;
};

} // namespace ringmaster::scenario
