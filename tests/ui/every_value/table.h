// SPDX-License-Identifier: GPL-3.0-or-later
// The rows and columns of the table, and how a cell is judged.
#pragma once

#include "tests/ui/every_value/observed_cluster.h"

#include <QMap>

#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>

namespace ringmaster::every_value {

struct Kind {
    const char* name;
    QList<Version> writes; // each without a context
    bool isDeleted = false;
    bool isStrict = false;

    Value value() const { return {isDeleted ? QList<Version>() : writes, isStrict}; }
};

enum class Route { WithinCluster, IntoNewCluster, FromOtherCluster, WithinOtherCluster };

// Where a tool works. All cells of the tool share it.
struct Bench {
    Bench(ObservedCluster& cluster, Route route)
        : other(otherClusterFor(route))
        , source(route == Route::FromOtherCluster || route == Route::WithinOtherCluster ? *other : cluster)
        , destination(route == Route::IntoNewCluster || route == Route::WithinOtherCluster ? *other : cluster)
    {}

    // It has one copy of each key, so no other replica can hide a loss. A new cluster has no strict prefix
    // yet.
    static std::unique_ptr<ObservedCluster> otherClusterFor(Route route)
    {
        using enum ObservedCluster::Prefixes;
        if (route == Route::WithinCluster)
            return nullptr;
        return std::make_unique<ObservedCluster>(1, route == Route::IntoNewCluster ? None : Strict);
    }

    std::unique_ptr<ObservedCluster> other;
    ObservedCluster& source;
    ObservedCluster& destination;
    QTemporaryDir files;
    std::shared_ptr<void> client; // see in()
};

// One kind of value under one key, for one tool. No other key begins with this one.
struct Cell {
    Bench& bench;
    const Kind& kind;
    QString key;
};

struct Outcome {
    QString said = {};
    std::optional<int> exitCode = {};         // of a program
    QString newKey = {};                      // if the value is to arrive under another name
    std::optional<QList<Version>> shown = {}; // by a tool that only reads
};

// The act of a client with a state, such as a window. The tool's first cell opens the client.
template <class Client>
auto in(Outcome (Client::*act)(const Cell&))
{
    return [act](const Cell& cell) {
        if (!cell.bench.client)
            cell.bench.client = std::make_shared<Client>(cell.bench.source.url());
        return std::invoke(act, std::static_pointer_cast<Client>(cell.bench.client), cell);
    };
}

// A new name for the key.
inline QString underPrefix(const QString& prefix, const QString& key)
{
    return prefix + key + u"moved"_s;
}

struct Tool {
    const char* name;
    // The steps, in this order. The first runs once, when all keys are written.
    std::function<void(Bench&)> first = {};
    std::function<void(const Cell&)> mishap = {}; // what the tool is to undo
    std::function<Outcome(const Cell&)> send = [](const Cell&) { return Outcome(); };
    Value (*arrives)(const Value&) = becomes::same;
    // The words must name the fact. A refusal changes nothing; after a warning the rest of the value arrives.
    QMap<Fact, const char*> refuses = {};
    QMap<Fact, const char*> warnsOf = {};
    // For tools that have no meaning for some values.
    std::optional<Fact> onlyWith = {};
    std::optional<Fact> onlyWithout = {};
    Route route = Route::WithinCluster;

    bool appliesTo(const Value& value) const
    {
        return (!onlyWith || value.has(*onlyWith)) && !(onlyWithout && value.has(*onlyWithout));
    }
};

inline void plant(const Cell& cell)
{
    for (const Version& version : cell.kind.writes)
        cell.bench.source.add(cell.key, version);
    if (cell.kind.isDeleted)
        cell.bench.source.remove(cell.key);
    const Value planted = cell.bench.source.read(cell.key);
    require(planted == cell.kind.value(), u"The API itself has made %1 of it."_s.arg(planted.text()));
}

inline QStringList wordsFor(const Value& value, const QMap<Fact, const char*>& wordsByFact)
{
    QStringList found;
    for (const auto& [fact, words] : wordsByFact.asKeyValueRange()) {
        if (value.has(fact))
            found += QString::fromUtf8(words);
    }
    return found;
}

inline void requireOneOf(const QStringList& phrases, const Outcome& outcome)
{
    require(std::ranges::any_of(phrases,
                                [&outcome](const QString& words) { return outcome.said.contains(words); }),
            u"The tool does not say \"%1\"."_s.arg(phrases.join(u"\" or \""_s)));
}

inline void requireValue(const Value& found, const Value& wanted)
{
    require(found == wanted, u"Found %1, but wanted %2."_s.arg(found.text(), wanted.text()));
}

// before: what the key held when the tool began.
inline void judge(const Tool& tool, const Cell& cell, const Value& before, const Outcome& outcome)
{
    const Value sent = cell.kind.value();
    Value found = cell.bench.destination.read(outcome.newKey.isEmpty() ? cell.key : outcome.newKey);
    found.versions = outcome.shown.value_or(found.versions);
    if (const QStringList refusals = wordsFor(sent, tool.refuses); !refusals.isEmpty()) {
        requireValue(cell.bench.destination.read(cell.key), before);
        require(outcome.newKey.isEmpty() || found.has(Fact::Absence),
                u"A part has arrived: "_s + found.text());
        require(outcome.exitCode != 0, u"The refusal has the exit code 0."_s);
        return requireOneOf(refusals, outcome);
    }
    Value wanted = tool.arrives(sent);
    for (const auto& [fact, words] : tool.warnsOf.asKeyValueRange()) {
        if (!sent.has(fact))
            continue;
        requireOneOf({QString::fromUtf8(words)}, outcome);
        wanted = wanted.without(fact);
    }
    requireValue(found, wanted);
    require(outcome.exitCode.value_or(0) == 0, u"The tool has failed."_s);
}

// Whatever a tool has left under the key must take the next write.
inline void writeFurther(const ObservedCluster& cluster, const QString& key)
{
    const QByteArray digits = "41";
    const Value left = cluster.read(key);
    if (left.has(Fact::Merging)) {
        cluster.update(key, left.versions.first().bytes, digits);
        requireValue(cluster.read(key), becomes::updatedWith(left, digits));
    } else {
        const Version next{.bytes = digits};
        cluster.replace(key, next);
        requireValue(cluster.read(key), {{next}, left.isStrict});
    }
}

// Sends the planted value through the tool. Returns what is wrong; empty if nothing is.
inline QString problemOf(const Tool& tool, const Cell& cell)
{
    Outcome outcome;
    try {
        if (tool.mishap)
            tool.mishap(cell);
        const Value before = cell.bench.destination.read(cell.key);
        outcome = tool.send(cell);
        judge(tool, cell, before, outcome);
        writeFurther(cell.bench.destination, cell.key);
        if (!outcome.newKey.isEmpty())
            writeFurther(cell.bench.destination, outcome.newKey);
    } catch (const std::runtime_error& problem) {
        return u"%1: %2 The tool said: %3"_s.arg(
            QString::fromUtf8(cell.kind.name), QString::fromUtf8(problem.what()), outcome.said.simplified());
    }
    return {};
}

} // namespace ringmaster::every_value
