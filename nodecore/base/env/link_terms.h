// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace ringmaster {

// The terms that two members agreed on when their link was opened; they determine the format of messages
// (wire/hello.h).
struct LinkTerms {
    quint16 version = 0; // of the protocol; 0: there is no link
    friend bool operator==(const LinkTerms&, const LinkTerms&) = default;
};

} // namespace ringmaster
