// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/logins.h"

#include "tests/sim/convergence.h"
#include "tests/sim/stock/stock_scenario.h"

#include <QStringList>

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

constexpr Ttl shortLoginTtl = 80s; // outlasts the faults and the usual time to heal

QString textOf(const LoginState& state, WallTime now)
{
    if (state.value.isEmpty())
        return u"absent"_s;
    return QString::fromUtf8(state.value) +
           (state.expiry ? u" for %1 s"_s.arg((state.expiry->msSinceEpoch - now.msSinceEpoch) / 1000)
                         : u" without a TTL"_s);
}

bool hasFallback(const StockReply& reply)
{
    const QuorumReport& report = reply ? reply->quorum : reply.error().quorum;
    return std::ranges::count(report.answered, ReplicaRole::Fallback, &QuorumReport::Answer::role) > 0;
}

bool mayBeOver(const LoginCommand& command, WallTime now)
{
    return command.ttl != noTtl &&
           Ttl(now.msSinceEpoch - command.sentByWall.msSinceEpoch) > command.ttl - expiryTolerance;
}

} // namespace

Logins::Logins(Sockets& sockets)
    : m_sockets(sockets)
    , m_inUse(size_t(sockets.scenario().clients), std::vector<Login*>(size_t(sockets.scenario().keys)))
{
    if (const auto& errors = sockets.scenario().clockErrors; !errors.empty())
        m_clockSpread = std::ranges::max(errors) - std::ranges::min(errors);
}

void Logins::begin()
{
    for (int client = 0; client < m_sockets.scenario().clients; ++client)
        m_sockets.think([this, client] { next(client); });
}

std::vector<QByteArray> Logins::keys() const
{
    std::vector<QByteArray> names;
    names.reserve(m_logins.size());
    for (const Login& login : m_logins)
        names.push_back(login.key.bytes());
    return names;
}

Logins::Login& Logins::pickLogin(int owner)
{
    SeededRandom& random = m_sockets.random();
    std::vector<Login*>& inUse = m_inUse[size_t(owner)];
    const Login* last = inUse.front();
    const bool isInDoubt = last != nullptr && std::ranges::count(last->commands, LoginCommand::End::Doubtful,
                                                                 &LoginCommand::end) > 0;
    if (!isInDoubt && random.chance(0.4))
        std::swap(inUse.front(), inUse[random.below(inUse.size())]);
    if (inUse.front() == nullptr || inUse.front()->commandsLeft == 0)
        inUse.front() =
            &m_logins.emplace_back(Login{.key = keyOf("login" + QByteArray::number(m_logins.size())),
                                         .commandsLeft = 2 + int(random.below(5))});
    return *inUse.front();
}

