// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/form_checks.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

QString checkText(const char* text)
{
    return QCoreApplication::translate("FormChecks", text);
}

} // namespace

Result<Key> checkKey(const QString& text)
{
    if (text.isEmpty())
        return failure(ErrorCode::Malformed, checkText("A key is needed: at least one character."));
    const QByteArray bytes = text.toUtf8();
    if (bytes.size() > Key::maxBytes)
        return failure(
            ErrorCode::TooLarge,
            checkText("This key has %1 bytes; the most is %2.").arg(bytes.size()).arg(Key::maxBytes));
    return Key::fromBytes(bytes);
}

Result<std::optional<int>> checkQuorum(const QString& text, int replicas)
{
    const QString trimmed = text.trimmed();
    if (trimmed.isEmpty())
        return std::nullopt;
    bool ok = false;
    const int quorum = trimmed.toInt(&ok);
    const int most = std::max(1, replicas);
    if (!ok || quorum < 1 || quorum > most)
        return failure(
            ErrorCode::Malformed,
            checkText("A whole number from 1 to %1, or empty for the cluster's default.").arg(most));
    return quorum;
}

namespace {

// Returns true for a text like the output of "ringctl get --context-only". Only a node can tell whether it is
// valid.
bool looksLikeToken(const QString& text)
{
    constexpr qsizetype least = 32;
    return text.size() >= least && std::all_of(text.begin(), text.end(), [](QChar c) {
               return (c >= u'0' && c <= u'9') || (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') ||
                      c == u'-' || c == u'_';
           });
}

} // namespace

Result<QByteArray> checkClock(const QString& text, const Key& key, const SeenContexts& seen,
                              const ClusterFacts& facts)
{
    if (text.trimmed().isEmpty())
        return QByteArray();
    if (looksLikeToken(text.trimmed()))
        return text.trimmed().toLatin1();
    if (std::optional<QByteArray> token = seen.find(key, text, facts))
        return std::move(*token);
    return failure(ErrorCode::Absent, checkText("No answer shown here had this clock. Read the key, or "
                                                "paste the context of a read."));
}

} // namespace ringmaster
