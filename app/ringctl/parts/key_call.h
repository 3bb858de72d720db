// SPDX-License-Identifier: GPL-3.0-or-later
// What commands on a single key share: parsing the key, the request options and the value, and reading the
// key.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/client/node_client.h"

namespace ringmaster::ctl {

QCommandLineOption keyBase64Option();
QCommandLineOption timeoutOption();
QCommandLineOption quorumOption(const QString& which); // "R" or "W"
QCommandLineOption traceOption();
QCommandLineOption contentTypeOption(const QString& description);

struct KeyCall {
    Key key;
    ClientOptions options;
};
[[nodiscard]] Result<QByteArray> bytesOfBase64(const QString& typed);
// Returns the UTF-8 of `typed`, or with --key-base64 the bytes that it encodes.
[[nodiscard]] Result<QByteArray> keyBytesFrom(const Invocation& in, const QString& typed);
// The same for the command's first argument.
[[nodiscard]] Result<Key> keyFrom(const Invocation& in);
[[nodiscard]] Result<KeyCall> keyCallFrom(const Invocation& in);

// Returns the value of --ttl; 0 if the option is not set.
[[nodiscard]] Result<std::chrono::seconds> ttlGiven(const Invocation& in);
// Returns the idempotency id of --id, or a random one.
[[nodiscard]] Result<QByteArray> givenOrNewId(const Invocation& in);
// Returns the value of --content-type; nothing if the option is not set.
[[nodiscard]] Result<std::optional<QByteArray>> contentTypeGiven(const Invocation& in);

ClientResult<ClientValue> read(NodeClient& client, const KeyCall& call);
// Reads what `write` is going to replace. If the cluster's R cannot be met, a lower --quorum of the write
// counts for the read too. The error says that nothing was written.
ClientResult<ClientValue> readBeforeWrite(NodeClient& client, const KeyCall& write);

// Reads a whole file; "-" is the standard input. The error message says that nothing was written.
[[nodiscard]] Result<QByteArray> valueOfFile(const QString& path);
// Returns the argument itself, or the whole standard input if the argument is "-".
[[nodiscard]] Result<QByteArray> valueFrom(const QString& argument);

QString timeText(qint64 msSinceEpoch);
// As Invocation::nextCommand(), for the command `name` on the key of this call. rest: follows the key.
QString nextCommandOnKey(const Invocation& in, const QString& name, const QString& rest = {});
// Who has confirmed a write: "confirmed by n1, n2" in a brief output, and otherwise quorumText().
QString confirmationText(const Invocation& in, const ClientQuorum& quorum);

} // namespace ringmaster::ctl