// Long TTLs differ by more than the tolerance, so that an expiry tells which command has set it.
Ttl Logins::drawTtl()
{
    SeededRandom& random = m_sockets.random();
    if (random.chance(0.25))
        return noTtl;
    if (hasShortTtls(m_sockets.scenario().seed) && random.chance(0.5))
        return shortLoginTtl;
    return 1h + 5min * qint64(random.below(10'000));
}

void Logins::next(int client)
{
    using enum LoginCommand::Verb;
    Login& login = pickLogin(client);
    const quint64 choice = login.commands.empty() ? 0 : m_sockets.random().below(10);
    if (choice >= 8)
        return read(client, login);
    --login.commandsLeft;
    const LoginCommand::Verb verb = choice < 3 ? Set : choice < 5 ? Del : Renew;
    const Attempt own{
        .client = client, .login = &login, .verb = verb, .ttl = verb == Del ? noTtl : drawTtl()};
    if (!hasSecondRenewer(m_sockets.scenario().seed) || m_sockets.random().chance(0.5))
        return send(own);
    // The second client renews at about the same moment.
    const Attempt second{
        .client = client + m_sockets.scenario().clients, .login = &login, .verb = Renew, .ttl = drawTtl()};
    for (const Attempt& attempt : {own, second})
        m_sockets.cluster().queue().after(m_sockets.random().between(0ms, 5ms),
                                          [this, attempt] { send(attempt); });
}

// During faults a read may be stale.
void Logins::read(int client, Login& login)
{
    const Scenario& scenario = m_sockets.scenario();
    const bool isExact = scenario.faults.empty() && !hasSecondRenewer(scenario.seed);
    m_sockets.send(
        client, u"GET "_s + QString::fromUtf8(login.key.bytes()),
        [&login](const Exchange& exchange) {
            exchange.get({.key = login.key, .options = {}}, exchange.reply);
        },
        [this, client, &login, isExact](const StockReply& reply) {
            const std::optional<LoginState> state = reply ? stateOf(login, reply->siblings) : std::nullopt;
            if (state && isExact)
                judge(login, *state);
            m_sockets.think([this, client] { next(client); });
        });
}

// Even a repeated SET has a value of its own, so that a read tells which attempt it shows.
void Logins::send(const Attempt& attempt)
{
    Login& login = *attempt.login;
    const size_t index = login.commands.size();
    const bool isSet = attempt.verb == LoginCommand::Verb::Set;
    login.commands.push_back({.verb = attempt.verb,
                              .value = isSet ? "v" + QByteArray::number(++m_values) : QByteArray(),
                              .ttl = attempt.ttl,
                              .sent = m_sockets.now(),
                              .sentByWall = wallNow()});
    const QString text = describe(login.commands.back()).section(u" ("_s, 0, 0).remove(u" of nothing"_s);
    m_sockets.send(
        attempt.client, QString::fromUtf8(login.key.bytes()) + u' ' + text,
        [this, &login, index](const Exchange& exchange) { execute(exchange, login, index); },
        [this, attempt, index](const StockReply& reply) { answered(attempt, index, reply); });
}

void Logins::execute(const Exchange& exchange, Login& login, size_t index)
{
    constexpr int mostReads = 8;
    const LoginCommand& command = login.commands[index];
    if (command.verb == LoginCommand::Verb::Renew)
        return renew(exchange, login, index, mostReads);
    PutRequest request{.key = login.key,
                       .content = {},
                       .context = {},
                       .options = {},
                       .replacesAll = true,
                       .ttl = command.ttl};
    if (command.verb == LoginCommand::Verb::Set)
        request.content = command.value;
    else
        request.precondition = Precondition::Present;
    exchange.put(std::move(request), exchange.reply);
}

void Logins::renew(const Exchange& exchange, Login& login, size_t index, int readsLeft)
{
    const auto written = [this, exchange, &login, index, readsLeft](const StockReply& reply) {
        if (!isUnmet(reply))
            return exchange.reply(reply);
        login.commands[index].value.clear();
        if (readsLeft > 1)
            renew(exchange, login, index, readsLeft - 1);
        else
            exchange.reply(reply);
    };
    const auto found = [this, exchange, &login, index, written](const StockReply& read) {
        if (!read || stateOf(login, read->siblings).value_or(LoginState()).value.isEmpty())
            return exchange.reply(read);
        const Sibling version = shownValues(read->siblings).front();
        login.commands[index].value = version.value;
        login.commands[index].neededFallback |= hasFallback(read);
        PutRequest request{.key = login.key,
                           .content = version.value,
                           .context = read->siblings.context(),
                           .options = {},
                           .precondition = Precondition::Unchanged,
                           .replacesAll = true,
                           .ttl = login.commands[index].ttl};
        request.renews = version.dot;
        request.seenRenewal = read->siblings.lastRenewal();
        request.followsRead = true;
        request.needsNoValue = true;
        exchange.put(std::move(request), written);
    };
    exchange.get({.key = login.key, .options = {}, .decidesWrite = true}, found);
}

void Logins::answered(Attempt attempt, size_t index, const StockReply& reply)
{
    using enum LoginCommand::End;
    LoginCommand& command = attempt.login->commands[index];
    const bool isDone = reply || (command.verb == LoginCommand::Verb::Del && isUnmet(reply));
    command.ended = m_sockets.now();
    command.end = isDone ? Acknowledged : reply.error().mayExist ? Doubtful : NotExecuted;
    command.neededFallback |= hasFallback(reply);
    if (reply && command.verb == LoginCommand::Verb::Set)
        attempt.login->dots[command.value] = reply->dot;
    if (!isDone && !isUnmet(reply) && m_sockets.scenario().faults.empty())
        object(*attempt.login, u"fails without a fault (%1)"_s.arg(reply.error().error.message));
    if (!isDone && attempt.repeatsLeft-- > 0 && m_sockets.random().chance(0.7))
        m_sockets.cluster().queue().after(1ms, [this, attempt] { send(attempt); });
    else if (attempt.client < m_sockets.scenario().clients)
        m_sockets.think([this, client = attempt.client] { next(client); });
}

// Checks what every read must fulfil. Returns nothing for a conflict.
std::optional<LoginState> Logins::stateOf(Login& login, const SiblingSet& siblings)
{
    std::set<QByteArray> values;
    for (const Sibling& version : siblings.allSiblings()) {
        if (!version.tombstone && !values.insert(version.value).second)
            object(login, u"has two versions of "_s + QString::fromUtf8(version.value));
    }
    const std::vector<Sibling> shown = shownValues(siblings);
    if (shown.size() > 1) {
        object(login, u"shows a conflict of "_s + QString::fromUtf8(valuesOf(siblings).join(", ")));
        return std::nullopt;
    }
    return shown.empty() ? LoginState() : LoginState{shown.front().value, expiryOf(shown.front())};
}

std::optional<LoginState> Logins::readAfterHealing(Login& login)
{
    const std::vector<int> serving = servingNodes(m_sockets.cluster());
    const RequestResult<GetResponse> read =
        m_sockets.cluster().get(serving[m_sockets.random().below(serving.size())], login.key.bytes());
    if (!read) {
        object(login, u"cannot be read after healing (%1)"_s.arg(read.error().error.message));
        return std::nullopt;
    }
    for (const Sibling& version : shownValues(read->siblings)) {
        if (const auto written = login.dots.find(version.value);
            written != login.dots.end() && written->second != version.dot)
            login.isRewritten = true;
    }
    return stateOf(login, read->siblings);
}

LoginVerdict Logins::judge(Login& login, const LoginState& state)
{
    const auto isOver = [now = wallNow()](const LoginCommand& command) { return mayBeOver(command, now); };
    if (state.value.isEmpty() && std::ranges::any_of(login.commands, isOver))
        return LoginVerdict::Doubtful;
    const LoginVerdict verdict = judgeLogin(login.commands, state, m_clockSpread);
    if (verdict >= (m_sockets.scenario().faults.empty() ? LoginVerdict::Excused : LoginVerdict::WrongExpiry))
        object(login, (verdict == LoginVerdict::WrongValue ? u"has an outdated value, %1"_s
                                                           : u"has an outdated expiry, %1"_s)
                          .arg(textOf(state, wallNow())));
    return verdict;
}

void Logins::audit()
{
    StockTally& tally = m_sockets.tally();
    std::map<size_t, LoginState> states;
    for (size_t index = 0; index < m_logins.size(); ++index) {
        const std::optional<LoginState> state = readAfterHealing(m_logins[index]);
        if (!state)
            continue;
        states[index] = *state;
        const LoginVerdict verdict = judge(m_logins[index], *state);
        tally.exact += verdict == LoginVerdict::Exact ? 1 : 0;
        tally.doubtful += verdict == LoginVerdict::Doubtful ? 1 : 0;
        tally.excused += verdict == LoginVerdict::Excused ? 1 : 0;
    }
    if (hasShortTtls(m_sockets.scenario().seed))
        auditAfterExpiry(states);
    for (Login& login : m_logins) {
        if (login.isRewritten)
            object(login, u"has its value in another version than its SET wrote"_s);
    }
}

// A value that was prolonged must outlive its first TTL. No older one may show through an expired value or a
// reaped tombstone.
void Logins::auditAfterExpiry(const std::map<size_t, LoginState>& before)
{
    m_sockets.cluster().runFor(shortLoginTtl + expiryTolerance);
    for (const auto& [index, earlier] : before) {
        const LoginState expected = earlier.expiry && *earlier.expiry < wallNow() ? LoginState() : earlier;
        if (const std::optional<LoginState> state = readAfterHealing(m_logins[index]);
            state && *state != expected)
            object(m_logins[index], u"has changed by itself from %1 to %2"_s.arg(textOf(earlier, wallNow()),
                                                                                 textOf(*state, wallNow())));
    }
}

void Logins::object(Login& login, const QString& what)
{
    if (std::exchange(login.hasFailed, true))
        return;
    QStringList story;
    for (const LoginCommand& command : login.commands)
        story << describe(command);
    m_sockets.object(17, u"%1 %2: %3"_s.arg(QString::fromUtf8(login.key.bytes()), what, story.join(u"; ")));
}

} // namespace ringmaster::sim
