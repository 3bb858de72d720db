// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/copied_store.h"

#include "nodecore/httpclient/credentials.h"

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds interval{500};

} // namespace

Result<std::unique_ptr<CopiedStore>> CopiedStore::create(const std::vector<Member>& others,
                                                         const std::optional<TlsFiles>& tls)
{
    std::unique_ptr<CopiedStore> copy(new CopiedStore);
    for (const Member& member : others) {
        const auto credentials = tls ? Credentials::ofNode(*tls, member.name) : SharedCredentials();
        if (!credentials)
            return tl::make_unexpected(credentials.error());
        const QUrl url((tls ? QStringLiteral("https://") : QStringLiteral("http://")) + member.httpAddress);
        copy->m_names.append(member.name);
        copy->m_members.push_back(std::make_unique<NodeClient>(QList<QUrl>{url}));
        copy->m_members.back()->setCredentials(*credentials);
    }
    return copy;
}

CopiedStore::CopiedStore()
{
    m_timer.setInterval(interval);
    connect(&m_timer, &QTimer::timeout, this, &CopiedStore::askAll);
}

void CopiedStore::start()
{
    m_timer.start();
    askAll();
}

void CopiedStore::askAll()
{
    for (const std::unique_ptr<NodeClient>& member : m_members) {
        member->json(QStringLiteral("/health"), this, [this](const ClientResult<QJsonObject>& health) {
            // A member that serves from a copy cannot refill this node. An answer without the member's name
            // is the one for strangers, which does not say whether it does.
            if (!health || !health->contains(QLatin1String("node")) ||
                health->value(QLatin1String("trusts_copy")).toBool() || m_isDecided)
                return;
            m_isDecided = true;
            m_timer.stop();
            Q_EMIT memberServes(health->value(QLatin1String("node")).toString());
        });
    }
}

} // namespace ringmaster
