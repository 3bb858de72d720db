// SPDX-License-Identifier: GPL-3.0-or-later
// What the window says about counters, sets and maps. All texts are safe to display.
#pragma once

#include "nodecore/client/node_client.h"

#include <QCoreApplication>

namespace ringmaster {

struct UpdateWords {
    static QString kind(crdt::Type type); // "counter"
    static QStringList kindTitles();      // "Counter" and so on, by crdt::Type
    // The kind for the content type of a merging value, otherwise the content type itself.
    static QString contentType(const QByteArray& type);
    // The beginning of a member, a name or a field's value, on one line.
    static QString beginning(const QByteArray& bytes);
    // "17", "3 members" or "1 field".
    static QString amount(const crdt::Value& value);
    static QString amount(const ClientSibling& sibling); // empty for a plain value
    static QString failure(const ClientError& error);

    Q_DECLARE_TR_FUNCTIONS(UpdateWords)
};

} // namespace ringmaster
