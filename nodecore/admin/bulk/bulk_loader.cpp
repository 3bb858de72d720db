// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/bulk_loader.h"

#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/call_options.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

namespace {

constexpr qsizetype largestBulkValue = 8 * 1024;
constexpr qsizetype fullChunkBytes = 256 * 1024;
constexpr std::chrono::seconds leftOutFor{5};

// The node refuses the client or its options.
bool refusesBulk(const NodeResult& result)
{
    return result && result->status >= 400 && result->status < 500;
}

// A node explains its errors, and fails a whole request only before it begins. A proxy may have lost the
// answer.
BulkResult::Outcome outcomeWithoutResults(const NodeResult& result)
{
    const bool hasNotBegun =
        result
            ? refusesBulk(result) || (result->status == 503 &&
                                      errorFrom(result->status, result->body).word == ErrorWord::Unavailable)
            : result.error().kind == NodeFailure::Kind::NotConnected;
    return hasNotBegun ? BulkResult::Outcome::Failed : BulkResult::Outcome::MayExist;
}

} // namespace

BulkLoader::BulkLoader(const QList<QUrl>& nodes, Options options, std::function<void(const Chunk&)> ended)
    : m_options(options)
    , m_ended(std::move(ended))
{
    for (const QUrl& url : nodes)
        m_targets.push_back({url});
    m_endOfTurn.setSingleShot(true);
    m_endOfTurn.callOnTimeout([this] { sendOpen(); });
}

BulkLoader::Target* BulkLoader::nextTarget()
{
    for (size_t left = m_targets.size(); left > 0; --left) {
        if (Target& target = m_targets[m_turn++ % m_targets.size()]; target.leftOut.hasExpired())
            return &target;
    }
    return nullptr;
}

bool BulkLoader::tryAdd(const Record& record)
{
    if (record.values.size() != 1 || !record.contentTypes.isEmpty() ||
        record.values.first().size() > largestBulkValue)
        return false;
    if (m_open.empty()) {
        m_openFor = nextTarget();
        if (m_openFor == nullptr)
            return false;
        m_endOfTurn.start(0);
    }
    m_open.push_back({record});
    m_openBytes += record.key.size() + record.values.first().size();
    if (m_open.size() == maxBulkEntries || m_openBytes >= fullChunkBytes)
        sendOpen();
    return true;
}

void BulkLoader::sendOpen()
{
    m_endOfTurn.stop();
    m_openBytes = 0;
    const auto chunk = std::make_shared<Chunk>(std::exchange(m_open, {}));
    if (m_options.onConflict != OnConflict::Sibling)
        return readContexts(*m_openFor, chunk);
    for (Attempt& attempt : *chunk)
        attempt.context = QByteArray();
    writeValues(*m_openFor, chunk, {});
}

void BulkLoader::readContexts(Target& node, const ChunkPtr& chunk)
{
    std::vector<BulkEntry> entries;
    entries.reserve(chunk->size());
    for (const Attempt& attempt : *chunk)
        entries.push_back({*Key::fromBytes(attempt.record.key)});
    post(node, Call::Contexts, {std::move(entries)}, [this, &node, chunk](BulkAnswer answer) {
        std::vector<BulkResult>& results = answer.results;
        for (size_t i = 0; i < results.size(); ++i) {
            const bool isPresent = results[i].outcome == BulkResult::Outcome::Present;
            if (isPresent && m_options.onConflict == OnConflict::Skip)
                (*chunk)[i].end = Attempt::End::Skipped;
            else if ((isPresent && !m_options.returnsPresent) ||
                     results[i].outcome == BulkResult::Outcome::Absent)
                (*chunk)[i].context = std::move(results[i].context);
        }
        // Only a condition keeps a write from replacing what another client has written since the read.
        m_options.onConflict == OnConflict::Skip ? m_ended(*chunk) : writeValues(node, chunk, answer.stamp);
    });
}

void BulkLoader::writeValues(Target& node, const ChunkPtr& chunk, const QByteArray& stamp)
{
    std::vector<BulkEntry> entries;
    entries.reserve(chunk->size());
    for (const auto& [record, end, context] : *chunk) {
        if (context)
            entries.push_back({.key = *Key::fromBytes(record.key),
                               .value = record.values.first(),
                               .context = *context,
                               .ttl = record.wholeFromNow(0).ttl,
                               .expiresMs = record.ends.value(0)});
    }
    if (entries.empty())
        return m_ended(*chunk);
    post(node, Call::Values, {std::move(entries), stamp}, [this, chunk](const BulkAnswer& answer) {
        for (auto result = answer.results.begin(); Attempt & attempt : *chunk) {
            if (!attempt.context)
                continue;
            if (const BulkResult::Outcome outcome = result++->outcome; outcome != BulkResult::Outcome::Failed)
                attempt.end = outcome == BulkResult::Outcome::Written ? Attempt::End::Written
                                                                      : Attempt::End::MayBeStored;
        }
        m_ended(*chunk);
    });
}

// done gets one result for each entry, whatever happens.
void BulkLoader::post(Target& node, Call call, const BulkRequest& bulk, std::function<void(BulkAnswer)> done)
{
    const bool isWrite = call == Call::Values;
    ClientOptions options = isWrite ? optionsWithoutSiblings() : ClientOptions();
    options.overwrites = m_options.onConflict == OnConflict::Replace;
    const NodeRequest request{.method = "POST",
                              .target = (isWrite ? route::bulkValues : route::bulkContexts).data() +
                                        queryOf(options, isWrite),
                              .headers = {{"Content-Type", bulkContentType.toByteArray()}},
                              .body = encodeBulkRequest(bulk)};
    m_pool.send(node.url, request, answerTimeout(options),
                [&node, count = bulk.entries.size(), done = std::move(done)](const NodeResult& result) {
                    std::optional<BulkAnswer> answer =
                        result && result->status == 200 ? decodeBulkAnswer(result->body) : std::nullopt;
                    if (!answer || answer->results.size() != count)
                        answer = {std::vector<BulkResult>(count, {outcomeWithoutResults(result)})};
                    if (refusesBulk(result))
                        node.leftOut = QDeadlineTimer(QDeadlineTimer::Forever);
                    else if (std::ranges::all_of(answer->results, [](const BulkResult& each) {
                                 return each.outcome < BulkResult::Outcome::Written;
                             }))
                        node.leftOut.setRemainingTime(leftOutFor);
                    done(std::move(*answer));
                });
}

} // namespace ringmaster
