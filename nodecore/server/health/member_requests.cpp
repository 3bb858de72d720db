// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/member_requests.h"

#include "nodecore/base/env/worker.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/protocol/health/health_json.h"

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
    const auto send = [&link, url, target, timeout, done] {
        link.pool.send(url, {.method = "GET", .target = target, .headers = {}, .body = {}}, timeout,
                       [&link, url, done](const NodeResult& result) {
                           const bool isRefused =
                               result ? result->status == 401 : result.error().tls != TlsProblem::None;
                           link.hasCredentials = link.hasCredentials && !isRefused;
                           done(result ? health_json::answerOf(url, result->status, result->body)
                                       : health_json::silenceOf(url, result.error().detail));
                       });
    };
    if (!m_tls || link.hasCredentials) {
        send();
        return;
    }
    const auto loaded = std::make_shared<Result<SharedCredentials>>();
    m_worker.run([loaded, tls = *m_tls, name = member.name] { *loaded = Credentials::ofNode(tls, name); },
                 [&link, loaded, send, done = std::move(done)] {
                     if (!*loaded) {
                         done(tl::make_unexpected(loaded->error().message));
                         return;
                     }
                     link.pool.setCredentials(**loaded);
                     link.hasCredentials = true;
                     send();
                 });
}

} // namespace ringmaster
