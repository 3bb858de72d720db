// SPDX-License-Identifier: GPL-3.0-or-later
// The routes of an import: the contexts of many keys, and then their values. See protocol/bulk_format.h.
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/protocol/bulk_format.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/native/key_calls.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/secret_refusal.h"

#include <QRandomGenerator>
#include <QTimer>

namespace ringmaster {

namespace {

using BulkOutcome = BulkResult::Outcome;
using SteadyTime = std::chrono::steady_clock::time_point;
enum class BulkCall { Contexts, Values };

// Entries that begin in one turn share the engine's batches. But each may read the disk.
constexpr std::chrono::milliseconds bulkTurn{5};

quint64 processStamp()
{
    static const quint64 number = QRandomGenerator::system()->generate64();
    return number;
}

QByteArray stampOf(SteadyTime time)
{
    ByteWriter to;
    to.u64(processStamp());
    to.u64(static_cast<quint64>(time.time_since_epoch().count()));
    return to.take();
}

// Returns nothing for the stamp of another process.
std::optional<SteadyTime> timeOfStamp(const QByteArray& stamp)
{
    const SteadyTime now = SteadyTime::clock::now();
    if (stamp.isEmpty())
        return now;
    ByteReader from(stamp);
    const bool isOwn = from.u64() == processStamp();
    const SteadyTime time{SteadyTime::duration(static_cast<qint64>(from.u64()))};
    return isOwn && from.finished() ? std::optional(std::clamp(time, SteadyTime(), now)) : std::nullopt;
}

// Each entry is an ordinary request. The answer follows the last result.
class BulkRun : public std::enable_shared_from_this<BulkRun> {
public:
    struct Terms {
        BulkCall call;
        RequestOptions options;
        SteadyTime deadline;
        bool overwrites = false;
    };
    BulkRun(ClientKeys keys, HttpReply reply, std::vector<BulkEntry> entries, const Terms& terms)
        : m_keys(std::move(keys))
        , m_reply(std::move(reply))
        , m_entries(std::move(entries))
        , m_terms(terms)
        , m_results(m_entries.size())
    {}

    // Entries that do not begin in time remain Failed.
    void beginSome()
    {
        if (!m_reply.isAwaited())
            return;
        const SteadyTime began = SteadyTime::clock::now();
        for (SteadyTime now = began; m_next < m_entries.size() && now < m_terms.deadline;
             now = SteadyTime::clock::now()) {
            if (now - began >= bulkTurn)
                return QTimer::singleShot(0, [self = shared_from_this()] { self->beginSome(); });
            m_terms.options.timeout = m_terms.deadline - now;
            ++m_awaited;
            m_terms.call == BulkCall::Contexts ? read(m_next++) : write(m_next++);
        }
        oneLess();
    }

private:
    void read(size_t i)
    {
        m_keys.get({.key = m_entries[i].key, .options = m_terms.options, .decidesWrite = true},
                   [self = shared_from_this(), i](const RequestResult<GetResponse>& found) {
                       if (found)
                           self->m_results[i] = self->resultOf(self->m_entries[i].key, found->siblings);
                       self->oneLess();
                   });
    }

    BulkResult resultOf(const Key& key, const SiblingSet& set) const
    {
        return {isPresent(set) ? BulkOutcome::Present : BulkOutcome::Absent,
                set.isEmpty() ? QByteArray() : m_keys.tokens().tokenOf(readView(set).context, set, key)};
    }

    void write(size_t i)
    {
        BulkEntry& entry = m_entries[i];
        Result<VersionVector> context = decodeContextToken(entry.context, entry.key, m_keys.secrets());
        if (!context)
            return oneLess();
        m_keys.put({.key = std::move(entry.key),
                    .content = std::move(entry.value),
                    .context = std::move(*context),
                    .options = m_terms.options,
                    .replacesAll = m_terms.overwrites,
                    .ttl = entry.ttl,
                    .endsAt = entry.expiresMs > 0 ? std::optional(WallTime{entry.expiresMs}) : std::nullopt,
                    .needsNoValue = true},
                   [self = shared_from_this(), i](const RequestResult<PutResponse>& written) {
                       if (written || written.error().mayExist)
                           self->m_results[i].outcome =
                               written ? BulkOutcome::Written : BulkOutcome::MayExist;
                       self->oneLess();
                   });
    }

    void oneLess()
    {
        if (--m_awaited == 0 && m_reply.isAwaited())
            m_reply.send(
                {.contentType = bulkContentType,
                 .body = encodeBulkAnswer({std::move(m_results), stampOf(SteadyTime::clock::now())})});
    }

    ClientKeys m_keys;
    HttpReply m_reply;
    std::vector<BulkEntry> m_entries;
    Terms m_terms;
    std::vector<BulkResult> m_results;
    size_t m_next = 0;
    size_t m_awaited = 1; // running entries, and one until the last has begun
};

template <BulkCall call>
void runBulk(const ClientKeys& keys, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(keys.secrets()))
        return reply.fail(*refused);
    Result<BulkRequest> bulk = decodeBulkRequest(request.http.body);
    if (!bulk)
        return reply.fail(bulk.error());
    const std::optional<SteadyTime> began = timeOfStamp(bulk->stamp);
    if (!began)
        return reply.fail(Error{
            ErrorCode::Unavailable,
            QStringLiteral(
                "The stamp is from another node, or from before a restart. Nothing was read or written.")});
    const BulkRun::Terms terms{.call = call,
                               .options = optionsOf(request, call == BulkCall::Contexts ? ofReads : ofWrites),
                               .deadline = *began + request.timeout,
                               .overwrites = request.parameters.flag(verb_word::overwrite).value_or(false)};
    std::make_shared<BulkRun>(keys, reply, std::move(bulk->entries), terms)->beginSome();
}

std::vector<ParameterRule> bulkParameters(const QuorumNames& names, const KeyService& keys)
{
    std::vector<ParameterRule> parameters = quorumParameters(names, keys);
    parameters.push_back(flagParameter(parameter::sloppy));
    parameters.push_back(deadlineParameter(parameter::timeoutMs, maxRequestTimeout));
    return parameters;
}

} // namespace

Routes bulkRoutes(KeyService& keys)
{
    std::vector<ParameterRule> ofValues = bulkParameters(ofWrites, keys);
    ofValues.push_back(flagParameter(verb_word::overwrite));
    return {{HttpMethod::Post, route::bulkContexts.data(), Permission::ReadKeys,
             handledBy(runBulk<BulkCall::Contexts>, ClientKeys(keys)), bulkParameters(ofReads, keys)},
            {HttpMethod::Post, route::bulkValues.data(), Permission::WriteKeys,
             handledBy(runBulk<BulkCall::Values>, ClientKeys(keys)), ofValues}};
}

} // namespace ringmaster
