// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/routing/parameters.h"

namespace ringmaster {

ParameterRule numberParameter(QLatin1StringView name, int least, std::function<int()> most)
{
    return {.name = name, .kind = ParameterRule::Kind::Number, .least = least, .most = std::move(most)};
}

ParameterRule numberParameter(QLatin1StringView name, int least, int most)
{
    return numberParameter(name, least, [most] { return most; });
}

ParameterRule flagParameter(QLatin1StringView name)
{
    return {.name = name, .kind = ParameterRule::Kind::Flag};
}

ParameterRule bytesParameter(QLatin1StringView name)
{
    return {.name = name, .kind = ParameterRule::Kind::Bytes};
}

ParameterRule plusParameter()
{
    return wordParameter(QLatin1StringView("plus"), QLatin1StringView("space"));
}

ParameterRule wordParameter(QLatin1StringView name, QLatin1StringView onlyWord)
{
    return {.name = name, .kind = ParameterRule::Kind::Word, .onlyWord = onlyWord};
}

ParameterRule deadlineParameter(QLatin1StringView name, Duration most)
{
    ParameterRule rule = numberParameter(name, 1, static_cast<int>(most / std::chrono::milliseconds(1)));
    rule.kind = ParameterRule::Kind::Deadline;
    return rule;
}

ParameterRule otherParameters()
{
    return {.name = {}, .kind = ParameterRule::Kind::Others};
}

namespace {

QByteArray namedParametersIn(QByteArrayView query, std::span<const ParameterRule> rules)
{
    QByteArrayList items = query.toByteArray().split('&');
    items.removeIf([rules](const QByteArray& item) {
        const QByteArray name = item.first(std::ranges::find(item, '=') - item.begin());
        return std::ranges::count(rules, QLatin1StringView(name), &ParameterRule::name) == 0;
    });
    return items.join('&');
}

} // namespace

Result<Parameters> Parameters::judge(QByteArrayView query, std::span<const ParameterRule> rules)
{
    Parameters parameters;
    if (query.isEmpty())
        return parameters;
    const bool ignoresOthers = !rules.empty() && rules.back().kind == ParameterRule::Kind::Others;
    QueryReader reader(ignoresOthers ? QByteArrayView(namedParametersIn(query, rules)) : query);
    for (auto rule = rules.begin(); rule != rules.end() && reader.hasUnread(); ++rule)
        parameters.take(reader, *rule);
    if (const Result<void> read = reader.finish(); !read)
        return std::unexpected(read.error());
    return parameters;
}

void Parameters::take(QueryReader& query, const ParameterRule& rule)
{
    switch (rule.kind) {
    case ParameterRule::Kind::Others:
        return;
    case ParameterRule::Kind::Number:
        if (const auto number = query.integer(rule.name, rule.least, rule.most()))
            m_given.push_back({rule.name, *number});
        return;
    case ParameterRule::Kind::Flag:
        if (const auto flag = query.flag(rule.name))
            m_given.push_back({rule.name, *flag ? 1 : 0});
        return;
    case ParameterRule::Kind::Bytes:
        if (auto bytes = query.bytes(rule.name))
            m_given.push_back({rule.name, 0, *std::move(bytes)});
        return;
    case ParameterRule::Kind::Word:
        if (query.word(rule.name, rule.onlyWord))
            m_given.push_back({rule.name});
        return;
    case ParameterRule::Kind::Deadline:
        if (const auto number = query.integer(rule.name, rule.least, rule.most()))
            m_deadline = std::chrono::milliseconds(*number);
        return;
    }
}

const Parameters::Given* Parameters::find(QLatin1StringView name) const
{
    for (const Given& given : m_given) {
        if (given.name == name)
            return &given;
    }
    return nullptr;
}

std::optional<int> Parameters::number(QLatin1StringView name) const
{
    const Given* given = find(name);
    return given ? std::optional(given->number) : std::nullopt;
}

std::optional<bool> Parameters::flag(QLatin1StringView name) const
{
    const Given* given = find(name);
    return given ? std::optional(given->number != 0) : std::nullopt;
}

QByteArray Parameters::bytes(QLatin1StringView name) const
{
    const Given* given = find(name);
    return given ? given->bytes : QByteArray();
}

} // namespace ringmaster
