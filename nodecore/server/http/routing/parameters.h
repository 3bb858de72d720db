// SPDX-License-Identifier: GPL-3.0-or-later
// The query parameters of a request, checked by the rules of its route before the handler gets them.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/server/http/query.h"

#include <QLatin1StringView>
#include <QVarLengthArray>

#include <functional>
#include <span>

namespace ringmaster {

// A parameter that a route accepts. Created by the functions below.
struct ParameterRule {
    enum class Kind : quint8 { Number, Flag, Bytes, Word, Deadline, Others };
    QLatin1StringView name; // a string literal
    Kind kind = Kind::Bytes;
    int least = 0;
    std::function<int()> most = {}; // called for each request, because N may change while the node runs
    QLatin1StringView onlyWord = {};
};

ParameterRule numberParameter(QLatin1StringView name, int least, std::function<int()> most);
ParameterRule numberParameter(QLatin1StringView name, int least, int most);
ParameterRule flagParameter(QLatin1StringView name); // true, 1, false or 0
ParameterRule bytesParameter(QLatin1StringView name);
// plus=space changes nothing. The manual of 0.3.0 asks for it beside a prefix or a bound.
ParameterRule plusParameter();
ParameterRule wordParameter(QLatin1StringView name, QLatin1StringView onlyWord);
// Milliseconds from 1 to `most`, after which the client no longer wants an answer; see ApiRequest::timeout.
ParameterRule deadlineParameter(QLatin1StringView name, Duration most);
// As the last rule: parameters that no rule names are ignored instead of refused.
ParameterRule otherParameters();

class Parameters {
public:
    // query: the part after the '?'. Returns Malformed if a parameter is unknown, repeated or invalid.
    [[nodiscard]] static Result<Parameters> judge(QByteArrayView query, std::span<const ParameterRule> rules);

    // Return nothing if the parameter is not given.
    std::optional<int> number(QLatin1StringView name) const;
    std::optional<bool> flag(QLatin1StringView name) const;
    QByteArray bytes(QLatin1StringView name) const; // empty if it is not given
    bool has(QLatin1StringView name) const { return find(name) != nullptr; }
    std::optional<Duration> deadline() const { return m_deadline; }

private:
    struct Given {
        QLatin1StringView name;
        int number = 0;
        QByteArray bytes = {};
    };

    const Given* find(QLatin1StringView name) const;
    void take(QueryReader& query, const ParameterRule& rule);

    QVarLengthArray<Given, 4> m_given;
    std::optional<Duration> m_deadline;
};

} // namespace ringmaster
