// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which writes cost data, and words their questions and reports. Pure. All texts are safe to display.
#pragma once

#include "nodecore/client/key_edit.h"
#include "ui/session/writes/key_change.h"

#include <QCoreApplication>
#include <QStringList>

namespace ringmaster {

struct WriteQuestion {
    QString question;
    QStringList losses; // a sentence for each; a write without losses needs no question
    QString act;        // the text of the button that agrees
};

struct WriteWords {
    static WriteQuestion question(const KeyReplacement& change);
    static WriteQuestion question(const KeyUpdate& change);
    // The editor shows the value that it replaces, so an edit of a single value is no loss.
    static WriteQuestion question(const KeyEdit& edit);

    // Each report is one or two sentences about a write that has succeeded.
    static QString report(const KeyReplacement& change, const ClientValue& answer);
    static QString report(const KeyUpdate& change);
    static QString report(const KeyEdit& edit, const KeyEditOutcome& outcome);
    static QString reportOfIncrement(const Key& key, qint64 by);

    // Says whether an update whose outcome is unknown can be sent again.
    static QString doubt(const crdt::Update& update);

    Q_DECLARE_TR_FUNCTIONS(WriteWords)
};

} // namespace ringmaster
