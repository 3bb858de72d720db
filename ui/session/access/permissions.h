// SPDX-License-Identifier: GPL-3.0-or-later
// What the user who is signed in may do. Each function returns the reason against an act as a sentence, or
// nothing if the act is allowed. An open cluster allows everything. The nodes decide by the same rules.
#pragma once

#include "nodecore/protocol/words/access_words.h"

#include <QByteArray>
#include <QString>

#include <functional>

class QAction;
class QObject;
class QWidget;

namespace ringmaster {

class ClusterSource;

QString whyNot(ClusterSource& source, UserRole needed);
// keyOrPrefix: allowed if the user may write every key that begins with it.
QString whyNotWrite(ClusterSource& source, const QByteArray& keyOrPrefix);
// Allowed if the user may write at least the keys of one grant.
QString whyNotWriteAny(ClusterSource& source);

// A reason disables the control and replaces its tool tip. Without one, the control has its own tool tip, and
// is enabled if `isPossible`.
void setAllowed(QWidget* control, const QString& reason, bool isPossible = true);
void setAllowed(QAction* control, const QString& reason, bool isPossible = true);

// Calls `follow` whenever the reasons above may have changed, until context is destroyed.
void followRights(ClusterSource& source, QObject* context, const std::function<void()>& follow);

} // namespace ringmaster
