// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/one_cluster.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/client/silent_addresses.h"

#include <QEventLoop>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

Result<QList<QUrl>> checkSingleCluster(const QList<QUrl>& nodes, bool writes)
{
    if (nodes.size() < 2)
        return nodes;
    QEventLoop loop;
    QList<AskedNode> asked;
    ResolvedHosts hosts;
    askClusters(nodes, &loop, [&](QList<AskedNode> answers) {
        asked = std::move(answers);
        resolveHosts(asked, &loop, [&](ResolvedHosts resolved) {
            hosts = std::move(resolved);
            loop.quit();
        });
    });
    loop.exec();
    if (const auto disagreement = disagreementOf(asked))
        return failure(ErrorCode::Conflict,
                       *disagreement + u" Nothing was done. Give --url the addresses of one cluster only."_s);
    QList<QUrl> usable;
    QList<QUrl> silent;
    for (const AskedNode& node : std::as_const(asked))
        (node.members ? usable : silent).append(node.url);
    if (usable.isEmpty())
        return nodes;
    for (const QUrl& address : std::as_const(silent)) {
        const SilentAddress kind = classifySilent(address, asked, hosts);
        if (kind == SilentAddress::Unknown) {
            const QString doubt = u"%1 does not answer, and no member of this cluster has that address: it "
                                  u"may belong to another "
                                  "cluster."_s.arg(address.authority());
            if (writes)
                return failure(ErrorCode::Conflict,
                               doubt + u" Nothing was done. Remove the address from --url."_s);
            note(u"ringctl: "_s + doubt);
        }
        if (kind == SilentAddress::OfMember || !writes)
            usable.append(address);
    }
    return usable;
}

} // namespace ringmaster::ctl
