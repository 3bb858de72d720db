// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/login_judge.h"

#include <algorithm>
#include <chrono>
#include <iterator>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

using LoginVerb = LoginCommand::Verb;
using LoginEnd = LoginCommand::End;

bool outdates(const LoginCommand& later, const LoginCommand& earlier)
{
    return later.end == LoginEnd::Acknowledged && earlier.ended && *earlier.ended < later.sent;
}

// False if a primary that has stored the earlier command has also answered the later one.
bool mayBeUnknown(const LoginCommand& earlier, const LoginCommand& later)
{
    return earlier.end == LoginEnd::Doubtful || earlier.neededFallback || later.neededFallback;
}

// Returns the verdict if `winner` has prevailed among its rivals; nothing if it must not.
std::optional<LoginVerdict> verdictFor(const LoginCommand& winner, const std::vector<LoginCommand>& rivals,
                                       Duration clockSpread)
{
    if (winner.end == LoginEnd::NotExecuted)
        return std::nullopt;
    const bool isDoubtful = winner.end == LoginEnd::Doubtful;
    LoginVerdict verdict = isDoubtful ? LoginVerdict::Doubtful : LoginVerdict::Exact;
    for (const LoginCommand& rival : rivals) {
        if (!outdates(rival, winner))
            continue;
        if (!mayBeUnknown(winner, rival) || rival.sent - winner.ended.value_or(rival.sent) >= clockSpread)
            return std::nullopt;
        verdict = LoginVerdict::Excused;
    }
    return verdict;
}

bool explainsExpiry(const LoginCommand& command, std::optional<WallTime> expiry)
{
    if (!expiry || command.ttl == noTtl)
        return !expiry && command.ttl == noTtl;
    const Ttl ttl(expiry->msSinceEpoch - command.sentByWall.msSinceEpoch);
    return std::chrono::abs(ttl - command.ttl) <= expiryTolerance;
}

// The verdict on the acknowledged renewals after `winner` whose read has not shown the value of `set`.
LoginVerdict judgeMisses(const std::vector<LoginCommand>& commands, const LoginCommand& set,
                         const LoginCommand& winner, Duration clockSpread)
{
    LoginVerdict verdict = LoginVerdict::Exact;
    for (const LoginCommand& renewal : commands) {
        if (renewal.verb != LoginVerb::Renew || renewal.value == set.value || !outdates(renewal, winner))
            continue;
        if (!mayBeUnknown(set, renewal) && clockSpread == 0ns)
            return LoginVerdict::WrongExpiry;
        verdict = LoginVerdict::Excused;
    }
    return verdict;
}

LoginVerdict judgeExpiry(const std::vector<LoginCommand>& commands, const LoginCommand& set,
                         std::optional<WallTime> expiry, Duration clockSpread)
{
    std::vector<LoginCommand> rivals;
    std::ranges::copy_if(commands, std::back_inserter(rivals),
                         [&set](const LoginCommand& command) { return command.value == set.value; });
    LoginVerdict best = LoginVerdict::WrongExpiry;
    for (const LoginCommand& command : rivals) {
        const std::optional<LoginVerdict> verdict = verdictFor(command, rivals, clockSpread);
        if (verdict && explainsExpiry(command, expiry))
            best = std::min(best, std::max(*verdict, judgeMisses(commands, set, command, clockSpread)));
    }
    return best;
}

} // namespace

LoginVerdict judgeLogin(const std::vector<LoginCommand>& commands, const LoginState& state,
                        Duration clockSpread)
{
    std::vector<LoginCommand> writes;
    std::ranges::copy_if(commands, std::back_inserter(writes),
                         [](const LoginCommand& command) { return command.verb != LoginVerb::Renew; });
    if (state.value.isEmpty() && std::ranges::count(writes, LoginEnd::Acknowledged, &LoginCommand::end) == 0)
        return LoginVerdict::Doubtful;
    LoginVerdict best = LoginVerdict::WrongValue;
    for (const LoginCommand& write : writes) {
        const std::optional<LoginVerdict> verdict = verdictFor(write, writes, clockSpread);
        if (!verdict || write.value != state.value)
            continue;
        if (write.verb == LoginVerb::Set)
            return std::max(*verdict, judgeExpiry(commands, write, state.expiry, clockSpread));
        best = std::min(best, *verdict);
    }
    return best;
}

QString describe(const LoginCommand& command)
{
    const QString value = command.value.isEmpty() ? u"nothing"_s : QString::fromUtf8(command.value);
    QString text = u"at %1 ms "_s.arg(command.sent.sinceStart / 1ms);
    if (command.verb == LoginVerb::Del)
        text += u"DEL"_s;
    else if (command.verb == LoginVerb::Set)
        text += u"SET "_s + value;
    else
        text += (command.ttl == noTtl ? u"PERSIST of "_s : u"EXPIRE of "_s) + value;
    if (command.ttl != noTtl)
        text += u" for %1 s"_s.arg(command.ttl / 1s);
    if (command.end != LoginEnd::Acknowledged)
        return text + (command.end == LoginEnd::Doubtful ? u" (doubtful)"_s : u" (not executed)"_s);
    return command.neededFallback ? text + u" (with a fallback)"_s : text;
}

} // namespace ringmaster::sim
