// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/resolve_job.h"

#include "nodecore/admin/bulk/stored_record.h"
#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"

#include <algorithm>
#include <utility>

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
    if (rule.kind == MergeRule::Kind::Union && haveDifferentTypes(present.siblings))
        caveats += u"the content types differ: keeps the latest"_s;
    return caveats.join(u"; "_s);
}

} // namespace

ResolveJob::ResolveJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, Request request,
                       std::chrono::milliseconds patience)
    : BulkJob(nodes, {.patience = patience, .isDryRun = true})
    , m_batcher(nodes, {}, {})
    , m_histories(std::make_unique<HistoryFinder>(cluster))
    , m_actors(std::move(request.actors))
    , m_rule(std::move(request.rule))
{
    for (const Key& key : std::as_const(request.keys))
        m_keys.append({.key = key});
}

ResolveJob::ResolveJob(const QList<QUrl>& nodes, QList<KeyResolution> decided,
                       std::chrono::milliseconds patience)
    : BulkJob(nodes, {.patience = patience})
    , m_batcher(nodes, {}, optionsWithoutSiblings())
    , m_keys(std::move(decided))
{}

std::unique_ptr<ResolveJob> ResolveJob::realJob() const
{
    return std::unique_ptr<ResolveJob>(new ResolveJob(nodes(), m_keys, options().patience));
}

qsizetype ResolveJob::count(KeyResolution::State state) const
{
    return std::ranges::count(m_keys, state, &KeyResolution::state);
}

bool ResolveJob::beginMore()
{
    constexpr int mostPending = 64;
    for (; m_next < m_keys.size() && m_pending < mostPending; ++m_next) {
        if (!options().isDryRun && m_keys.at(m_next).state != KeyResolution::State::Decided)
            continue;
        ++m_pending;
        const auto step = std::make_shared<Step>(Step{.index = m_next});
        if (options().isDryRun)
            read(step);
        else
            write(step);
    }
    return m_next < m_keys.size();
}

void ResolveJob::read(const StepPtr& step)
{
    using State = KeyResolution::State;
    m_batcher.get(m_keys.at(step->index).key, [this, step](const ClientResult<ClientValue>& present) {
        if (!present) {
            const QString why = u"could not be read: "_s + present.error().message;
            return retries().after(present.error(), step->backoff,
                                   {.repeat = [this, step] { read(step); },
                                    .giveUp = [this, step, why] { finish(step, State::Failed, why); }});
        }
        KeyResolution& one = m_keys[step->index];
        one.context = present->context;
        one.sinceRead.start();
        one.siblingCount = static_cast<int>(present->siblings.size()) + present->siblingsLeft;
        one.siblings = present->siblings.mid(0, KeyResolution::shownSiblings);
        for (ClientSibling& sibling : one.siblings)
            sibling.value = sibling.value.left(KeyResolution::shownBytes);
        if (one.siblingCount < 2)
            return finish(step, State::NoConflict);
        if (present->siblingsLeft > 0)
            return finish(step, State::Undecided, u"it has more siblings than one read returns"_s);
        if (m_rule.kind != MergeRule::Kind::Union)
            return decide(step, *present, {});
        m_histories->find(one.key, siblingDots(*present),
                          [this, step, value = *present](const ClientResult<ClientKeyHistory>& history) {
                              decide(step, value, history ? history->versions : QList<ClientVersion>());
                          });
    });
}

void ResolveJob::decide(const StepPtr& step, const ClientValue& present, const QList<ClientVersion>& history)
{
    using State = KeyResolution::State;
    const Result<Resolution> resolution = applyMergeRule(m_rule, present.siblings, history, m_actors);
    if (!resolution)
        return finish(step, State::Undecided, resolution.error().message);
    if (m_decidedBytes > maxDecidedBytes)
        return finish(step, State::Undecided,
                      u"the values of one preview are limited; resolve the others first"_s);
    if (const Result<void> allowed = limits().checkKey(m_keys.at(step->index).key.bytes()); !allowed)
        return finish(step, State::Failed, u"cannot be written: "_s + allowed.error().message);
    m_decidedBytes += resolution->value.value_or(WholeValue()).bytes.size();
    m_keys[step->index].resolution = *resolution;
    finish(step, State::Decided, caveatsOf(*resolution, m_rule, present));
}

void ResolveJob::write(const StepPtr& step)
{
    const auto done = [this, step](const ClientResult<ClientValue>& written) {
        if (written)
            finish(step, KeyResolution::State::Written);
        else if (written.error().word != ErrorWord::PreconditionFailed)
            retryWrite(step, written.error());
        else if (step->mayBeStored)
            lookForOwnWrite(step);
        else
            finish(step, KeyResolution::State::Changed);
    };
    const KeyResolution& one = m_keys.at(step->index);
    if (!one.resolution.value) { // A batch has no conditional deletes.
        ClientOptions conditional = optionsWithoutSiblings();
        conditional.ifUnchanged = true;
        return client().remove(one.key, one.context, conditional, this, done);
    }
    WholeValue value = *one.resolution.value;
    value.ttl = ttlAfter(value.ttl, std::chrono::milliseconds(one.sinceRead.elapsed()));
    m_batcher.putIfUnchanged(one.key, value, one.context, {}, done);
}

// The change that the condition has met may be an earlier attempt of this write.
void ResolveJob::lookForOwnWrite(const StepPtr& step)
{
    m_batcher.get(m_keys.at(step->index).key, [this, step](const ClientResult<ClientValue>& present) {
        const KeyResolution& one = m_keys.at(step->index);
        if (!present)
            return retryWrite(step, present.error());
        if (present->context == one.context)
            return retryWrite(step, refusalOf({ErrorCode::Unavailable, u"The replicas do not agree yet."_s}));
        const bool isOwn = one.resolution.value
                               ? present->siblings.size() == 1 && showsValue(*present, *one.resolution.value)
                               : present->siblings.isEmpty();
        finish(step, isOwn ? KeyResolution::State::Written : KeyResolution::State::Changed);
    });
}

void ResolveJob::retryWrite(const StepPtr& step, const ClientError& error)
{
    step->mayBeStored |= error.mayExist;
    const QString why =
        (step->mayBeStored ? u"may have been written: "_s : u"was not written: "_s) + error.message;
    retries().after(error, step->backoff,
                    {.repeat = [this, step] { write(step); },
                     .giveUp = [this, step, why] { finish(step, KeyResolution::State::Failed, why); }});
}

void ResolveJob::finish(const StepPtr& step, KeyResolution::State state, const QString& why)
{
    using State = KeyResolution::State;
    --m_pending;
    KeyResolution& one = m_keys[step->index];
    one.state = state;
    one.why = why;
    if (state == State::Decided || state == State::Written)
        ++tally().done;
    else if (state == State::Failed)
        addFailure({.key = one.key.bytes(), .error = refusalOf({ErrorCode::Unavailable, why})});
    else
        ++tally().skipped;
    Q_EMIT keyDone(step->index);
    advance();
}

} // namespace ringmaster
