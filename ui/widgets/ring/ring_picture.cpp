// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_picture.h"

#include "ui/session/words.h"
#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int mostColouredSpans = 400;

// The number of spans that the view shows; the first is that of the view's first slot.
int spanCountIn(const RingPicture& picture, const RingViewport& view)
{
    const int all = static_cast<int>(picture.spans.size());
    if (view.isWhole() || all == 0)
        return all;
    const SlotRange shown = view.slots();
    const int first = picture.spanAt(shown.first);
    const int last = picture.spanAt(shown.last);
    // The view may leave a span and come round to it again.
    if (first == last)
        return shown.slots() > SlotRange{shown.first, picture.spans.at(first).range.last}.slots() ? all : 1;
    return (last - first + all) % all + 1;
}

QString pictureText(const char* text)
{
    return QCoreApplication::translate("RingPicture", text);
}

QList<RingSpan> spansOf(const HashRing& ring)
{
    QList<RingSpan> spans;
    spans.reserve(static_cast<qsizetype>(ring.tokens().size()));
    for (size_t i = 0; i < ring.tokens().size(); ++i)
        spans.append({ring.rangeOfToken(i), static_cast<int>(ring.tokens()[i].node.value)});
    return spans;
}

// Most of the time all ranges are served, so that nothing has to be judged.
void markDenied(QList<RingSpan>& spans, const ClusterFacts& facts)
{
    if (facts.availability.unreadableSlots == 0 && facts.availability.unwritableSlots == 0 &&
        facts.availability.strictUnwritableSlots == 0)
        return;
    const std::vector<MemberReach> reach = reachOf(facts.snapshot);
    const ReplicaRanges ranges(facts.ring.hashRing(), reach);
    const ReachableMembers reachable = ranges.reachable(reach);
    const Quorums quorums{facts.snapshot.readQuorum, facts.snapshot.writeQuorum};
    for (qsizetype i = 0; i < spans.size(); ++i)
        spans[i].isDenied = !ranges.isServed(static_cast<size_t>(i), reachable, quorums);
}

QString nameWithState(const RingLook& look)
{
    return look.down ? pictureText("%1 (down)").arg(look.name) : look.name;
}

} // namespace

QList<int> RingPicture::spansIn(const RingViewport& view) const
{
    QList<int> shown(spanCountIn(*this, view));
    const int first = spanAt(view.slots().first);
    for (int step = 0; step < shown.size(); ++step)
        shown[step] = static_cast<int>((first + step) % spans.size());
    return shown;
}

bool RingPicture::isQuiet(const RingViewport& view) const
{
    return spanCountIn(*this, view) > mostColouredSpans;
}

int RingPicture::spanAt(Slot slot) const
{
    return isEmpty() ? -1 : static_cast<int>(ring.hashRing().tokenIndexOf(slot));
}

int RingPicture::memberNamed(const QString& name) const
{
    for (int i = 0; i < members.size(); ++i) {
        if (members.at(i).name == name)
            return i;
    }
    return -1;
}

int RingPicture::firstSpanOf(int member, Slot slot) const
{
    const int start = spanAt(slot);
    for (int step = 0; step < spans.size(); ++step) {
        const int at = static_cast<int>((start + step) % spans.size());
        if (spans.at(at).member == member)
            return at;
    }
    return -1;
}

RingPicture ringPicture(const ClusterFacts& facts)
{
    RingPicture picture;
    for (const MemberSnapshot& member : facts.snapshot.members)
        picture.members.append({member.name, facts.hues.hueOf(member.name), !member.reachable});
    picture.ring = facts.ring;
    picture.spans = spansOf(facts.ring.hashRing());
    markDenied(picture.spans, facts);
    picture.headline = facts.availability.headline;
    picture.lines = availabilityLines(facts.availability, facts.snapshot);
    return picture;
}

QString spanWords(const RingPicture& picture, int span)
{
    const RingSpan& shown = picture.spans.at(span);
    QStringList homes;
    for (const int member : picture.ring.primaries(shown.range.last))
        homes.append(nameWithState(picture.members.at(member)));
    const QString words = shown.isDenied ? pictureText("\nReads or writes of keys here fail") : QString();
    return pictureText("Slots %1 to %2 (%3)\nOwner: %4\nKeys here live on %5")
               .arg(grouped(shown.range.first.value), grouped(shown.range.last.value),
                    counted(shown.range.slots(), pictureText("slot"), pictureText("slots")),
                    nameWithState(picture.members.at(shown.member)), homes.join(QStringLiteral(", "))) +
           words;
}

} // namespace ringmaster
