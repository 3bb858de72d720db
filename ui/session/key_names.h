// SPDX-License-Identifier: GPL-3.0-or-later
// What the window calls a key in pictures and sentences.
#pragma once

#include <QString>

namespace ringmaster {

// The key of a story has a long random name, so that it touches nobody's data. This stands for
// it.
QString storyKeyName();

} // namespace ringmaster
