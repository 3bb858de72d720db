// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/access_control.h"

#include "nodecore/server/access/audit_file.h"

namespace ringmaster {

AccessControl::AccessControl(const AccessOptions& options, const DirectoryCache::Ports& ports,
                             std::unique_ptr<Worker> worker)
    : m_options(options)
    , m_clock(ports.clock)
    , m_worker(std::move(worker))
    , m_directory(ports, options)
    , m_passwords(m_directory, *m_worker, ports.clock, options.passwordCost)
    , m_strangers(options.maxUnauthenticated, ports.clock, ports.log)
{}

Result<std::unique_ptr<AccessControl>> AccessControl::create(const AccessOptions& options,
                                                             const QString& nodeName,
                                                             const DirectoryCache::Ports& ports,
                                                             std::unique_ptr<Worker> worker)
{
    std::unique_ptr<AccessControl> access(new AccessControl(options, ports, std::move(worker)));
    if (options.auditFile.isEmpty())
        return access;
    if (const Result<void> writable = AuditFile::probe(options.auditFile); !writable)
        return std::unexpected(writable.error());
    access->m_audit = std::make_unique<AuditLog>(
        AuditLog::Options{options.auditFile, nodeName, options.auditsKeys}, ports.clock, ports.log);
    return access;
}

} // namespace ringmaster
