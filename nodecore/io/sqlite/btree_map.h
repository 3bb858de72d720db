// SPDX-License-Identifier: GPL-3.0-or-later
// Abseil's B-tree. Its release in Debian 12 includes <ciso646>, of which the standard library warns.
#pragma once

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"
#include <absl/container/btree_map.h> // IWYU pragma: export
#pragma GCC diagnostic pop
