// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/watch_state.h"

#include "app/common/file_bytes.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/protocol/words/feed_words.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView formerMembersField("former_members");

QJsonObject objectOf(const QMap<QString, QString>& texts)
{
    QJsonObject object;
    for (auto each = texts.begin(); each != texts.end(); ++each)
        object.insert(each.key(), each.value());
    return object;
}

} // namespace

Result<WatchPosition> readWatchPosition(const QString& path, const WatchState& wanted)
{
    constexpr qint64 mostBytes = 4 * 1024 * 1024;
    const auto refuse = [&path](const QString& what) {
        return failure(ErrorCode::Conflict,
                       u"%1 %2. Choose another file for --state. Nothing was changed."_s.arg(path, what));
    };
    const QFileInfo file(path);
    if (!file.exists())
        return {};
    if (!file.isFile())
        return refuse(u"is not a regular file"_s);
    const Result<QByteArray> bytes = cli::bytesOfFile(file.absoluteFilePath(), mostBytes);
    if (!bytes)
        return std::unexpected(bytes.error());
    if (bytes->isEmpty())
        return {}; // as mktemp leaves it
    const QJsonObject stored = documentFrom(*bytes).object();
    const std::optional<QByteArray> prefix = bytesField(stored, field::prefix);
    if (!prefix || !stored[field::tokens].isObject())
        return refuse(u"is not a state file of \"ringctl watch\""_s);
    if (const QString cluster = stored[field::cluster].toString(); cluster != wanted.cluster)
        return refuse(u"belongs to a watch of the cluster \"%1\""_s.arg(cluster));
    if (*prefix != wanted.prefix)
        return refuse(u"belongs to a watch with the prefix \"%1\""_s.arg(shown(*prefix)));
    WatchPosition position;
    const QJsonObject byNode = stored[field::tokens].toObject();
    for (const QString& node : byNode.keys()) {
        if (byNode[node].toString().isEmpty())
            return refuse(u"has no valid token for %1"_s.arg(node));
        position.tokens.insert(node, byNode[node].toString());
    }
    const QJsonObject former = stored[formerMembersField].toObject();
    for (const QString& id : former.keys())
        position.formerMembers.insert(id, former[id].toString());
    return position;
}

Result<void> writeWatchState(const QString& path, const WatchState& state)
{
    QJsonObject stored{{field::cluster, state.cluster},
                       {field::tokens, objectOf(state.position.tokens)},
                       {formerMembersField, objectOf(state.position.formerMembers)}};
    setBytesField(stored, field::prefix, state.prefix);
    return writeDurably(QFileInfo(path).absoluteFilePath(), QJsonDocument(stored).toJson(),
                        Readers::OwnerOnly);
}

} // namespace ringmaster::ctl
