// SPDX-License-Identifier: GPL-3.0-or-later
// The groups for the key exchange of TLS, in the order in which nodes and their clients prefer them. A
// system's own order may begin with P-384, which costs five times as much as P-256, and protects no more than
// the certificates' keys of P-256 do.
#pragma once

namespace ringmaster {

inline constexpr char keyExchangeGroups[] = "P-256:X25519:P-384:P-521:X448:ffdhe2048:ffdhe3072:ffdhe4096";

} // namespace ringmaster
