// SPDX-License-Identifier: GPL-3.0-or-later
// Short programs that write a key and read it back, and run as they are. Pure functions.
#pragma once

#include <QUrl>

namespace ringmaster {

enum class SnippetKind { Curl, Python, JavaScript, Redis };

struct SnippetTarget {
    QUrl node;                 // with https, the snippets sign in
    QString authority = {};    // the path of ca.crt; empty: those that the system trusts
    QString token = {};        // empty: the snippets read RINGCTL_TOKEN
    QString redisAddress = {}; // host:port
};

// Returns nothing for Redis if the target has no such port.
QString snippetOf(SnippetKind kind, const SnippetTarget& target);

} // namespace ringmaster
