// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/json_style.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_spacing.h"
#include "nodecore/client/merge/line_merge.h"
#include "ui/widgets/values/editable_text.h"
#include "ui/widgets/values/value_text.h"

namespace ringmaster {

namespace {

constexpr qsizetype longestIndentStep = 8;

QByteArray indentationOf(const QByteArray& line)
{
    return line.left(line.indexOf(line.trimmed()));
}

QByteArray indentedLike(const QByteArray& compact, const QByteArray& model)
{
    const QByteArray step = indentationOf(model.split('\n').at(1)).left(longestIndentStep);
    QByteArrayList lines = indentedWithin(compact, EditableText::mostBytes).value_or(compact).split('\n');
    for (QByteArray& line : lines)
        line = step.repeated(indentationOf(line).size() / 2) + line.trimmed();
    return lines.join(model.contains("\r\n") ? "\r\n" : "\n");
}

QByteArray spacedLike(const QByteArray& compact, const QByteArray& model)
{
    const std::optional<EditableText> style = EditableText::of(model, EditForm::Json);
    return style ? style->valueOf(textFromUtf8(compact)).value_or(compact) : compact;
}

} // namespace

QByteArray inStyleOf(const QByteArray& compact, const PartContent& ancestor, const QByteArrayList& versions)
{
    const LineParts lines = splitLines(ancestor, versions);
    QList<PartContent> proposals;
    for (const MergePart& part : lines.parts)
        proposals.append(part.proposal);
    if (const QByteArray byLines = joinLines(proposals, lines.lineEnd); compactJson(byLines) == compact)
        return byLines;
    const QByteArray model = versions.last().trimmed();
    return (model.contains('\n') ? indentedLike(compact, model) : spacedLike(compact, model)) +
           versions.last().sliced(versions.last().lastIndexOf(model.back()) + 1);
}

} // namespace ringmaster
