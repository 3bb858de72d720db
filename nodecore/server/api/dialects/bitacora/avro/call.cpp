// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/call.h"

#include "nodecore/server/api/dialects/bitacora/avro/datum.h"

namespace ringmaster {

namespace {

constexpr qsizetype shownNameBytes = 40;

std::unexpected<Error> notServed(const QByteArray& name)
{
    return failure(ErrorCode::Malformed,
                   QStringLiteral("This node does not serve %1 as your protocol declares it. It serves "
                                  "getValue(key), setValue(key, value) and delete(key) with strings.")
                       .arg(QString::fromUtf8(name.left(shownNameBytes))));
}

std::unexpected<Error> notUtf8(const QByteArray& parameter)
{
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("The parameter \"%1\" has to be text in UTF-8.").arg(QString::fromUtf8(parameter)));
}

AvroWriter answerBegin(bool isError)
{
    AvroWriter answer;
    answer.emptyMap(); // metadata
    answer.boolean(isError);
    return answer;
}

} // namespace

Result<std::optional<AvroCall>> readCall(AvroReader& from, const ClientProtocol& client)
{
    from.skipMap(); // metadata
    const QByteArray name = from.string();
    if (name.isEmpty() && !from.failed())
        return std::nullopt;
    const ClientProtocol::Message* const called = client.find(name);
    if (!called && !from.failed())
        return notServed(name);
    QByteArray key;
    QByteArray value;
    for (const QByteArray& parameter : called ? called->parameters : QList<QByteArray>()) {
        const QByteArray text = from.string();
        if (!text.isValidUtf8())
            return notUtf8(parameter);
        if (parameter == "key")
            key = text;
        else if (parameter == "value")
            value = text;
    }
    if (from.failed())
        return failure(ErrorCode::Malformed, QStringLiteral("The call is cut off, or it is no Avro."));
    auto valid = Key::fromBytes(std::move(key));
    if (!valid)
        return std::unexpected(valid.error());
    return AvroCall{called->message, *std::move(valid), std::move(value)};
}

QByteArray emptyAnswer()
{
    return answerBegin(false).take();
}

QByteArray valueAnswer(const std::optional<QByteArray>& value)
{
    AvroWriter answer = answerBegin(false);
    answer.number(value ? 1 : 0); // the branch of ["null", "string"]
    if (value)
        answer.string(*value);
    return answer.take();
}

QByteArray errorAnswer(const QString& message)
{
    AvroWriter answer = answerBegin(true);
    answer.number(0); // the branch of ["string"], the errors that every message may have
    answer.string(message.toUtf8());
    return answer.take();
}

} // namespace ringmaster
