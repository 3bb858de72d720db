// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/form_fields.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/server/http/query.h"

namespace ringmaster::rails {

namespace {

constexpr qsizetype longestNameShown = 64;

std::unexpected<Error> tooMany()
{
    return failure(ErrorCode::TooLarge,
                   QStringLiteral("The request has more than %1 fields.").arg(maxFields));
}

QString dotted(const QByteArrayList& path)
{
    return QString::fromUtf8(path.join('.').left(longestNameShown));
}

// In a form a plus is a space.
std::optional<QByteArray> formDecoded(QByteArrayView encoded)
{
    return percentDecoded(encoded.toByteArray().replace('+', ' '));
}

// "a[b][c]" as its three names; empty where the brackets do not match.
QByteArrayList pathIn(const QByteArray& name)
{
    const qsizetype bracket = name.indexOf('[');
    if (bracket < 0)
        return {name};
    if (!name.endsWith(']'))
        return {};
    QByteArrayList path{name.first(bracket)};
    const QByteArray inside = name.mid(bracket + 1).chopped(1);
    qsizetype from = 0;
    while (path.size() <= maxFieldDepth) {
        const qsizetype end = inside.indexOf("][", from);
        path.append(inside.mid(from, end < 0 ? -1 : end - from));
        if (path.last().contains('[') || path.last().contains(']'))
            return {};
        if (end < 0)
            return path;
        from = end + 2;
    }
    return {};
}

QByteArray firstNameOf(QByteArrayView item)
{
    const QByteArray name = formDecoded({item.begin(), std::ranges::find(item, '=')}).value_or(QByteArray());
    return name.first(std::ranges::find(name, '[') - name.begin());
}

Result<Field> fieldIn(QByteArrayView item)
{
    const qsizetype equals = item.indexOf('=');
    const auto name = formDecoded(equals < 0 ? item : item.first(equals));
    const auto text = formDecoded(equals < 0 ? QByteArrayView() : item.sliced(equals + 1));
    if (!name || !text || !name->isValidUtf8() || !text->isValidUtf8()) {
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The form field \"%1\" is not percent-encoded UTF-8.")
                           .arg(QString::fromUtf8(item.first(std::min(item.size(), longestNameShown)))));
    }
    const QByteArrayList path = pathIn(*name);
    if (path.isEmpty() || path.size() > maxFieldDepth)
        return failure(ErrorCode::Malformed, QStringLiteral("The form field \"%1\" has to look like a[b][c].")
                                                 .arg(QString::fromUtf8(name->left(longestNameShown))));
    return Field{path, *text};
}

Result<QByteArray> textOf(const QJsonValue& value, const QByteArrayList& path)
{
    // Half of a surrogate pair has no UTF-8: it would be stored as something else.
    if (value.isString() && value.toString().isValidUtf16())
        return value.toString().toUtf8();
    const qint64 number = value.toInteger();
    if (value.isDouble() && static_cast<double>(number) == value.toDouble())
        return QByteArray::number(number);
    return failure(ErrorCode::Malformed,
                   QStringLiteral("\"%1\" has to be a text or a whole number.").arg(dotted(path)));
}

Result<void> addFields(std::vector<Field>& to, const QJsonObject& object, const QByteArrayList& below)
{
    for (auto it = object.begin(); it != object.end(); ++it) {
        const QByteArrayList path = below + QByteArrayList{it.key().toUtf8()};
        if (it->isNull())
            continue;
        if (it->isObject() && path.size() < maxFieldDepth) {
            if (Result<void> added = addFields(to, it->toObject(), path); !added)
                return added;
            continue;
        }
        Result<QByteArray> text = textOf(*it, path);
        if (!text)
            return std::unexpected(text.error());
        if (to.size() == maxFields)
            return tooMany();
        to.push_back({path, *std::move(text)});
    }
    return {};
}

} // namespace

Result<std::vector<Field>> fieldsOfForm(QByteArrayView form, const QByteArrayList& wanted)
{
    std::vector<Field> fields;
    while (!form.isEmpty()) {
        const qsizetype end = form.indexOf('&');
        const QByteArrayView item = end < 0 ? form : form.first(end);
        form = end < 0 ? QByteArrayView() : form.sliced(end + 1);
        if (item.isEmpty() || (!wanted.isEmpty() && !wanted.contains(firstNameOf(item))))
            continue;
        if (fields.size() == maxFields)
            return tooMany();
        Result<Field> field = fieldIn(item);
        if (!field)
            return std::unexpected(field.error());
        fields.push_back(*std::move(field));
    }
    return fields;
}

Result<std::vector<Field>> fieldsOfJson(const QByteArray& json, const QByteArrayList& wanted)
{
    const auto object = bodyObject(json);
    if (!object)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("This is not the JSON that is expected here: %1.").arg(object.error()));
    std::vector<Field> fields;
    QJsonObject chosen = wanted.isEmpty() ? *object : QJsonObject();
    for (const QByteArray& name : wanted)
        chosen.insert(QLatin1StringView(name), object->value(QLatin1StringView(name)));
    if (const Result<void> added = addFields(fields, chosen, {}); !added)
        return std::unexpected(added.error());
    return fields;
}

} // namespace ringmaster::rails
