// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/strict_workload.h"

#include "nodecore/client/client_json.h"

#include <algorithm>
#include <array>

namespace ringmaster::check {

using namespace Qt::StringLiterals;

using history::RegisterCall;

namespace {

constexpr size_t callsPerKey = 300;
constexpr int attemptsPerCall = 8;
constexpr int attemptTimeoutMs = 2500;

QByteArray holderName(int client)
{
    return "client-" + QByteArray::number(client + 1) + '/';
}

// A refusal shows the key like a read.
std::optional<ClientValue> valueShownBy(const ClientResult<ClientValue>& result)
{
    if (result)
        return *result;
    const auto present = batchedValueFrom(result.error().body);
    return result.error().word == ErrorWord::PreconditionFailed && present ? std::optional(*present)
                                                                           : std::nullopt;
}

Step stepOfCall(const RegisterCall& call, const QString& node, qint64 startNs)
{
    using history::OpKind;
    using history::Outcome;
    constexpr double nsPerMs = 1e6;
    const bool adds = call.kind == RegisterCall::Kind::Increment;
    Step step;
    step.client = call.client - 1;
    step.node = node;
    step.kind = call.kind == RegisterCall::Kind::Read ? OpKind::Read
                : call.written || adds                ? OpKind::Write
                                                      : OpKind::Delete;
    step.value = adds ? u"+1"_s : QString::fromUtf8(call.written.value_or(QByteArray()));
    step.outcome = call.end == RegisterCall::End::Ok        ? Outcome::Acknowledged
                   : call.end == RegisterCall::End::Unknown ? Outcome::MayExist
                                                            : Outcome::NotDone;
    if (call.value)
        step.returned.append(QString::fromUtf8(*call.value));
    step.beganMs = static_cast<double>(call.called - startNs) / nsPerMs;
    step.endedMs = static_cast<double>(call.returned - startNs) / nsPerMs;
    step.text = u"%1 (through %2)"_s.arg(describe(call), node);
    return step;
}

} // namespace

StrictWorkload::StrictWorkload(QByteArray prefix, quint32 seed)
    : m_prefix(std::move(prefix))
    , m_random(seed)
{
    openKey(Promise::LocksExclude);
    openKey(Promise::CountersAreExact);
}

void StrictWorkload::openKey(Promise promise)
{
    m_keys.push_back({m_prefix + (promise == Promise::LocksExclude ? "lock-" : "counter-") +
                          QByteArray::number(++m_serial),
                      promise});
}

void StrictWorkload::windDown()
{
    for (CheckedKey& key : m_keys)
        key.isClosing = true;
}

StrictWorkload::Attempt StrictWorkload::draw(int client, CheckedKey& key)
{
    Attempt attempt{.key = key.name,
                    .call = {.client = client + 1, .end = RegisterCall::End::Failed},
                    .context = {},
                    .options = {}};
    attempt.options.timeoutMs = attemptTimeoutMs;
    attempt.options.idempotencyId = QByteArray::number(++m_serial);
    RegisterCall& call = attempt.call;
    if (key.isClosing || m_random.bounded(4) == 0)
        return attempt;
    call.kind =
        key.promise == Promise::LocksExclude ? RegisterCall::Kind::Write : RegisterCall::Kind::Increment;
    if (const auto held = key.held.extract(client)) {
        call.ifVersion = held.mapped().version;
        attempt.context = held.mapped().context;
    } else if (key.promise == Promise::LocksExclude) {
        call.ifVersion = 0;
        call.written = holderName(client) + attempt.options.idempotencyId;
        attempt.options.ifAbsent = true;
    }
    return attempt;
}

bool StrictWorkload::begin(int client, MonoTime now)
{
    const Promise wanted = m_random.bounded(2) == 0 ? Promise::LocksExclude : Promise::CountersAreExact;
    const auto key = std::ranges::find_if(m_keys, [wanted](const CheckedKey& each) {
        return each.isClosing ? each.running == 0 : each.promise == wanted;
    });
    if (key == m_keys.end())
        return false;
    Running& running = m_running[client] = {
        .key = key, .index = key->calls.size(), .attempt = draw(client, *key), .isFinal = key->isClosing};
    running.attempt.call.called = now.sinceStart.count();
    key->calls.push_back(running.attempt.call);
    key->nodes.append(QString());
    ++key->running;
    if (key->calls.size() == callsPerKey && !std::exchange(key->isClosing, true))
        openKey(key->promise);
    writeLine(running, false);
    return true;
}

std::optional<StrictWorkload::Attempt> StrictWorkload::next(int client, const QString& node, MonoTime now)
{
    if (!m_running.contains(client) && !begin(client, now))
        return std::nullopt;
    const Running& running = m_running.at(client);
    running.key->nodes[static_cast<qsizetype>(running.index)] = node;
    return running.attempt;
}

// Only a success ends the doubt about an earlier attempt, which may still be under way.
void StrictWorkload::answered(int client, const ClientResult<ClientValue>& result, MonoTime now)
{
    Running& running = m_running.at(client);
    CheckedKey& key = *running.key;
    RegisterCall& call = key.calls[running.index];
    const std::optional<ClientValue> shown = valueShownBy(result);
    const bool isInDoubt = !result && (result.error().mayExist || call.end == RegisterCall::End::Unknown);
    call.returned = now.sinceStart.count();
    if (isInDoubt) {
        call.end = RegisterCall::End::Unknown;
    } else if (shown) {
        call.end = result ? RegisterCall::End::Ok : RegisterCall::End::Refused;
        call.version = shown->version.value_or(0);
        for (const ClientSibling& sibling :
             shown->siblings) { // several would make a value that nobody has written
            if (!sibling.deleted)
                call.value = call.value.value_or(QByteArray()) + sibling.value;
        }
        if (call.value && call.value->startsWith(holderName(client)))
            key.held[client] = *shown;
    }
    if (!shown && (isInDoubt || running.isFinal) && ++running.attempts < attemptsPerCall)
        return;
    writeLine(running, true);
    --key.running;
    if (running.isFinal) {
        judge(key);
        m_retired.append(key.name);
        m_keys.erase(running.key);
    }
    m_running.erase(client);
}

void StrictWorkload::judge(const CheckedKey& key)
{
    using Verdict = history::Linearizability::Verdict;
    const auto [verdict, stuckAt] = history::checkLinearizable(key.calls);
    ++(verdict == Verdict::Holds && key.calls.back().end == RegisterCall::End::Ok ? m_counts.verifiedKeys
                                                                                  : m_counts.unverifiedKeys);
    for (const RegisterCall& call : key.calls) {
        ++m_counts.operations;
        m_counts.failed +=
            call.end == RegisterCall::End::Failed || call.end == RegisterCall::End::Unknown ? 1 : 0;
        if (verdict == Verdict::Holds && call.end == RegisterCall::End::Ok &&
            call.kind != RegisterCall::Kind::Read && call.value)
            ++m_counts.of(key.promise);
    }
    if (verdict != Verdict::Violated || m_witness)
        return;
    const size_t first = stuckAt - std::min<size_t>(stuckAt, 6);
    Witness witness{
        .promise = key.promise,
        .key = key.name,
        .objection = u"No order of the calls explains the answers up to step %1."_s.arg(stuckAt - first + 1),
        .steps = {},
        .offender = static_cast<int>(stuckAt - first),
        .outOf = static_cast<int>(key.calls.size())};
    for (size_t i = first; i < std::min(stuckAt + 4, key.calls.size()); ++i)
        witness.steps.push_back(
            stepOfCall(key.calls[i], key.nodes.at(static_cast<qsizetype>(i)), key.calls[first].called));
    m_witness = std::move(witness);
}

void StrictWorkload::writeLine(const Running& running, bool isReturn) const
{
    if (!m_sink)
        return;
    const RegisterCall& call = running.key->calls[running.index];
    const auto jsonOf = [](const RegisterCall::Value& value) {
        return value ? QJsonValue(QString::fromUtf8(*value)) : QJsonValue();
    };
    const char* const op = call.kind == RegisterCall::Kind::Read        ? "get"
                           : call.kind == RegisterCall::Kind::Increment ? "incr"
                           : call.written                               ? "put"
                                                                        : "delete";
    QJsonObject line{{u"type"_s, isReturn ? u"return"_s : u"call"_s},
                     {u"id"_s, running.attempt.options.idempotencyId.toLongLong()},
                     {u"client"_s, call.client},
                     {u"time_ns"_s, isReturn ? call.returned : call.called},
                     {u"op"_s, QLatin1StringView(op)}};
    setBytesField(line, u"key"_s, running.key->name);
    if (isReturn) {
        constexpr std::array outcomes{"unknown"_L1, "failed"_L1, "ok"_L1, "refused"_L1};
        line.insert(u"outcome", outcomes.at(static_cast<size_t>(call.end)));
        line.insert(u"node", running.key->nodes.at(static_cast<qsizetype>(running.index)));
        if (call.end == RegisterCall::End::Ok || call.end == RegisterCall::End::Refused) {
            line.insert(u"value", jsonOf(call.value));
            line.insert(u"version", static_cast<qint64>(call.version));
        }
    } else if (call.ifVersion) {
        line.insert(u"value", jsonOf(call.written));
        line.insert(u"if_version", static_cast<qint64>(*call.ifVersion));
    } else if (call.kind == RegisterCall::Kind::Increment) {
        line.insert(u"by", call.by);
    }
    m_sink(line);
}

} // namespace ringmaster::check
