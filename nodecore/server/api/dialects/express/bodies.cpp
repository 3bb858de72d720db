// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/express/bodies.h"

#include "nodecore/io/stream/address.h"
#include "nodecore/server/api/dialects/body_kind.h"
#include "nodecore/server/http/query.h"

namespace ringmaster::express {

namespace {

using namespace Qt::StringLiterals;

std::unexpected<Error> refused(const QString& message)
{
    return failure(ErrorCode::Malformed, message);
}

Result<WriteBody> formIn(const HttpRequest& request)
{
    QueryReader form(request.body);
    WriteBody body;
    body.value = form.bytes("value");
    body.clock = form.bytes("clock").value_or(QByteArray());
    // JSON that was sent as a form, as curl does unless told otherwise, ends here as an unknown field.
    if (const Result<void> read = form.finish(); !read)
        return refused(u"The body is not understood as a form: %1 For JSON, send the Content-Type "
                       "application/json."_s.arg(read.error().message));
    if (body.value && !body.value->isValidUtf8())
        return refused(u"The value has to be a text in UTF-8."_s);
    return body;
}

} // namespace

Result<WriteBody> parseWriteBody(const HttpRequest& request)
{
    if (bodyKindOf(request) == BodyKind::Form)
        return formIn(request);
    const Result<QJsonObject> object = jsonBodyOf(request);
    if (!object)
        return std::unexpected(object.error());
    const QJsonValue value = object->value("value"_L1);
    const QJsonValue clock = object->value("clock"_L1);
    // Half of a surrogate pair has no UTF-8: it would be stored as something else.
    if (!value.isUndefined() && (!value.isString() || !value.toString().isValidUtf16()))
        return refused(u"The value has to be a text."_s);
    WriteBody body;
    if (value.isString())
        body.value = value.toString().toUtf8();
    if (clock.isString())
        body.clock = clock.toString().toUtf8();
    else if (!clock.isUndefined() && !clock.isNull())
        return refused(u"Invalid version specified."_s);
    return body;
}

Result<QString> parseRingAddBody(const HttpRequest& request)
{
    const Result<QJsonObject> object = jsonBodyOf(request);
    if (!object)
        return std::unexpected(object.error());
    const QString address = object->value("node"_L1).toObject().value("address"_L1).toString();
    const Result<HostPort> parsed = HostPort::parse(address);
    if (!parsed)
        return refused(u"\"node\" needs the \"address\" of a node. %1"_s.arg(parsed.error().message));
    if (object->value("predict"_L1) != QJsonValue(true))
        return refused(u"\"predict\" has to be true: this path shows what the ring would be and changes "
                       "nothing. A node joins the ring itself, when it is started with --join."_s);
    return parsed->toString();
}

} // namespace ringmaster::express
