// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_boards.h"

#include "ui/flows/present/board_content.h"
#include "ui/flows/present/story_scene.h"

#include <algorithm>

namespace ringmaster {
namespace {

using scenario::Verb;

bool mayVersionsMeet(const scenario::Script& script, const scenario::ScriptKey& key)
{
    QSet<QString> writers;
    for (const scenario::Statement& statement : script.statements()) {
        if (statement.key != key.name || key.kind != scenario::KeyKind::Plain)
            continue;
        if (statement.verb == Verb::Put || statement.verb == Verb::Delete)
            writers.insert(statement.request.client);
        if (statement.verb == Verb::Delete || statement.values.size() > 1)
            return true;
    }
    return writers.size() > 1;
}

} // namespace

StoryBoards::StoryBoards(const scenario::Script& script)
{
    if (script.has(scenario::Subject::Picture))
        return;
    const auto key = std::ranges::find_if(script.keys, std::bind_front(mayVersionsMeet, std::cref(script)));
    const auto isPlain = [](const scenario::ScriptKey& each) {
        return each.kind == scenario::KeyKind::Plain;
    };
    if (script.has(Verb::Join)) {
        m_shown = Verb::ShowMoves;
    } else if (key != script.keys.end() && std::ranges::all_of(script.keys, isPlain)) {
        m_shown = Verb::ShowVersions;
        m_key = key->name;
    }
}

void StoryBoards::choose(const scenario::Statement& statement)
{
    m_shown = statement.verb;
    m_key = statement.key;
}

void StoryBoards::learn(const scenario::Sight& sight, const NodeHues& hues)
{
    if (sight.cluster.tokens != m_sight.cluster.tokens)
        m_ringBefore = m_sight.cluster.tokens.isEmpty() ? sight.cluster : m_sight.cluster;
    m_sight = sight;
    m_hues = hues;
    for (const scenario::RunKey& key : sight.keys) {
        if (key.kind == scenario::KeyKind::Plain)
            learnVersions(key);
    }
}

void StoryBoards::learnVersions(const scenario::RunKey& key)
{
    Versions& versions = m_versions[key.name];
    versions.name = shownName(key);
    QList<ClientKeyHistory> copies;
    for (const scenario::NodeSight& node : std::as_const(m_sight.nodes))
        copies.append({.node = node.name, .versions = node.copies.value(key.name)});
    QList<ClientVersion> found = mergedHistory(copies);
    std::ranges::stable_sort(found, {}, &ClientVersion::value);
    const QList<ClientVersion> before = versions.all;
    for (ClientVersion& version : found) {
        const auto known = std::ranges::find(versions.all, version.dot, &ClientVersion::dot);
        if (known != versions.all.end()) {
            known->supersededMs = known->supersededMs ? known->supersededMs : version.supersededMs;
            continue;
        }
        version.writtenMs = versions.all.size() + 1; // a story may set the nodes' clocks wrong
        versions.all.append(version);
    }
    if (versions.all == before)
        return;
    const QStringList primaries =
        scenario::walkFrom(key.position, m_sight.cluster).mid(0, m_sight.cluster.replicas);
    versions.clocks = KeyClocks({.history = versions.all, .primaries = primaries, .countsFromOne = true},
                                m_sight.actors, m_hues);
}

void StoryBoards::fill(Slide& slide) const
{
    slide.board = board();
    slide.clocks.clear();
    if (std::holds_alternative<KeyWalk>(slide.board))
        return; // clocks would distract from the placement
    for (auto key = m_versions.begin(); key != m_versions.end(); ++key) {
        const QMap<QString, ShownClock>& clocks = key->clocks.byDot();
        for (auto clock = clocks.begin(); clock != clocks.end(); ++clock)
            slide.clocks.insert(versionId(key.key(), clock.key()), *clock);
    }
}

// The answer to a write does not name its version, but the story learns of one version at a time.
ShownClock StoryBoards::clockAfter(const scenario::Statement& request) const
{
    const Versions versions = m_versions.value(request.key);
    if (versions.all.isEmpty() || std::holds_alternative<KeyWalk>(board()))
        return {};
    return isRead(request.verb) ? versions.clocks.joined(m_sight.request.dots)
                                : versions.clocks.of(versions.all.last().dot);
}

SlideBoard StoryBoards::board() const
{
    if (m_shown == Verb::ShowMoves)
        return ringMoves(m_ringBefore, m_sight.cluster, m_hues);
    const auto key = std::ranges::find(m_sight.keys, m_key, &scenario::ScriptKey::name);
    if (key == m_sight.keys.end())
        return {};
    switch (m_shown) {
    case Verb::ShowVersions: {
        const Versions versions = m_versions.value(m_key);
        return familyTree(versions.name, versions.all, versions.clocks);
    }
    case Verb::ShowTrees:
        return treeComparison(*key, m_sight.trees);
    default:
        KeyWalk walk = keyWalk(*key, m_sight.cluster, m_hues);
        walk.stage = m_shown == Verb::ShowHash     ? KeyWalk::Stage::Hash
                     : m_shown == Verb::ShowTokens ? KeyWalk::Stage::Tokens
                                                   : KeyWalk::Stage::Nodes;
        return walk;
    }
}

} // namespace ringmaster
