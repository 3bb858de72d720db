// SPDX-License-Identifier: GPL-3.0-or-later
// One program writes "é" where another writes "\u00e9". A comparison of bytes needs one spelling. Pure.
#pragma once

#include <QByteArray>

#include <span>

namespace ringmaster {

// Gives each string that any of the texts escapes that same spelling in all of them.
void unifyEscapes(std::span<QByteArray* const> texts);

} // namespace ringmaster
