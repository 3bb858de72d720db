// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/diff_view.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/merge/line_merge.h"
#include "ui/widgets/values/value_text.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qsizetype mostComparedBytes = 4 * 1024 * 1024;
constexpr qsizetype mostChangedLines = 5000;

ValueKind commonKind(const QByteArrayList& values)
{
    ValueKind common = ValueKind::Json;
    for (const QByteArray& value : values) {
        const ValueKind kind = detectKind(value);
        if (kind != ValueKind::Text && kind != ValueKind::Json)
            return ValueKind::Hex;
        common = kind == ValueKind::Text ? kind : common;
    }
    return common;
}

MergePart remarkPart(const QString& remark, qsizetype versions)
{
    return {.versions = QList<PartContent>(versions, QByteArray(remark.toUtf8() + '\n'))};
}

MergePart cutPart(qsizetype versions)
{
    return remarkPart(DiffView::tr("… the rest is too long to be shown"), versions);
}

// Returns no parts unless the documents differ in fields or items.
QList<MergePart> changedFields(const QByteArrayList& documents)
{
    QList<MergePart> fields;
    const JsonParts split = splitJson(documents.first(), documents);
    const auto nameOf = [&split](const QByteArrayList& path) {
        return fieldName(namedPath(path, split.arrays));
    };
    for (MergePart part : split.parts) {
        if (part.state == MergePart::State::Same || part.path.isEmpty())
            continue;
        if (fields.size() == mostChangedLines)
            return fields << cutPart(documents.size());
        for (PartContent& content : part.versions) {
            if (content)
                content = QByteArray(nameOf(part.path).toUtf8() + ": " + *content + '\n');
        }
        fields.append(part);
    }
    for (const ItemMatching& array : split.arrays) {
        if (array.reorderedBy)
            fields += remarkPart(DiffView::tr("%1: the order has changed").arg(nameOf(array.path)),
                                 documents.size());
    }
    return fields;
}

QList<MergePart> differenceOf(QByteArrayList values)
{
    const ValueKind kind = commonKind(values);
    const auto fits = [](const QByteArray& value) { return value.size() <= mostComparedBytes; };
    const bool allFit = std::ranges::all_of(values, fits);
    if (kind == ValueKind::Json && values.size() > 1 && allFit) {
        if (const QList<MergePart> fields = changedFields(values); !fields.isEmpty())
            return fields;
    }
    bool isCut = false;
    for (QByteArray& value : values) {
        if (kind == ValueKind::Hex || !allFit) {
            const ShownText shown = kind == ValueKind::Hex ? hexDump(value) : plainText(value);
            isCut = isCut || shown.isCut;
            value = shown.text.toUtf8();
        } else if (kind == ValueKind::Json) {
            value = indentedWithin(value, mostComparedBytes).value_or(value);
        }
    }
    QList<MergePart> parts = splitLines(values.first(), values).parts;
    if (isCut)
        parts += cutPart(values.size());
    return parts;
}

// Changed lines do not fold, so their number is bounded.
QList<MergePart> withinBounds(QList<MergePart> parts)
{
    qsizetype room = mostChangedLines;
    for (qsizetype at = 0; at < parts.size(); ++at) {
        if (parts.at(at).state == MergePart::State::Same)
            continue;
        qsizetype most = 0;
        for (PartContent& content : parts[at].versions) {
            const QByteArrayList lines = content.value_or(QByteArray()).split('\n');
            most = std::max(most, lines.size() - 1);
            if (lines.size() - 1 > room)
                content = QByteArray((lines.first(room) << QByteArray()).join('\n'));
        }
        room -= most;
        if (room < 0)
            return parts.first(at + 1) << cutPart(parts.at(at).versions.size());
    }
    return parts;
}

} // namespace

DiffView::DiffView(const Theme& theme, QWidget* parent)
    : SideBySide(theme, {}, parent)
{
    setAccessibleName(tr("Difference"));
    setContextMenuPolicy(Qt::ActionsContextMenu);
    addAction(tr("Copy this version"), QKeySequence::Copy, this, [this] {
        const qsizetype version = currentIndex().isValid() ? currentIndex().column() : m_values.size() - 1;
        const QByteArray value = m_values.value(version).value_or(QByteArray());
        QGuiApplication::clipboard()->setText(value.isValidUtf8() ? textFromUtf8(value)
                                                                  : QString::fromLatin1(value.toHex()));
    })->setShortcutContext(Qt::WidgetShortcut);
}

void DiffView::setValues(const QStringList& titles, const QList<PartContent>& values)
{
    if (titles == m_titles && values == m_values)
        return;
    m_titles = titles;
    m_values = values;
    QByteArrayList present;
    for (const PartContent& value : values) {
        if (value)
            present.append(*value);
    }
    QList<MergePart> parts = present.isEmpty() ? QList<MergePart>() : differenceOf(present);
    for (MergePart& part : parts) {
        for (qsizetype version = 0; version < values.size(); ++version) {
            if (values.at(version))
                continue;
            part.versions.insert(version, std::nullopt);
            part.state = MergePart::State::Changed;
        }
    }
    setParts(titles, withinBounds(parts));
}

} // namespace ringmaster
