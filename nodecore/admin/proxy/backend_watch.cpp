// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/backend_watch.h"

#include "nodecore/protocol/route.h"

namespace ringmaster::proxy {

namespace {

// The answers of one round lead to one choice, and so to at most one reload.
constexpr std::chrono::milliseconds gatherAnswers{100};

} // namespace

BackendWatch::BackendWatch(QList<QUrl> seeds, Listener listener)
    : m_listener(std::move(listener))
    , m_table(std::move(seeds))
{
    m_choiceTimer.setSingleShot(true);
    m_choiceTimer.callOnTimeout([this] {
        if (const std::optional<BackendChoice> choice = m_table.choice())
            m_listener.chosen(*choice);
    });
    m_roundTimer.callOnTimeout([this] {
        askForMembers();
        for (auto& [member, each] : m_checks)
            check(member, each);
    });
    m_roundTimer.start(interval);
    askForMembers();
}

void BackendWatch::askForMembers()
{
    if (m_query != nullptr)
        return;
    m_query = new MembersQuery(m_pool, m_table.nodesToAsk(), &m_context);
    QObject::connect(
        m_query, &MembersQuery::answered, &m_context,
        [this](const QUrl& node, const ClusterSnapshot& members) { takeMembers(node, members); });
    QObject::connect(m_query, &MembersQuery::exhausted, &m_context,
                     [this](const QString& problem) { endQuery(failure(ErrorCode::Unavailable, problem)); });
    m_query->start();
}

void BackendWatch::takeMembers(const QUrl& node, const ClusterSnapshot& members)
{
    endQuery(m_table.setMembers(node, members));
    const QMap<QString, QUrl> wanted = m_table.membersToCheck();
    // Erasing a check also drops the answer that it waits for.
    std::erase_if(m_checks,
                  [&wanted](const auto& each) { return wanted.value(each.first) != each.second.url; });
    for (auto member = wanted.begin(); member != wanted.end(); ++member) {
        if (const auto [added, isNew] = m_checks.try_emplace(member.key()); isNew) {
            added->second.url = member.value();
            check(added->first, added->second);
        }
    }
    chooseSoon();
}

void BackendWatch::endQuery(const Result<void>& outcome)
{
    m_query->deleteLater();
    m_query = nullptr;
    m_listener.membersAsked(outcome);
}

void BackendWatch::check(const QString& member, Check& check)
{
    if (std::exchange(check.isUnderWay, true))
        return;
    check.pool.send(check.url, {"GET", route::health.data(), {}, {}}, checkTimeout,
                    [this, member, &check](const NodeResult& answer) {
                        check.isUnderWay = false;
                        m_table.noteCheck(member, answer);
                        chooseSoon();
                    });
}

void BackendWatch::chooseSoon()
{
    if (!m_choiceTimer.isActive())
        m_choiceTimer.start(gatherAnswers);
}

} // namespace ringmaster::proxy
