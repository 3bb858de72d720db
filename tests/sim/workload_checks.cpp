// SPDX-License-Identifier: GPL-3.0-or-later
// Workload: probes, final reads, listings, pages and placement requests.
#include "tests/sim/recorded_answer.h"
#include "tests/sim/workload.h"

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr int finalClient = -1;
constexpr int firstProber = 1000;
constexpr size_t fewKeys = 20; // at most this many keys are finally read through every node

} // namespace

void Workload::probe()
{
    m_isProbing = true;
    m_probers.resize(size_t(m_cluster.size()));
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (!m_cluster.isUp(node))
            continue;
        Client& prober = m_probers[size_t(node)];
        prober.number = firstProber + node;
        const QByteArray key = m_keys[m_random.below(m_keys.size())];
        read(prober, node, key, [this, &prober, node, key](const Session& session) {
            write(prober, node, key, false, session, [](const Session&) {});
        });
    }
}

void Workload::readEverything()
{
    std::vector<int> nodes;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (m_cluster.isUp(node))
            nodes.push_back(node);
    }
    for (const QByteArray& key : m_keys) {
        if (m_keys.size() <= fewKeys) {
            for (const int node : nodes)
                finalRead(node, key);
        } else {
            finalRead(nodes[m_random.below(nodes.size())], key);
        }
    }
    for (const int node : nodes)
        list(nullptr, node);
}

// A final read after convergence, without a client.
void Workload::list(Client* client, int node)
{
    Operation operation;
    operation.kind = OpKind::List;
    operation.client = client ? client->number : finalClient;
    operation.node = node;
    operation.isFinal = client == nullptr;
    operation.quorum = m_scenario.readQuorum;
    operation.primaries = m_scenario.readQuorum;
    const OpId id = began(std::move(operation));
    m_underWay[id] = client;
    listOn(id, {Slot{0}, std::nullopt}, {});
}

void Workload::listOn(OpId id, const ObjectCursor& from, std::vector<QByteArray> soFar)
{
    const int node = m_history.at(id).node;
    const int limit = 1 + static_cast<int>(m_random.below(m_keys.size() + 2));
    const auto done = [this, id, soFar = std::move(soFar)](const RequestResult<PageOfKeys>& page) mutable {
        const auto waiting = m_underWay.find(id);
        if (waiting == m_underWay.end())
            return;
        Client* client = waiting->second;
        if (page) {
            for (const Key& key : page->keys)
                soFar.push_back(key.bytes());
            if (page->next) // not from within the callback
                return m_cluster.queue().after(1us, [this, id, next = *page->next, soFar] {
                    if (m_underWay.count(id) > 0)
                        listOn(id, next, soFar);
                });
        }
        Operation answer = page ? Operation() : failureOf(page.error());
        if (page)
            answer.outcome = Outcome::Acknowledged;
        answer.listed = std::move(soFar);
        if (ended(id, std::move(answer)) && client)
            later(*client);
    };
    m_cluster.node(node).requests().keys({from, {}, limit}, done);
    m_cluster.touched(node);
}

void Workload::allowInListings(const std::vector<QByteArray>& keys)
{
    for (const QByteArray& key : keys) {
        Operation unanswered;
        unanswered.kind = OpKind::Write;
        unanswered.key = key;
        m_history.begin(std::move(unanswered));
        m_keysOfOthers.insert(key);
    }
}

RangeCallback Workload::recordPage(const PageCall& call)
{
    Operation operation;
    operation.kind = OpKind::List;
    operation.client = rangeClient;
    operation.node = call.node;
    operation.quorum = call.request.options.quorum.value_or(m_scenario.readQuorum);
    operation.primaries = m_scenario.mayHaveFallbacks() ? 0 : operation.quorum;
    const OpId id = began(std::move(operation));
    m_underWay[id] = nullptr;
    return [this, id, request = call.request](const RequestResult<RangePage>& page) {
        if (!page)
            return void(ended(id, failureOf(page.error())));
        Operation answer;
        answer.outcome = Outcome::Acknowledged;
        answer.page = {coveredBy(request, *page), page->count};
        for (const RangeItem& item : page->items)
            answer.listed.push_back(item.key.bytes());
        if (!ended(id, std::move(answer)) || request.detail != RangeRequest::Detail::Values)
            return;
        for (const RangeItem& item : page->items) {
            if (!m_keysOfOthers.contains(item.key.bytes()))
                m_history.addItem(id, item.key.bytes(), answerOf(item.siblings));
        }
    };
}

// Recorded as a read without guarantees: it may only show values that were written.
void Workload::askPlacement(Client& client, int node, const QByteArray& key)
{
    Operation operation;
    operation.client = client.number;
    operation.node = node;
    operation.key = key;
    const OpId id = began(std::move(operation));
    m_underWay[id] = &client;
    m_cluster.node(node).requests().placement(keyOf(key), [this, id, &client](const PlacementView& view) {
        Operation answer;
        answer.outcome = Outcome::Acknowledged;
        std::set<Label> known;
        for (const PlacementReplica& replica : view.preferenceList) {
            for (const Sibling& sibling : replica.siblings.value_or(std::vector<Sibling>())) {
                const Label dot{sibling.dot.actor.value, sibling.dot.counter};
                if (known.insert(dot).second)
                    answer.answer.push_back({dot, sibling.tombstone, sibling.value});
            }
        }
        if (ended(id, std::move(answer)))
            later(client);
    });
    m_cluster.touched(node);
}

void Workload::finalRead(int node, const QByteArray& key)
{
    Operation operation;
    operation.client = finalClient;
    operation.node = node;
    operation.key = key;
    operation.isFinal = true;
    operation.quorum = m_cluster.node(node).status().ring().replicas(); // the current N
    operation.primaries = operation.quorum;
    RequestOptions all;
    all.quorum = operation.quorum;
    const OpId id = began(std::move(operation));
    m_underWay[id] = nullptr;
    all.sloppy = false;
    m_cluster.node(node).requests().get({keyOf(key), all}, [this, id](const RequestResult<GetResponse>& got) {
        ended(id, got ? answerOf(got->siblings) : failureOf(got.error()));
    });
    m_cluster.touched(node);
}

} // namespace ringmaster::sim
