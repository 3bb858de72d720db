// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/calls.h"

#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/content_type.h"
#include "nodecore/server/api/dialects/rails/form_fields.h"
#include "nodecore/server/http/fields.h"

#include <algorithm>
#include <limits>

namespace ringmaster::rails {

namespace {

constexpr qsizetype longestTextShown = 64;

QString shown(const QByteArray& text)
{
    return QString::fromUtf8(text.left(longestTextShown));
}

std::unexpected<Error> malformed(const QString& message)
{
    return failure(ErrorCode::Malformed, message);
}

// An empty field means the default, as in the original's page.
Result<std::optional<int>> quorumIn(const QByteArray& name, const QByteArray& text)
{
    if (text.trimmed().isEmpty())
        return std::nullopt;
    const std::optional<qint64> number = saturatedNumber(text.trimmed());
    if (!number || *number == 0)
        return malformed(
            QStringLiteral("%1 is \"%2\". It has to be a number from 1.").arg(shown(name), shown(text)));
    return static_cast<int>(std::min<qint64>(*number, std::numeric_limits<int>::max()));
}

Result<Key> keyIn(const QByteArray& text)
{
    if (text.isEmpty())
        return malformed(QStringLiteral("The key is empty."));
    return Key::fromBytes(text);
}

// Fills what reads and writes have in common. Returns false for any other field.
template <class Call>
Result<bool> take(const Field& field, const QByteArray& quorumName, Call& call)
{
    if (field.path == QByteArrayList{"key"}) {
        Result<Key> key = keyIn(field.text);
        if (!key)
            return std::unexpected(key.error());
        call.key = *std::move(key);
    } else if (field.path == QByteArrayList{quorumName}) {
        const Result<std::optional<int>> quorum = quorumIn(quorumName, field.text);
        if (!quorum)
            return std::unexpected(quorum.error());
        call.quorum = *quorum;
    } else if (field.path == QByteArrayList{"correlation_id"}) {
        call.correlation = CorrelationId::parse(field.text).value_or(CorrelationId());
    } else {
        return false;
    }
    return true;
}

// One entry of a clock: an actor with its count, or the value beside them, which says nothing here.
Result<void> takeCount(const QByteArray& actor, const QByteArray& count, std::vector<Dot>& to)
{
    if (actor == "value")
        return {};
    const bool isHex = !actor.isEmpty() && std::all_of(actor.begin(), actor.end(), [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
    });
    const std::optional<qint64> counter = saturatedNumber(count);
    if (!isHex || !counter)
        return malformed(
            QStringLiteral("The vector clock has the entry \"%1\": \"%2\". Send a clock as a read "
                           "shows it. Nothing was written.")
                .arg(shown(actor), shown(count)));
    // Our actors have 16 digits. Others are from an original store, and name no version of ours.
    constexpr qsizetype actorDigits = 16;
    if (actor.size() == actorDigits && *counter > 0)
        to.push_back({ActorId{actor.toULongLong(nullptr, 16)}, static_cast<quint64>(*counter)});
    return {};
}

// The clock as one text: a row of a result, "NAME": {...}, with or without braces around it.
Result<void> takeClockText(const QByteArray& text, std::vector<Dot>& to)
{
    const QByteArray row = text.trimmed();
    if (row.isEmpty())
        return {};
    const Result<std::vector<Field>> fields = fieldsOfJson(row.startsWith('{') ? row : '{' + row + '}');
    if (!fields)
        return malformed(
            QStringLiteral("The vector clock is not one. Send a clock as a read shows it. Nothing "
                           "was written."));
    for (const Field& field : *fields) {
        if (Result<void> taken = takeCount(field.path.last(), field.text, to); !taken)
            return taken;
    }
    return {};
}

// An empty fact is none.
Result<void> takeFact(const Field& field, WriteCall& call)
{
    call.hasFacts = true;
    if (field.path == QByteArrayList{"facts", "ttl_s"}) {
        const std::optional<qint64> seconds = saturatedNumber(field.text);
        if (!field.text.isEmpty() && (!seconds || *seconds < 1 || *seconds > maxTtl.count()))
            return malformed(
                QStringLiteral("An expiry is 1 to %1 seconds. Nothing was written.").arg(maxTtl.count()));
        call.ttl = std::chrono::seconds(seconds.value_or(0));
    } else if (field.path == QByteArrayList{"facts", "content_type"}) {
        const std::optional<QByteArray> type = storedContentType(field.text);
        if (!type)
            return malformed(
                QStringLiteral(
                    "A content type has at most %1 printable ASCII characters. Nothing was written.")
                    .arg(maxContentTypeBytes));
        call.contentType = *type;
    } else {
        return malformed(
            QStringLiteral("The facts of a value are ttl_s and content_type. Nothing was written."));
    }
    return {};
}

Result<void> takeOfWrite(const Field& field, WriteCall& call, bool& hasValue)
{
    const Result<bool> isTaken = take(field, "write_quorum", call);
    if (!isTaken)
        return std::unexpected(isTaken.error());
    if (*isTaken)
        return {};
    if (field.path == QByteArrayList{"value"}) {
        call.value = field.text;
        hasValue = true;
        return {};
    }
    if (field.path.first() == "facts")
        return takeFact(field, call);
    if (field.path.first() != "vector_clock")
        return malformed(QStringLiteral("There is no field \"%1\" here. Nothing was written.")
                             .arg(shown(field.path.join('.'))));
    return field.path.size() == 1 ? takeClockText(field.text, call.replaces)
                                  : takeCount(field.path.last(), field.text, call.replaces);
}

Result<std::vector<Field>> fieldsOfBody(QByteArrayView contentType, const QByteArray& body)
{
    static const QByteArrayList known{"key",          "value",          "vector_clock",
                                      "write_quorum", "correlation_id", "facts"};
    if (namesMediaType(contentType, "application/json") || body.trimmed().startsWith('{'))
        return fieldsOfJson(body, known);
    if (contentType.isEmpty() || namesMediaType(contentType, "application/x-www-form-urlencoded"))
        return fieldsOfForm(body, known);
    return malformed(QStringLiteral("Send the fields as application/json or as "
                                    "application/x-www-form-urlencoded, not as %1.")
                         .arg(shown(contentType.toByteArray())));
}

// A second value for one field would silently win over the first.
Result<void> judgeRepeated(const std::vector<Field>& fields)
{
    std::vector<QByteArray> names;
    for (const Field& field : fields)
        names.push_back(field.path.join('\0'));
    std::sort(names.begin(), names.end());
    const auto twice = std::adjacent_find(names.begin(), names.end());
    if (twice == names.end())
        return {};
    return malformed(
        QStringLiteral("The field \"%1\" is given twice.").arg(shown(twice->replace('\0', '.'))));
}

} // namespace

Result<ReadCall> readCallIn(QByteArrayView query)
{
    const Result<std::vector<Field>> fields =
        fieldsOfForm(query, {"key", "read_quorum", "correlation_id", "facts"});
    if (!fields)
        return std::unexpected(fields.error());
    ReadCall call;
    bool hasKey = false;
    for (const Field& field : *fields) {
        if (const Result<bool> taken = take(field, "read_quorum", call); !taken)
            return std::unexpected(taken.error());
        hasKey |= field.path == QByteArrayList{"key"};
        call.hasFacts |= field.path == QByteArrayList{"facts"};
    }
    if (!hasKey)
        return malformed(QStringLiteral("The key is missing: /node/read_key?key=K"));
    return call;
}

Result<WriteCall> writeCallIn(QByteArrayView contentType, const QByteArray& body)
{
    const Result<std::vector<Field>> fields = fieldsOfBody(contentType, body);
    if (!fields)
        return std::unexpected(fields.error());
    if (const Result<void> once = judgeRepeated(*fields); !once)
        return std::unexpected(once.error());
    WriteCall call;
    bool hasKey = false;
    bool hasValue = false;
    for (const Field& field : *fields) {
        if (const Result<void> taken = takeOfWrite(field, call, hasValue); !taken)
            return std::unexpected(taken.error());
        hasKey |= field.path == QByteArrayList{"key"};
    }
    if (!hasKey || !hasValue)
        return malformed(QStringLiteral("The %1 is missing. Nothing was written.")
                             .arg(hasKey ? QStringLiteral("value") : QStringLiteral("key")));
    // Clocks of several siblings share their history.
    std::sort(call.replaces.begin(), call.replaces.end());
    call.replaces.erase(std::unique(call.replaces.begin(), call.replaces.end()), call.replaces.end());
    return call;
}

} // namespace ringmaster::rails
