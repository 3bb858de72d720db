// SPDX-License-Identifier: GPL-3.0-or-later
// The credentials of this process, by the address of the node, as ~/.netrc holds them for curl.
//
// Every connection to an https address looks its credentials up here, unless its owner has set its own. So
// code that asks nodes needs to know nothing about signing in. Nodes do not use the keyring, because one
// process may hold several nodes. Thread-safe.
#pragma once

#include "nodecore/io/httpclient/credentials.h"

#include <QUrl>

namespace ringmaster::keyring {

// For all addresses without credentials of their own. At first these are Credentials::anonymous().
void setDefault(SharedCredentials credentials);
// Open connections with other credentials are replaced before their next request. credentials: null while the
// user is signed out; requests to these nodes then fail without being sent.
void assign(const QList<QUrl>& nodes, const SharedCredentials& credentials);
void remove(const QList<QUrl>& nodes);

// Returns null if the user is signed out.
SharedCredentials credentialsFor(const QUrl& node);

} // namespace ringmaster::keyring
