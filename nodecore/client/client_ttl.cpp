// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/client_ttl.h"

#include "nodecore/engine/version/expiry.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace ringmaster {

namespace {

struct TtlUnit {
    char16_t letter;
    qint64 seconds;
};
constexpr std::array<TtlUnit, 4> ttlUnits{{{u'd', 86'400}, {u'h', 3600}, {u'm', 60}, {u's', 1}}};

} // namespace

Result<std::chrono::seconds> parseTtl(const QString& text)
{
    static const QRegularExpression parts(QStringLiteral(
        R"(\A(?:([0-9]{1,9}) ?d ?)?(?:([0-9]{1,9}) ?h ?)?(?:([0-9]{1,9}) ?m(?:in)? ?)?(?:([0-9]{1,9}) ?s)?\z)"));
    const QString given = text.trimmed();
    const bool isBare = std::ranges::all_of(given, [](QChar each) { return each.isDigit(); });
    const QRegularExpressionMatch match = parts.match(isBare ? given + u's' : given);
    std::chrono::seconds sum{0};
    for (size_t i = 0; i < ttlUnits.size(); ++i)
        sum +=
            std::chrono::seconds(match.captured(static_cast<int>(i) + 1).toLongLong() * ttlUnits[i].seconds);
    if (sum.count() >= 1 && sum <= maxTtl)
        return sum;
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("A TTL is a time such as 90s, 10m, 2h or 7d, from 1s to %1.").arg(ttlText(maxTtl)));
}

QString ttlText(std::chrono::seconds ttl)
{
    size_t smaller = 1;
    while (smaller + 1 < ttlUnits.size() && ttl.count() < ttlUnits[smaller - 1].seconds)
        ++smaller;
    const qint64 step = ttlUnits[smaller].seconds;
    qint64 rest = (ttl.count() + step - 1) / step * step;
    QStringList words;
    for (const TtlUnit& unit : ttlUnits) {
        if (rest >= unit.seconds)
            words.append(QString::number(rest / unit.seconds) + QChar(unit.letter));
        rest %= unit.seconds;
    }
    return words.join(u' ');
}

std::chrono::seconds ttlAfter(std::chrono::seconds ttl, std::chrono::milliseconds passed)
{
    using std::chrono::seconds;
    return ttl == seconds(0) ? ttl : std::max(ttl - std::chrono::floor<seconds>(passed), seconds(1));
}

std::chrono::seconds ttlOfMerge(const QList<ClientSibling>& siblings)
{
    std::chrono::seconds longest{0};
    for (const ClientSibling& sibling : siblings) {
        if (!sibling.deleted && sibling.ttl.count() == 0)
            return {};
        longest = std::max(longest, sibling.ttl);
    }
    return longest;
}

} // namespace ringmaster
