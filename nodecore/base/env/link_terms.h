// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace ringmaster {

// The terms that two members agreed on when their link was opened; they determine the format of messages
// (wire/hello.h).
struct LinkTerms {
    quint16 version = 0;      // newest protocol version that both support; 0: there is no link
    quint64 capabilities = 0; // common capabilities, one bit each
    friend bool operator==(const LinkTerms&, const LinkTerms&) = default;
};

} // namespace ringmaster
