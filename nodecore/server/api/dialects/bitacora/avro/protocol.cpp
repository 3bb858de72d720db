// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/protocol.h"

#include "nodecore/base/json_document.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <optional>

namespace ringmaster {

namespace {

constexpr qsizetype maxProtocolBytes = 64 * 1024;

struct ServedMessage {
    AvroMessage message;
    QByteArrayView name;
    QList<QByteArray> parameters;
};

const std::vector<ServedMessage>& servedMessages()
{
    static const std::vector<ServedMessage> messages{{AvroMessage::GetValue, "getValue", {"key"}},
                                                     {AvroMessage::SetValue, "setValue", {"key", "value"}},
                                                     {AvroMessage::Delete, "delete", {"key"}}};
    return messages;
}

// "string", or {"type": "string"} with whatever an implementation adds.
bool isString(const QJsonValue& type)
{
    const QJsonValue name = type.isObject() ? type.toObject().value(QLatin1String("type")) : type;
    return name == QLatin1String("string");
}

// Returns nothing if a parameter is no string.
std::optional<QList<QByteArray>> parametersIn(const QJsonArray& request)
{
    QList<QByteArray> names;
    for (const QJsonValue& each : request) {
        const QJsonObject parameter = each.toObject();
        if (!isString(parameter.value(QLatin1String("type"))))
            return std::nullopt;
        names.append(parameter.value(QLatin1String("name")).toString().toUtf8());
    }
    return names;
}

} // namespace

const QByteArray& avroProtocolText()
{
    static const QByteArray text = R"({"protocol":"RPCHandlerAvro",)"
                                   R"("namespace":"com.grayscaleconsulting.bitacora.rpc.avro","types":[],)"
                                   R"("messages":{)"
                                   R"("getValue":{"request":[{"name":"key","type":"string"}],)"
                                   R"("response":["null","string"]},)"
                                   R"("setValue":{"request":[{"name":"key","type":"string"},)"
                                   R"({"name":"value","type":"string"}],"response":"null"},)"
                                   R"("delete":{"request":[{"name":"key","type":"string"}],)"
                                   R"("response":"null"}}})";
    return text;
}

const QByteArray& avroProtocolHash()
{
    static const QByteArray hash = QCryptographicHash::hash(avroProtocolText(), QCryptographicHash::Md5);
    return hash;
}

bool isServedProtocol(QByteArrayView hash)
{
    // Its declaration has comments and a type that no message uses. Computed by Avro for Java.
    static const QByteArray originalHash = QByteArray::fromHex("90edfc89fdac71c2acebe90e107da9fc");
    return hash == avroProtocolHash() || hash == originalHash;
}

ClientProtocol::ClientProtocol(const QByteArray& text)
{
    if (text.size() > maxProtocolBytes)
        return;
    const QJsonObject messages = documentFrom(text).object().value(QLatin1String("messages")).toObject();
    for (const ServedMessage& served : servedMessages()) {
        const QJsonObject declared = messages.value(QString::fromLatin1(served.name)).toObject();
        auto parameters = parametersIn(declared.value(QLatin1String("request")).toArray());
        const bool hasAll =
            parameters && std::all_of(served.parameters.begin(), served.parameters.end(),
                                      [&](const QByteArray& name) { return parameters->count(name) == 1; });
        if (hasAll)
            m_messages.push_back({served.message, *std::move(parameters)});
    }
}

const ClientProtocol::Message* ClientProtocol::find(QByteArrayView name) const
{
    const auto served = std::find_if(servedMessages().begin(), servedMessages().end(),
                                     [name](const ServedMessage& each) { return each.name == name; });
    if (served == servedMessages().end())
        return nullptr;
    const auto found = std::find_if(m_messages.begin(), m_messages.end(), [served](const Message& each) {
        return each.message == served->message;
    });
    return found == m_messages.end() ? nullptr : &*found;
}

} // namespace ringmaster
