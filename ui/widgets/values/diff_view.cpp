// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/diff_view.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/common_parts.h"
#include "nodecore/client/merge/json_merge.h"
#include "ui/session/words.h"
#include "ui/theme/theme.h"
#include "ui/widgets/values/excerpts.h"
#include "ui/widgets/values/value_text.h"

#include <QSyntaxHighlighter>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int linesAroundChange = 3;
constexpr qsizetype mostDiffLines = 2000;
constexpr qsizetype longestDiffLine = 2000;
constexpr qsizetype mostComparedBytes = 4 * 1024 * 1024;

ShownText comparableText(const std::optional<QByteArray>& value, ValueKind kind)
{
    if (!value)
        return {};
    // Cut texts differ at their ends as well, and a change behind the cut would not show.
    const std::optional<QByteArray> whole =
        kind == ValueKind::Json ? indentedWithin(*value, mostComparedBytes) : value;
    if ((kind == ValueKind::Json || kind == ValueKind::Text) && whole && whole->size() <= mostComparedBytes)
        return {visibleLines(textFromUtf8(*whole)), false};
    return kind == ValueKind::Json   ? indentedJson(*value)
           : kind == ValueKind::Text ? plainText(*value)
                                     : hexDump(*value);
}

ValueKind commonKind(const std::optional<QByteArray>& before, const std::optional<QByteArray>& after)
{
    const ValueKind a = detectKind(before.value_or(after.value_or(QByteArray())));
    const ValueKind b = after ? detectKind(*after) : a;
    const auto isText = [](ValueKind kind) { return kind == ValueKind::Text || kind == ValueKind::Json; };
    return !isText(a) || !isText(b) ? ValueKind::Hex : a == b ? a : ValueKind::Text;
}

void addLines(const QString& mark, const QStringList& lines, QStringList& to)
{
    for (const QString& line : lines)
        to += mark + (line.size() > longestDiffLine ? line.left(longestDiffLine) + u'…' : line);
}

// head, tail: how many lines to keep at each end of the run.
void addEqualLines(const QStringList& lines, qsizetype head, qsizetype tail, QStringList& to)
{
    const qsizetype hidden = lines.size() - head - tail;
    if (hidden <= 2 * linesAroundChange)
        return addLines(u"  "_s, lines, to);
    addLines(u"  "_s, lines.first(head), to);
    to += u"  "_s + DiffView::tr("… %1 equal lines").arg(grouped(hidden));
    addLines(u"  "_s, lines.last(tail), to);
}

// Returns nothing unless both are JSON, and differ in fields or items.
QStringList changedFields(const QByteArray& before, const QByteArray& after)
{
    constexpr qsizetype longestName = 200;
    if (before.size() + after.size() > 2 * mostComparedBytes)
        return {};
    QStringList lines;
    const JsonParts split = splitJson(before, {before, after});
    for (const MergePart& part : split.parts) {
        if (part.state == MergePart::State::Same || part.path.isEmpty() || lines.size() > mostDiffLines)
            continue;
        const QString name = visibleText(fieldName(part.path).right(longestName));
        const QByteArray old = part.versions.first().value_or(QByteArray());
        const QByteArray now = part.versions.last().value_or(QByteArray());
        const auto add = [&](const QString& mark, const QByteArray& text) {
            if (!text.isEmpty())
                lines +=
                    mark + name + u": "_s + excerptsOf(text, {old, now}, int(longestDiffLine)).first().text;
        };
        add(u"- "_s, old);
        add(u"+ "_s, now);
    }
    for (const ItemMatching& array : split.arrays) {
        if (array.reorderedBy)
            lines += u"  "_s + DiffView::tr("%1: the order has changed")
                                   .arg(visibleText(fieldName(array.path).right(longestName)));
    }
    return lines;
}

QStringList shortened(const QStringList& lines)
{
    return lines.mid(0, mostDiffLines) << u"  "_s + DiffView::tr("… the rest is too long to be shown");
}

class DiffColours : public QSyntaxHighlighter {
public:
    DiffColours(const Theme& theme, QTextDocument* parent)
        : QSyntaxHighlighter(parent)
        , m_theme(theme)
    {
        connect(&theme, &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
    }

private:
    void highlightBlock(const QString& line) override
    {
        const Palette& colours = m_theme.palette();
        setFormat(0, static_cast<int>(line.size()),
                  line.startsWith(u'+')   ? colours.goodText
                  : line.startsWith(u'-') ? colours.badText
                                          : colours.secondary);
    }

    const Theme& m_theme;
};

} // namespace

QStringList differenceOf(const std::optional<QByteArray>& before, const std::optional<QByteArray>& after)
{
    const ValueKind kind = commonKind(before, after);
    if (kind == ValueKind::Json && before && after) {
        if (const QStringList fields = changedFields(*before, *after); !fields.isEmpty())
            return fields.size() > mostDiffLines ? shortened(fields) : fields;
    }
    const ShownText oldText = comparableText(before, kind);
    const ShownText newText = comparableText(after, kind);
    const QStringList a = before ? oldText.text.split(u'\n') : QStringList();
    const QStringList b = after ? newText.text.split(u'\n') : QStringList();
    QList<CommonPart> parts = commonParts(a, b);
    parts.append({static_cast<int>(a.size()), static_cast<int>(b.size())});

    QStringList lines;
    QStringList equal;
    CommonPart next;
    for (const CommonPart& part : parts) {
        if (part.a > next.a || part.b > next.b) {
            addEqualLines(std::exchange(equal, {}), lines.isEmpty() ? 0 : linesAroundChange,
                          linesAroundChange, lines);
            addLines(u"- "_s, a.mid(next.a, part.a - next.a), lines);
            addLines(u"+ "_s, b.mid(next.b, part.b - next.b), lines);
        }
        if (part.a < a.size())
            equal += a.at(part.a);
        next = {part.a + 1, part.b + 1};
    }
    addEqualLines(equal, linesAroundChange, 0, lines);
    return oldText.isCut || newText.isCut || lines.size() > mostDiffLines ? shortened(lines) : lines;
}

DiffView::DiffView(const Theme& theme, QWidget* parent)
    : QPlainTextEdit(parent)
{
    setReadOnly(true);
    setTabChangesFocus(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setAccessibleName(tr("Difference"));
    new DiffColours(theme, document());
}

void DiffView::setValues(const std::optional<QByteArray>& before, const std::optional<QByteArray>& after)
{
    setPlainText(differenceOf(before, after).join(u'\n'));
}

} // namespace ringmaster
