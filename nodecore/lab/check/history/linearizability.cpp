// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/linearizability.h"

#include <QList>
#include <QSet>

#include <algorithm>
#include <random>
#include <set>
#include <unordered_map>
#include <utility>

namespace ringmaster::history {

using namespace Qt::StringLiterals;

namespace {

using CallKind = RegisterCall::Kind;
using CallEnd = RegisterCall::End;

struct ModelState {
    RegisterCall::Value value;
    quint64 version = 0;    // the largest so far
    bool isNumbered = true; // false: `version` is of an earlier value, because no call has shown this one's
    bool mayExpire = false;
    friend bool operator==(const ModelState&, const ModelState&) = default;
};

bool meetsCondition(const ModelState& state, const RegisterCall& call)
{
    if (!call.ifVersion)
        return true;
    return state.value ? state.isNumbered && state.version == *call.ifVersion : *call.ifVersion == 0;
}

// Returns the state after a write that takes effect; nothing if it cannot.
std::optional<ModelState> afterWrite(const ModelState& state, const RegisterCall& call)
{
    if (!meetsCondition(state, call))
        return std::nullopt;
    ModelState next{.value = call.written,
                    .version = state.version,
                    .isNumbered = !call.written,
                    .mayExpire = call.expires};
    if (call.kind == CallKind::Write)
        return next;
    bool isNumber = true;
    next.value = QByteArray::number((state.value ? state.value->toLongLong(&isNumber) : 0) + call.by);
    next.isNumbered = false;
    next.mayExpire = state.value ? state.mayExpire : call.expires;
    return isNumber ? std::optional(next) : std::nullopt;
}

// Returns the state after a call that has returned; nothing if the state does not explain its answer.
std::optional<ModelState> afterAnswer(const ModelState& state, const RegisterCall& call)
{
    if (call.isNameOnly)
        return state.value ? std::optional(state) : std::nullopt;
    const bool writes = call.kind != CallKind::Read && call.end == CallEnd::Ok;
    std::optional<ModelState> next = writes ? afterWrite(state, call) : state;
    if (!next || next->value != call.value)
        return std::nullopt;
    if (writes || next->value) {
        const bool isNew = writes || !next->isNumbered;
        if (isNew ? call.version <= state.version : call.version != state.version)
            return std::nullopt;
        next->version = call.version;
        next->isNumbered = true;
    }
    return call.end == CallEnd::Refused && meetsCondition(*next, call) ? std::nullopt : next;
}

// Writes with an unknown outcome that would all do the same. Only the number of those used matters.
struct OpenWrites {
    RegisterCall write;
    std::vector<qint64> called; // ascending
};

// All values that nobody has seen are alike, unless an increment can build on them.
std::vector<OpenWrites> openWritesOf(const std::vector<RegisterCall>& calls)
{
    QSet<QByteArray> seen;
    for (const RegisterCall& call : calls) {
        if (call.value)
            seen.insert(*call.value);
    }
    QByteArray unseen = "?";
    while (seen.contains(unseen))
        unseen += '?';
    const auto effectOf = [](const RegisterCall& call) {
        return std::tie(call.kind, call.written, call.by, call.ifVersion, call.expires);
    };
    std::vector<OpenWrites> groups;
    for (RegisterCall call : calls) {
        if (call.end != CallEnd::Unknown || call.kind == CallKind::Read)
            continue;
        if (call.written && !seen.contains(*call.written)) {
            bool isNumber = false;
            (void)call.written->toLongLong(&isNumber);
            call.written = isNumber ? *call.written : unseen;
        }
        const auto same = std::ranges::find_if(
            groups, [&](const OpenWrites& group) { return effectOf(group.write) == effectOf(call); });
        (same == groups.end() ? groups.emplace_back(OpenWrites{call, {}}) : *same)
            .called.push_back(call.called);
    }
    for (OpenWrites& group : groups)
        std::ranges::sort(group.called);
    return groups;
}

class OrderSearch {
public:
    explicit OrderSearch(const std::vector<RegisterCall>& calls)
        : m_calls(calls)
        , m_open(openWritesOf(calls))
    {
        std::mt19937_64 random(calls.size());
        for (size_t i = 0; i < calls.size(); ++i) {
            m_marks.push_back(random());
            if (calls[i].end == CallEnd::Ok || calls[i].end == CallEnd::Refused)
                toggle(i);
        }
    }

    Linearizability run()
    {
        Linearizability result{Linearizability::Verdict::Violated};
        size_t fewestLeft = m_calls.size() + 1;
        std::vector<Step> path{{.state = {}, .used = QList<size_t>(std::ssize(m_open))}};
        for (size_t budget = 2'000'000 + 20 * m_calls.size(); !path.empty(); --budget) {
            if (m_byReturn.empty())
                return {};
            if (m_byReturn.size() < fewestLeft) {
                fewestLeft = m_byReturn.size();
                result.stuckAt = m_byReturn.begin()->second;
            }
            if (budget == 0)
                return {Linearizability::Verdict::Undecided, result.stuckAt};
            advance(path);
        }
        return result;
    }

private:
    struct Step {
        ModelState state;
        QList<size_t> used;                // of each group of open writes
        std::optional<size_t> placed = {}; // the answered call that has led here
        size_t tried = 0;                  // of the ways to go on
    };

