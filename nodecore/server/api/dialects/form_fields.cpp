// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/form_fields.h"

#include "nodecore/server/http/fields.h"

namespace ringmaster {

namespace {

// Clients that name no type send a form.
bool isForm(const HttpRequest& request)
{
    const QByteArrayView type = request.field("Content-Type").value_or(QByteArrayView());
    return type.isEmpty() || namesMediaType(type, "application/x-www-form-urlencoded");
}

Result<QByteArray> textIn(const std::optional<QByteArray>& field, QByteArrayView name)
{
    if (!field)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The field \"%1\" is missing.").arg(QString::fromUtf8(name)));
    if (!field->isValidUtf8())
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("The field \"%1\" has to be text in UTF-8.").arg(QString::fromUtf8(name)));
    return *field;
}

Result<Key> keyIn(const std::optional<QByteArray>& field)
{
    Result<QByteArray> text = textIn(field, "key");
    if (!text)
        return std::unexpected(text.error());
    return Key::fromBytes(*std::move(text));
}

} // namespace

Result<QueryReader> formFields(const HttpRequest& request)
{
    QByteArray fields = request.query.toByteArray();
    if (!request.body.isEmpty()) {
        if (!isForm(request))
            return failure(ErrorCode::Malformed,
                           QStringLiteral("The body has to be a form: application/x-www-form-urlencoded."));
        fields += '&' + request.body;
    }
    return QueryReader(fields);
}

Result<Key> formKey(const HttpRequest& request)
{
    Result<QueryReader> fields = formFields(request);
    if (!fields)
        return std::unexpected(fields.error());
    const std::optional<QByteArray> key = fields->bytes("key");
    if (const Result<void> read = fields->finish(); !read)
        return std::unexpected(read.error());
    return keyIn(key);
}

Result<FormEntry> formEntry(const HttpRequest& request, QByteArrayView valueName)
{
    Result<QueryReader> fields = formFields(request);
    if (!fields)
        return std::unexpected(fields.error());
    return formEntry(*fields, valueName);
}

Result<FormEntry> formEntry(QueryReader& fields, QByteArrayView valueName)
{
    const std::optional<QByteArray> givenKey = fields.bytes("key");
    const std::optional<QByteArray> givenValue = fields.bytes(valueName);
    if (const Result<void> read = fields.finish(); !read)
        return std::unexpected(read.error());
    Result<Key> key = keyIn(givenKey);
    if (!key)
        return std::unexpected(key.error());
    Result<QByteArray> value = textIn(givenValue, valueName);
    if (!value)
        return std::unexpected(value.error());
    return FormEntry{*std::move(key), *std::move(value)};
}

} // namespace ringmaster
