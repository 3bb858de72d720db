// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/merge_draft.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_spacing.h"
#include "nodecore/client/merge/line_merge.h"
#include "nodecore/client/merge/merge_part.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/words.h"
#include "ui/widgets/values/editable_text.h"
#include "ui/widgets/values/picture_type.h"
#include "ui/widgets/values/value_text.h"

#include <algorithm>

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

// Gives merged JSON the blanks and line ends of the versions that it was made of. Pure.
// Keeps any layout if merging by lines gives the same tokens. Otherwise follows the last version: compact,
// spaced, or indented by its step. REQUIRES: `compact` and the versions are valid JSON.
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

constexpr qsizetype longestTypedPart = 16 * 1024;

bool hasFields(const QByteArray& value)
{
    return detectKind(value) == ValueKind::Json;
}

bool isPlainText(const QByteArray& value)
{
    return isUtf8(value) && !value.contains('\0');
}

bool hasSeveralLines(const QByteArray& value)
{
    return value.trimmed().contains('\n');
}

// Only a single value is valid in both places.
bool isOneJsonValue(const QByteArray& text)
{
    return EditableText::of('[' + text + ']', EditForm::Json) &&
           EditableText::of("{\"\":" + text + '}', EditForm::Json);
}

} // namespace

MergeDraft::MergeDraft(MergeVersions versions)
    : m_versions(std::move(versions))
    , m_hasDelete(std::ranges::any_of(m_versions.siblings, &ClientSibling::deleted))
{
    split();
}

QByteArrayList MergeDraft::values() const
{
    QByteArrayList values;
    for (const ClientSibling& sibling : m_versions.siblings) {
        if (!sibling.deleted)
            values.append(sibling.value);
    }
    return values;
}

bool MergeDraft::isTooLargeToSplit() const
{
    qsizetype size = m_versions.ancestor.value_or(QByteArray()).size();
    for (const ClientSibling& sibling : m_versions.siblings)
        size += sibling.value.size();
    for (const MergeFork& fork : m_versions.forks)
        size += fork.content.value_or(QByteArray()).size();
    return size > mostSplitBytes;
}

void MergeDraft::split()
{
    const QByteArrayList all = values();
    const PartContent& ancestor = m_versions.ancestor;
    // A counter, a set or a map is in conflict only with another kind, and a person has to choose the kind.
    const bool mixesKinds = std::ranges::any_of(
        m_versions.siblings, [](const ClientSibling& each) { return each.crdtType().has_value(); });
    const bool maySplit = !mixesKinds && !isTooLargeToSplit();
    const bool differ = all.count(all.first()) < all.size();
    if (maySplit && std::ranges::all_of(all, hasFields) && splitFields()) {
        m_form = Form::Fields;
    } else if (maySplit && differ && std::ranges::all_of(all, isPlainText) &&
               std::ranges::any_of(all, hasSeveralLines)) {
        const LineParts lines = splitLines(ancestor, all, m_versions.forks);
        m_form = Form::Lines;
        m_parts = lines.parts;
        m_lineEnd = lines.lineEnd;
    } else {
        m_parts = {MergePart::of(ancestor, {all.begin(), all.end()}, m_versions.forks)};
        if (mixesKinds)
            m_parts.first().state = MergePart::State::Clash;
        markNumberChangedAlike(m_parts.first());
    }
    if (m_hasDelete)
        addDeletes();
}

// Returns false if the versions are equal, and there is nothing to say about their fields.
bool MergeDraft::splitFields()
{
    const QByteArrayList all = values();
    const PartContent& ancestor = m_versions.ancestor;
    JsonParts split = splitJson(ancestor && hasFields(*ancestor) ? ancestor : std::nullopt, all,
                                m_versions.forks, m_chosenFields);
    if (all.count(all.first()) == all.size() &&
        std::ranges::count(split.parts, MergePart::State::Alike, &MergePart::state) == 0)
        return false;
    m_parts = std::move(split.parts);
    m_arrays = std::move(split.arrays);
    return true;
}

std::optional<ItemMatching> MergeDraft::matchingOf(const QByteArrayList& path) const
{
    const auto found = m_arrays.find(path);
    return found == m_arrays.end() ? std::nullopt : std::optional(*found);
}

void MergeDraft::matchItems(const QByteArrayList& path, const QByteArray& field)
{
    const MergeDraft old = *this;
    m_chosenFields.insert(path, field);
    split();
    m_choices.parts.clear();
    m_choices.invalidParts.clear();
    for (auto choice = old.m_choices.parts.begin(); choice != old.m_choices.parts.end(); ++choice) {
        const QByteArrayList& chosenPath = old.m_parts.at(choice.key()).path;
        const auto found = std::ranges::find(std::as_const(m_parts), chosenPath, &MergePart::path);
        const bool isWithin = chosenPath.mid(0, path.size()) == path && !decidesDelete(choice.key());
        if (isWithin || found == m_parts.cend())
            continue;
        const int part = static_cast<int>(found - m_parts.cbegin());
        m_choices.parts.insert(part, choice.value());
        if (old.m_choices.invalidParts.contains(choice.key()))
            m_choices.invalidParts.append(part);
    }
}

// A delete clashes with every write, even with one that left the bytes as they were.
void MergeDraft::addDeletes()
{
    if (m_form != Form::Whole)
        m_parts.prepend({.versions = QList<PartContent>(values().size(), QByteArray())});
    m_parts.first().state = MergePart::State::Clash;
    for (MergePart& part : m_parts) {
        for (int version = 0; version < m_versions.siblings.size(); ++version) {
            if (m_versions.siblings.at(version).deleted)
                part.versions.insert(version, std::nullopt);
        }
    }
}

