// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/part_rows.h"

#include "ui/widgets/merge/merge_words.h"

#include <algorithm>
#include <span>
#include <vector>

namespace ringmaster {

namespace {

class RowTree {
public:
    using Parts = std::span<const int>;

    RowTree(const MergeDraft& draft, QList<PartRow>& rows)
        : m_draft(draft)
        , m_parts(draft.parts())
        , m_rows(rows)
    {}

    // parts: their paths agree before the step `from`.
    void addMembers(Parts parts, qsizetype from, int depth)
    {
        std::vector<Parts> members;
        while (!parts.empty()) {
            members.push_back(parts.first(countWithFirstStep(parts, from)));
            parts = parts.subspan(members.back().size());
        }
        std::ranges::stable_partition(members, [this](Parts member) {
            return std::ranges::any_of(
                member, [this](int part) { return m_parts.at(part).state == MergePart::State::Clash; });
        });
        for (const Parts member : members)
            addMember(member, from, depth);
    }

private:
    size_t countWithFirstStep(Parts parts, qsizetype step) const
    {
        const QByteArray& first = m_parts.at(parts.front()).path.at(step);
        const auto differs = [&](int part) { return m_parts.at(part).path.at(step) != first; };
        return size_t(std::ranges::find_if(parts, differs) - parts.begin());
    }

    void addMember(Parts parts, qsizetype from, int depth)
    {
        const QByteArrayList& path = m_parts.at(parts.front()).path;
        qsizetype end = from + 1;
        while (end < path.size() && !isItemStep(path.at(end)) &&
               countWithFirstStep(parts, end) == parts.size())
            ++end;
        const QString label = MergeWords::label(m_draft.named(path.first(end)).sliced(from));
        if (end == path.size())
            return m_rows.append({.part = parts.front(), .depth = depth, .label = label});
        m_rows.append({.depth = depth, .label = label, .path = path.first(end)});
        addMembers(parts, end, depth + 1);
    }

    const MergeDraft& m_draft;
    const QList<MergePart>& m_parts;
    QList<PartRow>& m_rows;
};

} // namespace

QList<PartRow> rowsOf(const MergeDraft& draft, SameParts same)
{
    if (draft.form() == MergeDraft::Form::Lines)
        return {};
    QList<PartRow> rows;
    std::vector<int> members;
    for (int index = 0; index < draft.parts().size(); ++index) {
        const MergePart& part = draft.parts().at(index);
        if (same == SameParts::Hidden && part.state == MergePart::State::Same)
            continue;
        if (part.path.isEmpty())
            rows.append({.part = index, .label = MergeWords::partName(draft, index)});
        else
            members.push_back(index);
    }
    const bool isArray = !members.empty() && draft.matchingOf({});
    if (isArray)
        rows.append({.label = MergeWords::tr("the list")});
    RowTree(draft, rows).addMembers(members, 0, isArray ? 1 : 0);
    return rows;
}

} // namespace ringmaster
