// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/conflict_resolver.h"

#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList siblingDots(const ClientValue& value)
{
    QStringList dots;
    for (const ClientSibling& sibling : value.siblings)
        dots.append(sibling.dot);
    return dots;
}

QString caveatsOf(const Resolution& resolution, const MergeRule& rule, const ClientValue& present)
{
    if (!resolution.value)
        return {};
    QStringList caveats;
    if (resolution.lacksAncestor)
        caveats += u"no ancestor known: removes nothing"_s;
    if (present.hidesContentTypes)
        caveats += u"this node's release shows no content types: keeps none"_s;
    else if (rule.kind == MergeRule::Kind::Union && haveDifferentTypes(present.siblings))
        caveats += u"the content types differ: keeps the latest"_s;
    return caveats.join(u"; "_s);
}

} // namespace

ConflictResolver::ConflictResolver(const ClusterSnapshot& cluster, const QList<QUrl>& nodes,
                                   ActorNames actors, QObject* parent)
    : QObject(parent)
    , m_batcher(nodes, {.needsContentTypes = true}, optionsWithoutSiblings())
    , m_client(nodes)
    , m_histories(cluster)
    , m_actors(std::move(actors))
{}

void ConflictResolver::preview(const QList<Key>& keys, const MergeRule& rule)
{
    m_rule = rule;
    for (const Key& key : keys)
        m_keys.append({.key = key});
    m_clock.start();
    beginStep(KeyResolution::State::Unread);
}

void ConflictResolver::apply()
{
    beginStep(KeyResolution::State::Decided);
}

double ConflictResolver::share() const
{
    return 1 - static_cast<double>(m_todo.size() + m_pending) /
                   static_cast<double>(qMax<qsizetype>(m_stepSize, 1));
}

qsizetype ConflictResolver::count(KeyResolution::State state) const
{
    return std::ranges::count(m_keys, state, &KeyResolution::state);
}

void ConflictResolver::beginStep(KeyResolution::State of)
{
    for (qsizetype index = 0; index < m_keys.size(); ++index) {
        if (m_keys.at(index).state == of)
            m_todo.append(index);
    }
    m_stepSize = m_todo.size();
    m_isBusy = true;
    QMetaObject::invokeMethod(this, &ConflictResolver::beginMore, Qt::QueuedConnection);
}

void ConflictResolver::beginMore()
{
    while (!m_todo.isEmpty() && m_pending < maxInFlight) {
        ++m_pending;
        const qsizetype index = m_todo.takeFirst();
        if (m_keys.at(index).state == KeyResolution::State::Unread)
            read(index);
        else
            write(index);
    }
    if (m_pending == 0 && std::exchange(m_isBusy, false))
        Q_EMIT finished();
}

void ConflictResolver::read(qsizetype index)
{
    using State = KeyResolution::State;
    m_batcher.get(m_keys.at(index).key, [this, index](const ClientResult<ClientValue>& present) {
        if (!present)
            return finish(index, State::Failed, u"could not be read: "_s + present.error().message);
        KeyResolution& one = m_keys[index];
        one.context = present->context;
        one.readAtMs = m_clock.elapsed();
        one.siblingCount = static_cast<int>(present->siblings.size()) + present->siblingsLeft;
        one.siblings = present->siblings.mid(0, KeyResolution::shownSiblings);
        for (ClientSibling& sibling : one.siblings)
            sibling.value = sibling.value.left(KeyResolution::shownBytes);
        if (one.siblingCount < 2)
            return finish(index, State::NoConflict);
        if (present->siblingsLeft > 0)
            return finish(index, State::Undecided, u"it has more siblings than one read returns"_s);
        if (m_rule.kind != MergeRule::Kind::Union)
            return decide(index, *present, {});
        m_histories.find(one.key, siblingDots(*present),
                         [this, index, value = *present](const ClientResult<ClientKeyHistory>& history) {
                             decide(index, value, history ? history->versions : QList<ClientVersion>());
                         });
    });
}

void ConflictResolver::decide(qsizetype index, const ClientValue& present,
                              const QList<ClientVersion>& history)
{
    using State = KeyResolution::State;
    const Result<Resolution> resolution = applyMergeRule(m_rule, present.siblings, history, m_actors);
    if (!resolution)
        return finish(index, State::Undecided, resolution.error().message);
    if (m_decidedBytes > maxDecidedBytes)
        return finish(index, State::Undecided,
                      u"the values of one preview are limited; resolve the others first"_s);
    m_decidedBytes += resolution->value.value_or(WholeValue()).bytes.size();
    m_keys[index].resolution = *resolution;
    finish(index, State::Decided, caveatsOf(*resolution, m_rule, present));
}

void ConflictResolver::write(qsizetype index)
{
    using State = KeyResolution::State;
    const auto done = [this, index](const ClientResult<ClientValue>& written) {
        if (written)
            return finish(index, State::Written);
        if (written.error().word == ErrorWord::PreconditionFailed)
            return finish(index, State::Changed);
        finish(index, State::Failed,
               (written.error().mayExist ? u"may have been written: "_s : u"was not written: "_s) +
                   written.error().message);
    };
    const KeyResolution& one = m_keys.at(index);
    if (!one.resolution.value) {
        ClientOptions options = optionsWithoutSiblings();
        options.ifUnchanged = true;
        return m_client.remove(one.key, one.context, options, this, done);
    }
    WholeValue value = *one.resolution.value;
    value.ttl = ttlAfter(value.ttl, std::chrono::milliseconds(m_clock.elapsed() - one.readAtMs));
    m_batcher.putIfUnchanged(one.key, value, one.context, {}, done);
}

void ConflictResolver::finish(qsizetype index, KeyResolution::State state, const QString& why)
{
    --m_pending;
    m_keys[index].state = state;
    m_keys[index].why = why;
    Q_EMIT keyDone(index);
    beginMore();
}

} // namespace ringmaster
