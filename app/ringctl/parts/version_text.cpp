// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/version_text.h"

#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/clock_notation.h"
#include "nodecore/protocol/content_type.h"

#include <QRegularExpression>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxInTable = 1024;
constexpr qsizetype widestLeadingValue = 40;

QString actorOfDot(const QString& dot)
{
    return dot.section(u':', 0, 0);
}

// Returns a line that explains the gap in the clock of the first two siblings of one actor, or nothing. An
// actor's siblings follow each other, the latest first.
QString noteOnSharedActor(const QList<ClientSibling>& siblings, const ClockNames& names)
{
    const auto later = std::adjacent_find(siblings.begin(), siblings.end(),
                                          [](const ClientSibling& one, const ClientSibling& next) {
                                              return actorOfDot(one.dot) == actorOfDot(next.dot);
                                          });
    if (later == siblings.end())
        return {};
    return u"\nOne node took both %1 and %2, but the later writer had not read the earlier value."_s.arg(
        names.dotText(std::next(later)->dot), names.dotText(later->dot));
}

} // namespace

ClockNames::ClockNames(const Invocation& in, const QStringList& dots)
{
    const ActorNames known = actorNamesFor(in, dots);
    for (const QString& dot : dots)
        m_names.insert(actorOfDot(dot), known.nameOf(actorOfDot(dot)).text);
    if (in.isBrief())
        m_names = briefActorNames(known, m_names.keys());
}

QString ClockNames::dotText(const QString& dot) const
{
    return m_names.value(actorOfDot(dot)) + u':' + dot.section(u':', 1);
}

QString ClockNames::clockText(const ClientSibling& sibling, const QList<ClientSibling>& all) const
{
    return siblingNotation(m_names, sibling, all);
}

QString withNamedDots(const Invocation& in, const QString& text)
{
    if (!in.isBrief())
        return text;
    static const QRegularExpression pattern(uR"(\b[0-9a-f]{16}:\d+\b)"_s);
    QStringList dots;
    for (const QRegularExpressionMatch& match : pattern.globalMatch(text))
        dots.append(match.captured());
    const ClockNames names(in, dots);
    QString named = text;
    for (const QString& dot : dots)
        named.replace(dot, names.dotText(dot));
    return named;
}

bool isDefaultOfCurl(const QByteArray& contentType)
{
    return contentType == typeOfForms;
}

QString typeText(const Invocation& in, const QByteArray& contentType)
{
    if (const auto type = crdt::typeOfContent(contentType); type && in.isBrief())
        return crdt::nameOf(*type);
    return in.isBrief() && isDefaultOfCurl(contentType) ? QString() : QString::fromLatin1(contentType);
}

void addColumnIfUsed(QStringList& head, QList<QStringList>& rows, const QString& title,
                     const QStringList& cells)
{
    if (std::ranges::all_of(cells, &QString::isEmpty))
        return;
    const qsizetype column = head.size() - 1;
    head.insert(column, title);
    for (qsizetype row = 0; row < rows.size(); ++row)
        rows[row].insert(column, cells.at(row).isEmpty() ? u"-"_s : cells.at(row));
}

void moveValuesForward(QStringList& head, QList<QStringList>& rows, qsizetype position)
{
    if (std::ranges::any_of(rows,
                            [](const QStringList& row) { return row.last().size() > widestLeadingValue; }))
        return;
    head.move(head.size() - 1, position);
    for (QStringList& row : rows)
        row.move(row.size() - 1, position);
}

QString siblingsText(const Invocation& in, const QList<ClientSibling>& siblings)
{
    QStringList actors;
    for (const ClientSibling& sibling : siblings) {
        for (const auto& entry : sibling.clock)
            actors.append(entry.first);
    }
    const ClockNames names(in, actors);
    QStringList ttls;
    QStringList types;
    QList<QStringList> rows;
    for (const ClientSibling& sibling : siblings) {
        const QString number = QString::number(rows.size() + 1);
        const QString clock = names.clockText(sibling, in.isBrief() ? siblings : QList<ClientSibling>());
        const QString written =
            timeText(sibling.writtenMs) + (sibling.overwritten ? u" (overwritten)"_s : QString());
        const QString bytes = sibling.deleted ? u"-"_s : QString::number(sibling.value.size());
        const QString value = sibling.deleted ? u"(deleted)"_s : preview(sibling.value, maxInTable);
        rows.append(in.isBrief() ? QStringList{number, clock, written, value}
                                 : QStringList{number, sibling.dot, written, clock, bytes, value});
        ttls.append(ttlText(sibling.ttl));
        types.append(typeText(in, sibling.contentType));
    }
    QStringList head = in.isBrief()
                           ? QStringList{{}, u"CLOCK"_s, u"WRITTEN"_s, u"VALUE"_s}
                           : QStringList{{}, u"DOT"_s, u"WRITTEN"_s, u"SEEN"_s, u"BYTES"_s, u"VALUE"_s};
    addColumnIfUsed(head, rows, u"EXPIRES IN"_s, ttls);
    addColumnIfUsed(head, rows, u"TYPE"_s, types);
    if (!in.isBrief())
        return table(head, rows, {0, 4});
    moveValuesForward(head, rows, 1);
    return table(head, rows, {0}) + noteOnSharedActor(siblings, names);
}

QString siblingsTitle(const Key& key, const ClientValue& value)
{
    const qsizetype count = value.siblings.size() + value.siblingsLeft;
    const bool hasDelete = std::ranges::any_of(value.siblings, &ClientSibling::deleted);
    const QString reason = count > 2   ? u"none of these writes replaced the others"_s
                           : hasDelete ? u"neither the write nor the delete replaced the other"_s
                                       : u"neither write replaced the other"_s;
    return u"%1 has %2 siblings, because %3:"_s.arg(shown(key.bytes()), QString::number(count), reason);
}

QString siblingsLeftText(int left)
{
    return u"%1 more did not fit into the answer, and the context does not cover them. Resolve these first, "
           "then read the key again."_s.arg(counted(left, u"sibling"_s));
}

} // namespace ringmaster::ctl
