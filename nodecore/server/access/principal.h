// SPDX-License-Identifier: GPL-3.0-or-later
// The client of a request: who it is, where it connects from, and what it may do. Immutable.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/protocol/rights.h"
#include "nodecore/protocol/token_text.h"
#include "nodecore/protocol/words/error_word.h"

#include <functional>
#include <memory>

namespace ringmaster {

class AuditLog;
class LoginWatch;

// Drawn at random when a user is created, so a later user with the same name is another user.
using UserId = StrongId<struct UserIdTag>;

enum class CredentialKind : quint8 { None, Certificate, Token, Password };

struct ClientOrigin {
    const char* door = ""; // a string literal: "http", "redis" or "avro"
    QString address = {};
};

// The word is Unauthenticated, Forbidden, TooManyAttempts or Unavailable.
struct AccessRefusal {
    ErrorWord word = ErrorWord::Unauthenticated;
    QString message;
};

struct Principal {
    QString name = {}; // a user, "root", or "node:NAME"; empty without credentials
    AccessRights rights = {};
    CredentialKind credential = CredentialKind::None;
    UserId user = {};         // 0 without a record
    AccessTokenId token = {}; // of CredentialKind::Token
    ClientOrigin origin = {};
    AuditLog* audit = nullptr;    // null: the node keeps no audit log
    LoginWatch* logins = nullptr; // null: the node is open

    // A client of a closed node without credentials and without a role.
    bool isStranger() const { return name.isEmpty() && rights.role == UserRole::None; }
    // Returns why the client lacks the permission; nothing if the client has it.
    std::optional<AccessRefusal> refusalOf(Permission permission) const;
};

using PrincipalPtr = std::shared_ptr<const Principal>;
using ClientIdentity = std::expected<PrincipalPtr, AccessRefusal>;
// Returns who a connection's client is now; users and their rights may change while the connection is open.
using ClientWatch = std::function<ClientIdentity()>;

// May do nothing.
const PrincipalPtr& strangerPrincipal();
// May do everything: the client of an open node.
const PrincipalPtr& openPrincipal();

} // namespace ringmaster
