// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/published_ports.h"

#include "nodecore/client/cluster_agreement.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/io/httpclient/node_request.h"

#include <map>
#include <mutex>

namespace ringmaster::published {

namespace {

std::mutex addressesMutex;
std::map<std::pair<NodeId, QString>, QString> addresses; // by member and announced address

class Probe : public QObject {
public:
    Probe(const QUrl& given, QObject* context, std::function<void()> done)
        : QObject(context)
        , m_given(originOf(given))
        , m_done(std::move(done))
    {
        askWhoAnswers(m_given, [this](const MemberSnapshot* member) {
            if (member == nullptr || member->url() == m_given)
                return finish();
            m_member = *member;
            askWhoAnswers(m_member.url(), [this](const MemberSnapshot* there) {
                isSame(there) ? finish() : confirm(confirmations);
            });
        });
    }

private:
    static constexpr int confirmations = 4;

    // Each question has a connection of its own, which a load balancer would give to another node.
    void askWhoAnswers(const QUrl& node, const std::function<void(const MemberSnapshot*)>& take)
    {
        askForMembers(*new NodeClient({node}, this), this, [take](const ClientResult<ClusterSnapshot>& seen) {
            take(seen ? findMember(seen->members, seen->answeredBy) : nullptr);
        });
    }

    bool isSame(const MemberSnapshot* member) const
    {
        return member != nullptr && isSameMember(*member, m_member);
    }

    void confirm(int times)
    {
        if (times > 0)
            return askWhoAnswers(m_given, [this, times](const MemberSnapshot* member) {
                isSame(member) ? confirm(times - 1) : finish();
            });
        {
            const std::scoped_lock lock(addressesMutex);
            addresses[{m_member.id, m_member.httpAddress}] = m_given.authority();
        }
        finish();
    }

    void finish()
    {
        deleteLater();
        m_done();
    }

    QUrl m_given;
    std::function<void()> m_done;
    MemberSnapshot m_member;
};

} // namespace

void learn(const QUrl& given, QObject* context, std::function<void()> done)
{
    new Probe(given, context, std::move(done));
}

QString addressOf(const MemberSnapshot& member)
{
    const std::scoped_lock lock(addressesMutex);
    const auto found = addresses.find({member.id, member.httpAddress});
    return found == addresses.end() ? member.httpAddress : found->second;
}

} // namespace ringmaster::published
