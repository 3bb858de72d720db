// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/index_build.h"

#include "app/ringctl/parts/await.h"

#include <QDeadlineTimer>
#include <QMap>

#include <algorithm>
#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds indexPollInterval{100};

class IndexWait {
public:
    explicit IndexWait(IndexBuild build)
        : m_build(std::move(build))
    {}

    // A node may die before it has told the others, so the next node is asked to add the index again.
    ClientResult<ClientIndex> run()
    {
        for (;; m_build.nodes.append(m_build.nodes.takeFirst())) {
            ClientResult<ClientIndex> index = addThrough(m_build.nodes.first());
            const bool mayPass = !index && (index.error().status == 0 || index.error().status >= 500);
            if (!mayPass || m_deadline.hasExpired())
                return index;
            pauseFor(indexPollInterval);
        }
    }

private:
    ClientResult<ClientIndex> addThrough(const QUrl& node)
    {
        NodeClient client({node});
        const auto added = await<QList<ClientIndex>>(
            [&](QObject* context, auto done) { addIndex(client, m_build.prefix, context, done); });
        // A node with a full disk passes the prefix on, and stores it later.
        if (!added && added.error().word != ErrorWord::ReadOnly)
            return std::unexpected(added.error());
        for (;; pauseFor(indexPollInterval)) {
            ClientResult<ClientIndex> index = stateAt(client);
            if (!index || membersIn(*index, IndexView::Stage::Building).isEmpty())
                return index;
            noteProgress(*index);
            if (m_deadline.hasExpired())
                return index;
        }
    }

    ClientResult<ClientIndex> stateAt(NodeClient& client) const
    {
        const auto all = await<QList<ClientIndex>>(
            [&](QObject* context, auto done) { listIndexes(client, context, done); });
        if (!all)
            return std::unexpected(all.error());
        if (const auto index = std::ranges::find(*all, m_build.prefix, &ClientIndex::prefix);
            index != all->end())
            return *index;
        ClientError removed;
        removed.status = httpStatusOf(ErrorWord::Conflict);
        removed.word = ErrorWord::Conflict;
        removed.message = u"The index was removed before it was complete."_s;
        return std::unexpected(removed);
    }

    void noteProgress(const ClientIndex& index)
    {
        QMap<QString, int> percents;
        for (const ClientIndex::OnMember& member : index.members)
            percents.insert(member.node, member.percent);
        if (std::exchange(m_percents, percents) == percents)
            return;
        m_deadline.setRemainingTime(m_build.timeout);
        m_build.progressed(index);
    }

    IndexBuild m_build;
    QDeadlineTimer m_deadline{m_build.timeout};
    QMap<QString, int> m_percents;
};

} // namespace

ClientResult<ClientIndex> buildIndex(IndexBuild build)
{
    return IndexWait(std::move(build)).run();
}

QStringList membersIn(const ClientIndex& index, IndexView::Stage stage)
{
    QStringList names;
    for (const ClientIndex::OnMember& member : index.members) {
        if (member.stage == stage)
            names.append(member.node);
    }
    return names;
}

} // namespace ringmaster::ctl
