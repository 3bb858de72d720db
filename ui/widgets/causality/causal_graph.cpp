// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/causality/causal_graph.h"

#include "nodecore/engine/version/strict_prefixes.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace ringmaster {

namespace {

QString graphText(const char* text)
{
    return QCoreApplication::translate("CausalGraph", text);
}

QList<const ClientVersion*> presentOf(const QList<ClientVersion>& versions)
{
    QList<const ClientVersion*> present;
    for (const ClientVersion& version : versions) {
        if (!version.supersededMs)
            present.append(&version);
    }
    std::stable_sort(present.begin(), present.end(), [](const ClientVersion* a, const ClientVersion* b) {
        return a->writtenMs < b->writtenMs;
    });
    return present;
}

// Siblings first, then the latest versions; earlier ones before later ones in the result.
QList<ClientVersion> chosenFrom(const QList<ClientVersion>& versions)
{
    QList<ClientVersion> chosen = versions;
    std::stable_sort(chosen.begin(), chosen.end(), [](const ClientVersion& a, const ClientVersion& b) {
        return !a.supersededMs && b.supersededMs;
    });
    chosen = chosen.mid(0, CausalGraph::mostVertices);
    // Whoever had read a version had read what its writer had read, so it has read more.
    QHash<QString, qsizetype> read;
    for (const ClientVersion& version : std::as_const(chosen))
        read.insert(version.dot, std::count_if(chosen.begin(), chosen.end(), [&](const ClientVersion& other) {
                        return hadSeen(version, other);
                    }));
    std::sort(chosen.begin(), chosen.end(), [&](const ClientVersion& a, const ClientVersion& b) {
        return std::tuple(read.value(a.dot), a.writtenMs, a.dot) <
               std::tuple(read.value(b.dot), b.writtenMs, b.dot);
    });
    return chosen;
}

// Empty if no member is known to have had the dot's actor.
QString writerOf(const ClusterFacts& facts, const QString& dot)
{
    return facts.actors.nameOf(dot.section(QLatin1Char(':'), 0, 0)).node;
}

QString byWhom(const ClientVersion& version, const ClusterFacts& facts)
{
    const QString writer = writerOf(facts, version.dot);
    if (isMajorityActor(ActorId{version.dot.section(u':', 0, 0).toULongLong(nullptr, 16)}))
        return graphText("by a majority");
    return writer.isEmpty() ? graphText("by an unknown node") : graphText("by %1").arg(writer);
}

CausalVertex vertexOf(const ClientVersion& version, const ClusterFacts& facts)
{
    CausalVertex vertex;
    vertex.dot = version.dot;
    vertex.name = byWhom(version, facts);
    vertex.node = writerOf(facts, version.dot);
    if (!vertex.node.isEmpty())
        vertex.hue = facts.hues.hueOf(vertex.node);
    vertex.writtenMs = version.writtenMs;
    vertex.deleted = version.deleted;
    vertex.isPresent = !version.supersededMs;
    return vertex;
}

QString whyTwo(const QList<ClientVersion>& versions, const QMap<QString, QString>& names,
               const ClusterFacts& facts)
{
    const ClientVersion& first = *presentOf(versions).first();
    const ClientVersion& second = *presentOf(versions).last();
    const double gapMs = static_cast<double>(second.writtenMs - first.writtenMs);
    const QString later =
        gapMs >= 1 ? graphText("%1 later").arg(latencyWords(gapMs)) : graphText("at the same moment");
    QString text = graphText("%1 came first, counted %2; %3 %4 followed, counted %5. Its writer had not read "
                             "the first one, so both are kept.");
    const ClientVersion* ancestor = commonAncestor(versions);
    if (ancestor != nullptr && !(hadSeen(first, *ancestor) && hadSeen(second, *ancestor)))
        return graphText(
                   "%1 and %2 were siblings before, and were merged. Both have been written again, as an "
                   "undo does, and neither replaces the other.")
            .arg(names.value(first.dot), names.value(second.dot));
    if (ancestor != nullptr)
        text = graphText("Two clients read the same version. One wrote %1, counted %2; %3 the other wrote "
                         "%4, counted %5. Neither had read the other's write, so both are kept.");
    else if (second.seen && second.seen->isEmpty())
        text = graphText("%1 came first, counted %2. %4 came %3, counted %5, from a client that had not read "
                         "the key, so both are kept.");
    return text.arg(names.value(first.dot), byWhom(first, facts), later, names.value(second.dot),
                    byWhom(second, facts));
}

} // namespace

CausalGraph causalGraph(const QList<ClientVersion>& versions, const ClusterFacts& facts)
{
    const QList<ClientVersion> chosen = chosenFrom(versions);
    CausalGraph graph;
    for (const ClientVersion& version : chosen)
        graph.vertices.append(vertexOf(version, facts));
    for (int later = 0; later < chosen.size(); ++later) {
        QList<int> seen;
        for (int earlier = 0; earlier < chosen.size(); ++earlier) {
            if (hadSeen(chosen.at(later), chosen.at(earlier)))
                seen.append(earlier);
        }
        CausalVertex& vertex = graph.vertices[later];
        vertex.hasOlder = seen.isEmpty() && !(chosen.at(later).seen && chosen.at(later).seen->isEmpty());
        for (const int earlier : seen) {
            vertex.column = qMax(vertex.column, graph.vertices.at(earlier).column + 1);
            const bool isNearest = std::none_of(seen.begin(), seen.end(), [&](int other) {
                return hadSeen(chosen.at(other), chosen.at(earlier));
            });
            if (isNearest)
                graph.edges.append({earlier, later});
        }
        graph.columns = qMax(graph.columns, vertex.column + 1);
    }
    // A write without a parent stands just before the first version that has replaced it.
    QHash<int, int> firstReplaced;
    for (const auto& [earlier, later] : std::as_const(graph.edges))
        firstReplaced[earlier] =
            std::min(firstReplaced.value(earlier, graph.columns), graph.vertices.at(later).column);
    QHash<int, int> rows;
    for (int at = 0; at < graph.vertices.size(); ++at) {
        CausalVertex& vertex = graph.vertices[at];
        if (vertex.isPresent) // the siblings stand side by side, whatever they come from
            vertex.column = graph.columns - 1;
        else if (vertex.column == 0)
            vertex.column = firstReplaced.value(at, 1) - 1;
        vertex.row = rows[vertex.column]++;
    }
    return graph;
}

QString whySiblings(const QList<ClientVersion>& versions, const QMap<QString, QString>& names,
                    const ClusterFacts& facts)
{
    const QList<const ClientVersion*> present = presentOf(versions);
    if (present.size() < 2)
        return {};
    if (present.size() == 2)
        return whyTwo(versions, names, facts);
    const bool areBlind = std::all_of(present.begin() + 1, present.end(), [](const ClientVersion* version) {
        return version->seen && version->seen->isEmpty();
    });
    return areBlind ? graphText("%1 clients wrote without reading the key first, so every value is kept.")
                          .arg(present.size())
                    : graphText(
                          "%1 clients wrote without having read each other's writes, so every value is kept.")
                          .arg(present.size());
}

} // namespace ringmaster