void MergeDraft::take(int version)
{
    m_choices = {.version = version};
}

void MergeDraft::choose(int part, const PartContent& content)
{
    if (m_choices.version && m_versions.siblings.at(*m_choices.version).deleted)
        m_choices.version.reset(); // a delete has no content for the other parts
    m_choices.typed.reset();
    m_choices.invalidParts.removeAll(part);
    if (isOpen(part) || contentOf(part) != content)
        m_choices.parts.insert(part, content);
}

void MergeDraft::reopen(int part)
{
    m_choices.parts.remove(part);
    m_choices.blurredParts.remove(part);
}

void MergeDraft::typePart(int part, const QString& text)
{
    const QByteArray typed = text.toUtf8();
    if (typed.trimmed().isEmpty() && !m_parts.at(part).path.isEmpty())
        return choose(part, std::nullopt);
    if (isOneJsonValue(typed))
        return choose(part, compactJson(typed));
    choose(part, typed);
    m_choices.invalidParts.append(part);
}

std::optional<QString> MergeDraft::textOf(int part) const
{
    const QByteArray content = contentOf(part).value_or(QByteArray());
    if (decidesDelete(part) || content.size() > longestTypedPart ||
        !EditableText::of(content, EditForm::Text))
        return std::nullopt;
    return textFromUtf8(content);
}

bool MergeDraft::hasSameChoices(const MergeDraft& other) const
{
    return !typed() && !other.typed() && m_choices.version == other.m_choices.version &&
           m_choices.parts == other.m_choices.parts && m_chosenFields == other.m_chosenFields;
}

bool MergeDraft::losesTextIn(const MergeDraft& next) const
{
    const auto isLost = [&](int part) {
        const PartContent content = contentOf(part);
        return content != next.contentOf(part) && content != m_parts.at(part).combined &&
               !m_parts.at(part).versions.contains(content);
    };
    return typed() ? !next.typed()
                   : m_form == Form::Lines && std::ranges::any_of(m_choices.parts.keys(), isLost);
}

std::optional<int> MergeDraft::takenVersion() const
{
    if (typed() || !m_choices.parts.isEmpty())
        return std::nullopt;
    if (m_choices.version || m_form != Form::Whole || m_parts.value(0).state != MergePart::State::Changed)
        return m_choices.version;
    return static_cast<int>(m_parts.first().versions.lastIndexOf(m_parts.first().proposal));
}

bool MergeDraft::isOpen(int part) const
{
    return m_parts.at(part).state == MergePart::State::Clash && !typed() && !m_choices.version &&
           !m_choices.parts.contains(part) && (decidesDelete(part) || !deletesKey());
}

bool MergeDraft::isInvalid(int part) const
{
    return firstInvalidPart() && m_choices.invalidParts.contains(part);
}

std::optional<int> MergeDraft::firstInvalidPart() const
{
    if (typed() || deletesKey() || m_choices.invalidParts.isEmpty())
        return std::nullopt;
    return m_choices.invalidParts.first();
}

int MergeDraft::openParts() const
{
    int open = 0;
    for (int part = 0; part < m_parts.size(); ++part)
        open += isOpen(part) ? 1 : 0;
    return open;
}

PartContent MergeDraft::contentOf(int part) const
{
    const MergePart& all = m_parts.at(part);
    return m_choices.parts.value(part,
                                 m_choices.version ? all.versions.at(*m_choices.version) : all.proposal);
}

bool MergeDraft::isComplete() const
{
    return !m_parts.isEmpty() &&
           (typed() ? typed()->value.has_value() : openParts() == 0 && !firstInvalidPart());
}

bool MergeDraft::deletesKey() const
{
    return m_hasDelete && !typed() && !isOpen(0) && !contentOf(0);
}

WholeValue MergeDraft::keptFacts() const
{
    const QList<ClientSibling>& siblings = m_versions.siblings;
    const std::optional<int> chosen = startingVersion();
    WholeValue kept =
        chosen && !siblings.at(*chosen).deleted ? siblings.at(*chosen).whole() : keptValueOf(siblings);
    // A proposed picture must not get the type of the picture that it replaces.
    if (const std::optional<int> taken = takenVersion(); taken && !siblings.at(*taken).contentType.isEmpty())
        kept.contentType = siblings.at(*taken).contentType;
    const std::optional<int> source = takenVersion() ? takenVersion() : chosen;
    const bool isOwnType = source && siblings.at(*source).contentType == kept.contentType;
    const auto owner = isOwnType ? siblings.begin() + *source
                                 : std::ranges::find(siblings, kept.contentType, &ClientSibling::contentType);
    if ((typed() || m_form == Form::Whole) && owner != siblings.end() && isComplete() && !deletesKey())
        kept.contentType = typeAfterEdit(owner->whole(), bytes());
    kept.bytes.clear();
    return kept;
}

WholeValue MergeDraft::value() const
{
    return ValueChange{.bytes = bytes()}.appliedTo(keptFacts());
}

QByteArray MergeDraft::bytes() const
{
    if (typed())
        return *typed()->value;
    if (const std::optional<int> taken = takenVersion())
        return m_versions.siblings.at(*taken).value;
    if (m_form == Form::Whole)
        return *contentOf(0);
    const int first = m_hasDelete ? 1 : 0;
    QList<PartContent> contents;
    for (int part = first; part < m_parts.size(); ++part)
        contents.append(contentOf(part));
    if (m_form == Form::Lines)
        return joinLines(contents, m_lineEnd);
    return inStyleOf(joinJson(m_parts.mid(first), contents), m_versions.ancestor, values());
}

} // namespace ringmaster
