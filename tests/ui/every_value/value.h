// SPDX-License-Identifier: GPL-3.0-or-later
// What a key holds, and what a tool is meant to make of it. Shares no code with the client under test.
#pragma once

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QList>
#include <QStringList>

#include <algorithm>
#include <chrono>

namespace ringmaster::every_value {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct Version {
    QByteArray bytes = {};
    QByteArray type = {};
    std::chrono::seconds ttl = 0s; // 0: never expires

    // Times count down while the test runs, so TTLs that are meant to differ are hours apart.
    bool operator==(const Version& other) const
    {
        return bytes == other.bytes && type == other.type && (ttl == 0s) == (other.ttl == 0s) &&
               std::chrono::abs(ttl - other.ttl) < 10min;
    }
};

// What a tool may be unable to carry.
enum class Fact { Binary, Type, Expiry, Siblings, Absence, Strictness, Merging };

struct Value {
    QList<Version> versions = {}; // none: the key is absent
    bool isStrict = false;

    bool operator==(const Value& other) const
    {
        return isStrict == other.isStrict && std::ranges::is_permutation(versions, other.versions);
    }

    bool has(Fact fact) const
    {
        const auto any = [this](auto isSo) { return std::ranges::any_of(versions, isSo); };
        switch (fact) {
        case Fact::Binary:
            return any([](const Version& each) { return !each.bytes.isValidUtf8(); });
        case Fact::Type:
            return any([](const Version& each) { return !each.type.isEmpty(); });
        case Fact::Expiry:
            return any([](const Version& each) { return each.ttl != 0s; });
        case Fact::Merging:
            return any(
                [](const Version& each) { return each.type.startsWith("application/vnd.ringmaster."); });
        case Fact::Siblings:
            return versions.size() > 1;
        case Fact::Absence:
            return versions.isEmpty();
        case Fact::Strictness:
            return isStrict && !versions.isEmpty();
        }
        return false;
    }

    // Only a type and an expiry can be left out.
    Value without(Fact fact) const
    {
        Value rest = *this;
        for (Version& each : rest.versions) {
            if (fact == Fact::Type)
                each.type.clear();
            if (fact == Fact::Expiry)
                each.ttl = 0s;
        }
        return rest;
    }

    QString text() const
    {
        QStringList words;
        for (const Version& each : versions) {
            words += u"\"%1\" (%2, TTL %3 s)"_s.arg(QString::fromLatin1(each.bytes.toPercentEncoding(" ,[]")),
                                                    each.type.isEmpty() ? u"no type"_s
                                                                        : QString::fromLatin1(each.type),
                                                    QString::number(each.ttl.count()));
        }
        return (isStrict ? u"strict "_s : QString()) + (words.isEmpty() ? u"absent"_s : words.join(u" and "));
    }
};

// siblings: as the API, ringctl and the examples print them.
inline QList<Version> versionsIn(const QJsonArray& siblings)
{
    QList<Version> versions;
    for (const auto& each : siblings) {
        const QJsonObject sibling = each.toObject();
        const auto bytesOf = [&sibling](QStringView name) { return sibling[name].toString().toUtf8(); };
        if (!sibling[u"deleted"].toBool())
            versions += Version{.bytes = bytesOf(u"value") + QByteArray::fromBase64(bytesOf(u"value_base64")),
                                .type = bytesOf(u"content_type"),
                                .ttl = std::chrono::seconds(sibling[u"ttl_s"].toInteger())};
    }
    return versions;
}

// What the user types into a tool.
inline const QByteArray typedBytes = "42";
inline constexpr std::chrono::seconds typedTtl = 9h;

// What must arrive, given what was sent.
namespace becomes {

// A write in place of all versions keeps the last type, and the longest TTL unless one has none.
inline Version merged(const Value& sent)
{
    Version kept;
    QByteArrayList all;
    for (const Version& each : sent.versions) {
        all += each.bytes;
        kept.type = each.type.isEmpty() ? kept.type : each.type;
        kept.ttl = std::max(kept.ttl, each.ttl);
    }
    std::ranges::sort(all);
    kept.bytes = all.join();
    if (std::ranges::count(sent.versions, 0s, &Version::ttl) > 0)
        kept.ttl = 0s;
    return kept;
}

inline Value withBytes(const Value& sent, const QByteArray& bytes)
{
    Version kept = merged(sent);
    kept.bytes = bytes;
    return {{kept}, sent.isStrict};
}

inline Value same(const Value& sent)
{
    return sent;
}

inline Value edited(const Value& sent)
{
    return withBytes(sent, typedBytes);
}

inline Value appendedTo(const Value& sent)
{
    return withBytes(sent, merged(sent).bytes + typedBytes);
}

inline Value incremented(const Value& sent)
{
    return withBytes(sent, QByteArray::number(merged(sent).bytes.toInt() + 1));
}

// The digits are an amount, a member, or a field and its value. They sort before all other names.
inline Value updatedWith(const Value& sent, const QByteArray& digits)
{
    QByteArray json = merged(sent).bytes;
    const QByteArray quoted = '"' + digits + '"';
    if (json.startsWith('['))
        return withBytes(sent, json.insert(1, QByteArray(quoted + ',')));
    if (json.startsWith('{'))
        return withBytes(sent, json.insert(1, QByteArray(quoted + ':' + quoted + ',')));
    return withBytes(sent, QByteArray::number(json.toInt() + digits.toInt()));
}

inline Value updated(const Value& sent)
{
    return updatedWith(sent, typedBytes);
}

// The siblings are JSON arrays, and the last one has the elements of all.
inline Value united(const Value& sent)
{
    return withBytes(sent, sent.versions.last().bytes);
}

inline Value expiring(const Value& sent)
{
    Version kept = merged(sent);
    kept.ttl = typedTtl;
    return {{kept}, sent.isStrict};
}

inline Value strict(const Value& sent)
{
    return {sent.versions, true};
}

// A listing shows only that there is a value.
inline Value named(const Value& sent)
{
    return {QList<Version>(sent.versions.isEmpty() ? 0 : 1), sent.isStrict};
}

} // namespace becomes

} // namespace ringmaster::every_value
