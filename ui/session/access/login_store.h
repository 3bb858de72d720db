// SPDX-License-Identifier: GPL-3.0-or-later
// Remembers how the user has signed in to each closed cluster, for all windows. GUI thread; nothing blocks.
//
// A password is never stored. A token goes into the system's key store (qtkeychain), or into a file of mode
// 0600 where there is none. The user's settings hold the rest, which is no secret.
#pragma once

#include "nodecore/io/httpclient/credentials.h"

#include <QObject>

#include <functional>

namespace ringmaster {

enum class TokenStorage { None, KeyStore, File };

struct Login {
    CredentialFiles files;
    QString user;    // as it was typed with a password
    QString tokenId; // of a token that the window has created, and so revokes at sign-out
    // Set by save():
    TokenStorage storage = TokenStorage::None;
    QString entry; // names the stored token; another one after each save()
    friend bool operator==(const Login&, const Login&) = default;
};

// place: the URL of the attached node. Callbacks run from the event loop, unless context is destroyed first.
namespace login_store {

// Returns an empty login if none was saved.
Login find(const QString& place);
// Fails if a file of the login cannot be used. A token that cannot be read is left out.
void loadCredentials(const Login& login, QObject* context,
                     std::function<void(const Result<SharedCredentials>&)> done);
// Replaces the login of this place and erases its token. token: may be empty. done: may be empty; only with a
// token, it is called when find() says where the token is.
void save(const QString& place, const Login& login, const QString& token = {}, QObject* context = nullptr,
          std::function<void()> done = {});
void forget(const QString& place);

// The file of a token with TokenStorage::File.
QString tokenFile(const Login& login);

} // namespace login_store

} // namespace ringmaster
