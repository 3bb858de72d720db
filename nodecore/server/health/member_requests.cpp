// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/member_requests.h"

#include "nodecore/base/env/worker.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/protocol/health/health_json.h"

#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

MemberRequests::MemberRequests(std::optional<TlsFiles> tls, Worker& worker)
    : m_tls(std::move(tls))
    , m_worker(worker)
{}

void MemberRequests::get(const Member& member, const QByteArray& target, std::chrono::milliseconds timeout,
                         Done done)
{
    Link& link = m_links[member.name];
    const QUrl url((m_tls ? u"https://"_s : u"http://"_s) + member.httpAddress);
    const Done finish = [waiting = std::make_shared<Done>(std::move(done))](const auto& answer) {
        if (const Done first = std::exchange(*waiting, {}))
            first(answer);
    };
    link.isRefused = false;
    QTimer::singleShot(timeout, &link.pool,
                       [url, finish] { finish(health_json::silenceOf(url, u"the time is up"_s)); });
    const auto send = [&link, url, target, timeout, finish] {
        link.pool.send(url, {.method = "GET", .target = target, .headers = {}, .body = {}}, timeout,
                       [&link, url, finish](const NodeResult& result) {
                           if (result ? result->status == 401 : result.error().tls != TlsProblem::None)
                               link.hasCredentials = false;
                           link.isRefused = !result && result.error().tls == TlsProblem::ClientCertificate;
                           finish(result ? health_json::answerOf(url, result->status, result->body)
                                         : health_json::silenceOf(url, result.error().detail));
                       });
    };
    if (!m_tls || link.hasCredentials) {
        send();
        return;
    }
    if (link.isLoading) // The disk hangs, so more work would only pile up.
        return;
    link.isLoading = true;
    const auto loaded = std::make_shared<Result<SharedCredentials>>();
    m_worker.run([loaded, tls = *m_tls, name = member.name] { *loaded = Credentials::ofNode(tls, name); },
                 [&link, loaded, send, finish] {
                     link.isLoading = false;
                     if (!*loaded) {
                         finish(std::unexpected(loaded->error().message));
                         return;
                     }
                     link.pool.setCredentials(**loaded);
                     link.hasCredentials = true;
                     send();
                 });
}

bool MemberRequests::isRefusedBy(const QString& member) const
{
    const auto link = m_links.find(member);
    return link != m_links.end() && link->second.isRefused;
}

} // namespace ringmaster
