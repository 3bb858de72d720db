// SPDX-License-Identifier: GPL-3.0-or-later
// The protocol RPCHandlerAvro: as this node declares it, and as a client may declare it.
//
//     getValue(string key) -> null or string
//     setValue(string key, string value) -> null
//     delete(string key) -> null
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QList>

#include <vector>

namespace ringmaster {

// This node's declaration in JSON, in the form whose MD5 Avro for Java computes.
const QByteArray& avroProtocolText();
const QByteArray& avroProtocolHash();
// The hash of this node's declaration, or that of Bitacora's own client, which declares the same messages.
bool isServedProtocol(QByteArrayView hash);

enum class AvroMessage : quint8 { GetValue, SetValue, Delete };

// What a client declares. It encodes its calls accordingly.
class ClientProtocol {
public:
    struct Message {
        AvroMessage message;
        QList<QByteArray> parameters; // in the order in which the client sends them; all are strings
    };

    // text: the declaration in JSON. Messages that this node does not serve, or not with such parameters,
    // are left out: all of them where the text is no protocol.
    explicit ClientProtocol(const QByteArray& text);

    // nullptr: the client cannot call it.
    const Message* find(QByteArrayView name) const;

private:
    std::vector<Message> m_messages;
};

} // namespace ringmaster
