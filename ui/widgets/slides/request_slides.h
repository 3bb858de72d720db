// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a request message by message, from its trace. Pure.
#pragma once

#include "ui/widgets/slides/slide.h"

namespace ringmaster {

// The client's part of a request, which the trace does not know.
struct ToldRequest {
    struct Part {
        QString words; // on the arrow
        QString caption;
    };

    QString client;
    QString via;
    Part question;
    Part answer;
    RingLine told;  // stays on the client's card; Health::Good if the request has succeeded
    int voters = 0; // N for a strict key, otherwise 0
    std::optional<QList<ShownCopy>> holds = {}; // after the answer; nothing: as before
};

// Returns a slide for each message, in the order of the trace. A node keeps its holdings of `before` until
// the message that changes them reaches it. Earlier arrows stay, unless the request touches one of their
// ends. timeline: without steps if the trace is lost; then only the client's two messages are shown.
QList<Slide> requestSlides(Slide before, const Holdings& after, const ToldRequest& told,
                           const Timeline& timeline);

} // namespace ringmaster