    // Takes an answered call out of those that have no place in the order yet, or puts it back.
    void toggle(size_t index)
    {
        const auto flip = [index](auto& set, auto order) {
            if (set.erase({order, index}) == 0)
                set.emplace(order, index);
        };
        const RegisterCall& call = m_calls[index];
        flip(m_byCall, call.called);
        flip(m_byReturn, call.returned);
        if (call.version != 0)
            flip(m_byVersion, call.version);
        m_left ^= m_marks[index];
    }

    void advance(std::vector<Step>& path)
    {
        if (std::optional<Step> next = nextAfter(path.back())) {
            if (next->placed)
                toggle(*next->placed);
            path.push_back(std::move(*next));
            if (isNew(path.back()))
                return;
        }
        if (const std::optional<size_t> placed = path.back().placed)
            toggle(*placed);
        path.pop_back();
    }

    // A step is not new if the search was in the same state with no more open writes used.
    bool isNew(const Step& step)
    {
        std::vector<Step>& visits = m_visited[m_left ^ qHash(step.state.value.value_or(QByteArray()))];
        const auto covers = [&step](const Step& visit) {
            return visit.state == step.state && std::ranges::equal(visit.used, step.used, std::less_equal());
        };
        if (std::ranges::any_of(visits, covers))
            return false;
        visits.push_back(step);
        return true;
    }

    // Versions only rise, so of the calls with a version only those with the smallest one can be next.
    std::vector<Step> answeredAfter(const Step& step) const
    {
        std::vector<Step> steps;
        for (const auto& [called, index] : m_byCall) {
            if (called > m_byReturn.begin()->first)
                break;
            const RegisterCall& call = m_calls[index];
            if (call.version != 0 && call.version != m_byVersion.begin()->first)
                continue;
            if (const std::optional<ModelState> state = afterAnswer(step.state, call))
                steps.push_back({*state, step.used, index});
        }
        return steps;
    }

    // Tries the answered calls, then an expiry, then the open writes.
    std::optional<Step> nextAfter(Step& step) const
    {
        const std::vector<Step> answered = answeredAfter(step);
        // A call that changes nothing is never in the way.
        if (const auto read = std::ranges::find(answered, step.state, &Step::state); read != answered.end())
            return step.tried++ == 0 ? std::optional(*read) : std::nullopt;
        if (step.tried < answered.size())
            return answered[step.tried++];
        if (step.tried == answered.size()) {
            ++step.tried;
            if (step.state.mayExpire)
                return Step{{.value = {}, .version = step.state.version}, step.used};
        }
        while (step.tried <= answered.size() + m_open.size()) {
            const size_t group = step.tried++ - answered.size() - 1;
            const OpenWrites& open = m_open[group];
            const size_t used = step.used.at(static_cast<qsizetype>(group));
            if (used == open.called.size() || open.called[used] > m_byReturn.begin()->first)
                continue;
            if (const std::optional<ModelState> state = afterWrite(step.state, open.write)) {
                Step next{*state, step.used};
                ++next.used[static_cast<qsizetype>(group)];
                return next;
            }
        }
        return std::nullopt;
    }

    const std::vector<RegisterCall>& m_calls;
    const std::vector<OpenWrites> m_open;
    // The answered calls that have no place yet, and the exclusive or of their random marks.
    std::set<std::pair<qint64, size_t>> m_byCall;
    std::set<std::pair<qint64, size_t>> m_byReturn;
    std::set<std::pair<quint64, size_t>> m_byVersion;
    std::vector<quint64> m_marks;
    quint64 m_left = 0;
    std::unordered_map<quint64, std::vector<Step>> m_visited;
};

} // namespace

QString describe(const RegisterCall& call)
{
    const auto textOf = [](const RegisterCall::Value& value) {
        return value ? u"\"%1\""_s.arg(QString::fromUtf8(value->left(40))) : u"no value"_s;
    };
    QString text = u"client %1 "_s.arg(call.client);
    text += call.kind == CallKind::Read        ? u"reads"_s
            : call.kind == CallKind::Increment ? u"adds %1"_s.arg(call.by)
                                               : u"writes "_s + textOf(call.written);
    if (call.ifVersion)
        text += *call.ifVersion == 0 ? u" if absent"_s : u" if at version %1"_s.arg(*call.ifVersion);
    if (call.end == CallEnd::Unknown || call.end == CallEnd::Failed)
        return text + (call.end == CallEnd::Failed ? u": failed"_s : u": unknown"_s);
    if (call.isNameOnly)
        return text + u": some value"_s;
    return text + (call.end == CallEnd::Refused ? u": refused, "_s : u": "_s) + textOf(call.value) +
           u" at version %1"_s.arg(call.version);
}

Linearizability checkLinearizable(const std::vector<RegisterCall>& calls)
{
    return OrderSearch(calls).run();
}

} // namespace ringmaster::history
