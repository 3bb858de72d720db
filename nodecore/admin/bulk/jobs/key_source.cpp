// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/key_source.h"

#include "nodecore/admin/bulk/jobs/bulk_job.h"
#include "nodecore/protocol/index_budget.h"

#include <deque>
#include <utility>

namespace ringmaster {

namespace {

class CountedKeys : public KeySource {
public:
    CountedKeys(qint64 count, std::function<KeyToRemove()> take)
        : m_count(count)
        , m_take(std::move(take))
    {}

    std::optional<KeyToRemove> next() override
    {
        if (atEnd())
            return std::nullopt;
        ++m_taken;
        return m_take();
    }
    bool atEnd() const override { return m_taken == m_count; }
    double share() const override { return shareOf(m_taken, m_count); }

private:
    const qint64 m_count;
    std::function<KeyToRemove()> m_take;
    qint64 m_taken = 0;
};

class ListedKeys : public KeySource {
public:
    explicit ListedKeys(PrefixListing listing)
        : m_listing(std::move(listing))
        , m_search({.prefix = m_listing.prefix},
                   m_listing.gaps == PrefixListing::Gaps::GoOn ? AtGap::GoOn : AtGap::Fail)
    {
        if (!m_listing.isParallel)
            m_search.keepRingOrder();
        m_search.beginWithIndex(KeyOrder::Ascending, indexBudget(m_search.prefix()));
        connect(&m_search, &KeySearch::found, this, &ListedKeys::take);
        // A slot of ended() must not call run().
        connect(&m_search, &KeySearch::ended, this, &ListedKeys::searchEnded, Qt::QueuedConnection);
    }

    void begin(const QList<QUrl>& nodes, Retries& retries) override
    {
        m_nodes = nodes;
        m_retries = &retries;
        run();
    }
    std::optional<KeyToRemove> next() override
    {
        if (m_keys.empty())
            return std::nullopt;
        KeyToRemove key{.key = std::move(m_keys.front())};
        m_keys.pop_front();
        m_search.hold(m_keys.size() >= mostWaiting);
        return key;
    }
    bool atEnd() const override { return m_keys.empty() && m_search.state() == KeySearch::State::Complete; }
    double share() const override { return m_search.share(); }
    void stop() override
    {
        m_isStopped = true;
        m_search.pause();
    }
    ListingGaps gaps() const override { return m_search.gaps(); }

private:
    static constexpr size_t mostWaiting = 2000;

    void run()
    {
        if (!m_isStopped)
            m_search.run(m_nodes);
    }

    void take(const QList<QByteArray>& keys)
    {
        m_hasAnswered = true;
        m_backoff = {};
        for (const QByteArray& key : keys) {
            if (Key::fromBytes(key) && (!m_listing.isWanted || m_listing.isWanted(key)))
                m_keys.push_back(key);
        }
        m_search.hold(m_keys.size() >= mostWaiting);
        Q_EMIT ready();
    }

    void searchEnded()
    {
        if (m_search.state() != KeySearch::State::Failed)
            return Q_EMIT ready();
        m_hasAnswered |= m_search.error().status != 0;
        if (m_hasAnswered)
            m_retries->after(m_search.error(), m_backoff,
                             {.repeat = [this] { run(); }, .giveUp = [this] { giveUp(); }});
        else
            giveUp();
    }

    void giveUp()
    {
        if (m_isStopped)
            return;
        if (m_listing.gaps != PrefixListing::Gaps::GoOnAfterWait || !m_hasAnswered ||
            !isTransient(m_search.error()))
            return Q_EMIT broke(m_search.error());
        m_listing.gaps = PrefixListing::Gaps::GoOn;
        m_search.goOnAtGaps();
        run();
    }

    PrefixListing m_listing;
    KeySearch m_search;
    QList<QUrl> m_nodes;
    Retries* m_retries = nullptr;
    Backoff m_backoff;
    std::deque<QByteArray> m_keys;
    bool m_hasAnswered = false;
    bool m_isStopped = false;
};

} // namespace

std::unique_ptr<KeySource> keysFrom(ChosenKeys keys)
{
    const int count = keys.count();
    return std::make_unique<CountedKeys>(
        count, [keys = std::move(keys)]() mutable { return KeyToRemove{.key = keys.next()}; });
}

std::unique_ptr<KeySource> keysFrom(std::vector<KeyToRemove> keys)
{
    const qint64 count = std::ssize(keys);
    return std::make_unique<CountedKeys>(
        count, [keys = std::move(keys), at = size_t{0}]() mutable { return std::move(keys[at++]); });
}

std::unique_ptr<KeySource> keysFrom(PrefixListing listing)
{
    return std::make_unique<ListedKeys>(std::move(listing));
}

} // namespace ringmaster
