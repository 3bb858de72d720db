// SPDX-License-Identifier: GPL-3.0-or-later
// What an import does with a key that has a value.
#pragma once

namespace ringmaster {

enum class OnConflict {
    Replace, // read the key and replace its value
    Sibling, // write without reading: existing values become siblings
    Skip,    // do not change existing keys
};

} // namespace ringmaster
