// SPDX-License-Identifier: GPL-3.0-or-later
// What the loading of a database does about parts that cannot be read.
#pragma once

namespace ringmaster {

enum class Loading {
    Whole,      // fails with Damaged
    WhatIsLeft, // leaves them out; only for a rebuild
};

} // namespace ringmaster
