// SPDX-License-Identifier: GPL-3.0-or-later
// What all doors of one node share to identify their clients: the users, the check of passwords, and the
// audit log. Each connection uses it through a ClientLogin. On the node's thread.
#pragma once

#include "nodecore/server/access/audit_log.h"
#include "nodecore/server/access/login_watch.h"
#include "nodecore/server/access/password_checker.h"
#include "nodecore/server/access/stranger_limit.h"

namespace ringmaster {

class AccessControl {
public:
    // The ports must outlive this object, and this object all doors. worker: for Argon2id alone. Returns
    // Malformed if the audit log cannot be written.
    [[nodiscard]] static Result<std::unique_ptr<AccessControl>> create(const AccessOptions& options,
                                                                       const QString& nodeName,
                                                                       const DirectoryCache::Ports& ports,
                                                                       std::unique_ptr<Worker> worker);

    const AccessOptions& options() const { return m_options; }
    const Clock& clock() const { return m_clock; }
    DirectoryCache& directory() { return m_directory; }
    PasswordChecker& passwords() { return m_passwords; }
    AuditLog* audit() { return m_audit.get(); } // null if there is none
    // Counts, by address, the tokens and certificates that made the node read the users again.
    AttemptLimiter& unknownCredentials() { return m_unknownCredentials; }
    StrangerLimit& strangers() { return m_strangers; }
    LoginWatch& logins() { return m_logins; }

private:
    AccessControl(const AccessOptions& options, const DirectoryCache::Ports& ports,
                  std::unique_ptr<Worker> worker);

    AccessOptions m_options;
    const Clock& m_clock;
    std::unique_ptr<Worker> m_worker;
    DirectoryCache m_directory;
    PasswordChecker m_passwords;
    StrangerLimit m_strangers;
    LoginWatch m_logins{m_clock};
    std::unique_ptr<AuditLog> m_audit;
    AttemptLimiter m_unknownCredentials{200, std::chrono::milliseconds(100)};
};

} // namespace ringmaster
