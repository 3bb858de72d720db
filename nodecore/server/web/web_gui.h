// SPDX-License-Identifier: GPL-3.0-or-later
// The web GUI: the page at "/" and its files below "/web/", from resources/web. Qt HttpServer routes and
// answers these requests. The files are the same on every node and for every client, so they need no
// permission.
#pragma once

#include "nodecore/server/http/reply.h"
#include "nodecore/server/web/qt_router.h"

namespace ringmaster {

class WebGui {
public:
    // Adds the GUI's routes to the router, which must outlive this object.
    explicit WebGui(QtRouter& router);

    // Answers a GET or HEAD request for the page or for one of its files.
    void answer(const HttpRequest& request, const HttpReply& reply);

private:
    QtRouter& m_router;
    QByteArray m_fields; // lines for the head of each answer
};

} // namespace ringmaster
