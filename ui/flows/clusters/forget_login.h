// SPDX-License-Identifier: GPL-3.0-or-later
// Ends the window's sign-in to a cluster that the user forgets. GUI thread; does not block.
#pragma once

#include <QObject>
#include <QUrl>

#include <functional>

namespace ringmaster {

// Erases the saved login of the place, and revokes its token at these nodes if the window has made it. If
// there is such a token, `done` gets a sentence about it, unless context is destroyed first.
void forgetLogin(const QString& place, const QList<QUrl>& nodes, QObject* context,
                 std::function<void(const QString& message)> done);

} // namespace ringmaster
