// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/state_rows.h"

#include "ui/replay/replay_words.h"
#include "ui/session/words.h"

namespace ringmaster {

namespace {

constexpr size_t mostListed = 12; // faults, or requests

using RowKind = StateRow::Kind;

QList<StateRow> nodeStateRows(const Playback& playback, const QStringList& primaries)
{
    const recording::Run& run = playback.run();
    const QString key = playback.key();
    const bool knowsDisks = !key.isEmpty() && run.recording().source == recording::Source::Simulator;
    const QString about =
        knowsDisks ? ReplayWords::tr("and what their disks hold of %1") : ReplayWords::tr("for %1");
    QList<StateRow> rows{{.kind = RowKind::Section,
                          .title = ReplayWords::tr("NODES"),
                          .aside = key.isEmpty() ? QString() : about.arg(visibleText(key))}};
    for (const QString& node : run.nodes()) {
        const recording::NodeChange* state = run.stateOf(node, playback.index());
        const recording::Event* stored = run.storedBy(node, key, playback.index());
        const bool isPrimary = primaries.contains(node);
        const QString words = ReplayWords::state(state);
        rows.append({.kind = RowKind::Node,
                     .title = visibleText(node),
                     .aside = isPrimary ? ReplayWords::tr("%1 · primary").arg(words) : words,
                     .detail = stored                    ? visibleText(stored->text)
                               : knowsDisks && isPrimary ? ReplayWords::tr("nothing")
                                                         : QString(),
                     .hue = playback.hueOf(node),
                     .sign = signOf(state)});
    }
    return rows;
}

QString unbroken(QString words)
{
    return words.replace(QLatin1Char(' '), QChar::Nbsp);
}

// Lists the latest of these events, each with its age.
QList<StateRow> openRows(const Playback& playback, const QString& section,
                         const std::vector<recording::EventIndex>& open, RowKind kind)
{
    QList<StateRow> rows{{.kind = RowKind::Section,
                          .title = section,
                          .aside = open.empty() ? ReplayWords::tr("none") : grouped(std::ssize(open))}};
    for (size_t i = open.size() - std::min(open.size(), mostListed); i < open.size(); ++i) {
        const recording::Event& event = playback.run().at(open[i]);
        const QString age =
            latencyWords(static_cast<double>((playback.current()->at - event.at).count()) / 1000);
        const QString node = visibleText(event.node);
        if (kind == RowKind::Fault)
            rows.append(
                {.kind = kind,
                 .detail = (node.isEmpty() ? ReplayWords::tr("%1%2 (%3)") : ReplayWords::tr("%1: %2 (%3)"))
                               .arg(node, visibleText(event.text),
                                    unbroken(ReplayWords::tr("%1 so far").arg(age)))});
        else
            rows.append({.kind = kind,
                         .title = visibleText(event.label),
                         .aside = ReplayWords::tr("op %1 through %2, %3")
                                      .arg(QString::number(event.as<recording::Request>()->id), node, age)});
    }
    return rows;
}

} // namespace

QList<StateRow> stateRows(const Playback& playback, const QStringList& primaries)
{
    const recording::Run& run = playback.run();
    return nodeStateRows(playback, primaries) +
           openRows(playback, ReplayWords::tr("FAULTS"), run.activeFaults(playback.index()), RowKind::Fault) +
           openRows(playback, ReplayWords::tr("RUNNING REQUESTS"), run.runningRequests(playback.index()),
                    RowKind::Plain);
}

} // namespace ringmaster
