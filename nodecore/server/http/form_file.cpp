// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/form_file.h"

#include "nodecore/server/http/fields.h"

#include <QRegularExpression>

#include <utility>

namespace ringmaster {

namespace {

constexpr qsizetype maxBoundaryBytes = 70; // RFC 2046, section 5.1.1
constexpr qsizetype maxPartHeadBytes = 8 * 1024;

std::unexpected<Error> refusedForm(const char* why)
{
    return failure(ErrorCode::Malformed, QLatin1StringView(why) + QStringLiteral(" Nothing was written."));
}

// Empty unless the type is that of a form with parts.
QByteArray boundaryIn(QByteArrayView contentType)
{
    constexpr QByteArrayView name = "boundary=";
    if (!namesMediaType(contentType, "multipart/form-data"))
        return {};
    for (const QByteArray& each : contentType.toByteArray().split(';')) {
        const QByteArray parameter = each.trimmed();
        if (parameter.toLower().startsWith(name))
            return parameter.sliced(name.size()).replace('"', "");
    }
    return {};
}

// head: the lines of a part before its content.
Result<QByteArray> typeOfPart(const QByteArray& head)
{
    QByteArray type;
    for (const QByteArray& line : head.split('\n')) {
        const qsizetype colon = line.indexOf(':');
        const QByteArray name = colon < 0 ? QByteArray() : line.first(colon).toLower();
        const QByteArray value = line.sliced(colon + 1).trimmed();
        if (name == "content-type")
            type = value;
        else if ((name == "content-encoding" || name == "content-transfer-encoding") &&
                 !listContains("identity, binary, 7bit, 8bit", value))
            return refusedForm("The file in the form is encoded. Send its bytes as they are.");
    }
    return type;
}

// A browser sends filename="" if no file was chosen.
bool namesFile(QByteArrayView head)
{
    static const QRegularExpression name(QStringLiteral(R"(;\s*filename\*?\s*=[ \t]*("[^"]|[^";\s]))"),
                                         QRegularExpression::CaseInsensitiveOption);
    return name.match(QString::fromLatin1(head)).hasMatch();
}

} // namespace

Result<FormFile> formFileIn(const HttpRequest& request)
{
    const QByteArray boundary = boundaryIn(request.field("Content-Type").value_or(QByteArrayView()));
    if (boundary.isEmpty() || boundary.size() > maxBoundaryBytes)
        return refusedForm("The body has to be multipart/form-data, with a boundary of 1 to 70 characters.");
    const QByteArray delimiter = "\r\n--" + boundary;
    const QByteArray form = "\r\n" + request.body;
    const qsizetype opening = form.indexOf(delimiter);
    const qsizetype head = opening + delimiter.size();
    const qsizetype closing = opening < 0 ? -1 : form.indexOf(delimiter, head);
    if (closing < 0)
        return refusedForm("The form has no file, or is cut short.");
    if (form.mid(closing + delimiter.size(), 2) != "--")
        return refusedForm("The form has more than one field, or is cut short. Send only the file.");

    constexpr QByteArrayView emptyLine = "\r\n\r\n";
    const QByteArrayView part = QByteArrayView(form).sliced(head, closing - head);
    const qsizetype headBytes = part.indexOf(emptyLine);
    if (headBytes < 0 || headBytes > maxPartHeadBytes)
        return refusedForm("The head of the form's file does not end within 8 KiB.");
    if (part.size() == headBytes + emptyLine.size() && !namesFile(part.first(headBytes)))
        return refusedForm(
            "No file was chosen in the form. To store an empty value, send an empty file, or use PUT.");
    return typeOfPart(part.first(headBytes).toByteArray()).transform([&](QByteArray type) {
        return FormFile{.contentType = std::move(type),
                        .bytes = part.sliced(headBytes + emptyLine.size()).toByteArray()};
    });
}

} // namespace ringmaster
