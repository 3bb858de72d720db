// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/parts_model.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/merge/merge_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostCellBytes = 2000;

} // namespace

void PartsModel::reset(const MergeDraft& draft)
{
    beginResetModel();
    m_draft = draft;
    m_rows = rowsOf(m_draft, m_showsSameParts ? SameParts::Shown : SameParts::Hidden);
    m_hasCombined =
        std::ranges::any_of(m_draft.parts(), [](const MergePart& part) { return part.combined.has_value(); });
    endResetModel();
}

void PartsModel::showChoices(const MergeDraft& draft)
{
    if (draft.chosenFields() != m_draft.chosenFields())
        return reset(draft);
    m_draft = draft;
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

void PartsModel::setShowsSameParts(bool shows)
{
    m_showsSameParts = shows;
    reset(m_draft);
}

int PartsModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : 1 + static_cast<int>(m_rows.size());
}

int PartsModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid()
               ? 0
               : columnOf(static_cast<int>(m_draft.versions().names.size())) + (m_hasCombined ? 2 : 1);
}

PartsModel::Column PartsModel::kindOf(int column) const
{
    if (column < columnOf(0))
        return column == 0 ? Column::Name : Column::Before;
    if (versionAt(column) < m_draft.versions().names.size())
        return Column::Version;
    return column == columnCount() - 1 ? Column::Merge : Column::Combined;
}

QString PartsModel::titleOf(int column) const
{
    switch (kindOf(column)) {
    case Column::Name:
        return tr("Field");
    case Column::Before:
        return tr("Before");
    case Column::Version:
        return m_draft.versions().names.at(versionAt(column));
    case Column::Combined:
        return tr("Together");
    case Column::Merge:
        break;
    }
    return tr("Merge");
}

QVariant PartsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    return orientation == Qt::Horizontal && role == Qt::DisplayRole ? titleOf(section) : QVariant();
}

QByteArrayList PartsModel::contentsOf(int part) const
{
    const MergePart& all = m_draft.parts().at(part);
    QByteArrayList contents;
    for (const PartContent& content :
         all.versions + QList{all.before, all.combined, m_draft.contentOf(part)}) {
        if (content)
            contents.append(*content);
    }
    return contents;
}

std::optional<ItemMatching> PartsModel::matchingAt(int row) const
{
    return row > 0 && !hasPart(row) ? m_draft.matchingOf(m_rows.at(row - 1).path) : std::nullopt;
}

PartCell PartsModel::headingCell(const QModelIndex& index) const
{
    const PartRow& row = m_rows.at(index.row() - 1);
    if (index.column() == 0)
        return {.text = row.label, .isRemark = row.path.isEmpty(), .depth = row.depth};
    const std::optional<ItemMatching> array = matchingAt(index.row());
    if (!array || index.column() > 1)
        return {};
    const QString words = MergeWords::matching(m_draft, *array);
    if (array->candidates.isEmpty())
        return {.text = words, .isRemark = true, .isFaint = true};
    return {.kind = PartCell::Kind::Link, .text = words + u" ▾"_s, .isRemark = true};
}

PartCell PartsModel::contentCell(int part, const PartContent& content) const
{
    if (m_draft.decidesDelete(part))
        return {.text = content ? tr("stays") : tr("deleted"), .isRemark = true};
    if (!content)
        return {.text = m_draft.parts().at(part).before ? tr("removed") : u"–"_s, .isRemark = true};
    return {.text = visibleText(textFromUtf8(content->left(mostCellBytes))) +
                    (content->size() > mostCellBytes ? u"…"_s : QString()),
            .excerpts = excerptsOf(*content, contentsOf(part), m_room,
                                   m_draft.parts().at(part).before.value_or(QByteArray()))};
}

PartCell PartsModel::beforeCell(int part) const
{
    PartCell cell =
        m_draft.decidesDelete(part) ? PartCell() : contentCell(part, m_draft.parts().at(part).before);
    cell.isFaint = true;
    return cell;
}

PartCell PartsModel::choiceCell(int part, const PartContent& content) const
{
    const bool isAboutKey = m_draft.decidesDelete(part);
    PartCell cell = contentCell(part, content);
    cell.kind = PartCell::Kind::Choice;
    cell.isChosen = !m_draft.typed() && !m_draft.isOpen(part) && (isAboutKey || !m_draft.deletesKey()) &&
                    m_draft.contentOf(part) == content;
    cell.isFaint = !cell.isChosen && !isAboutKey && content == m_draft.parts().at(part).before;
    return cell;
}

PartCell PartsModel::mergeCell(int part) const
{
    if (m_draft.typed())
        return {.text = tr("as in your text"), .isRemark = true, .isFaint = true};
    if (m_draft.decidesDelete(part) && m_draft.isOpen(part))
        return {.text = tr("Choose one"), .isRemark = true};
    if (m_draft.isOpen(part))
        return {
            .kind = PartCell::Kind::Input, .text = tr("Choose, or type"), .isRemark = true, .isFaint = true};
    if (m_draft.deletesKey() && !m_draft.decidesDelete(part))
        return {};
    PartCell cell = contentCell(part, m_draft.contentOf(part));
    if (m_draft.textOf(part))
        cell.kind = PartCell::Kind::Input;
    return cell;
}

PartCell PartsModel::cellAt(const QModelIndex& index) const
{
    if (!index.isValid())
        return {};
    const Column column = kindOf(index.column());
    if (index.row() == 0)
        return column == Column::Version
                   ? PartCell{.kind = PartCell::Kind::Link, .text = tr("Take all"), .isRemark = true}
                   : PartCell();
    if (!hasPart(index.row()))
        return headingCell(index);
    const int at = partAt(index.row());
    const MergePart& part = m_draft.parts().at(at);
    const PartRow& row = m_rows.at(index.row() - 1);
    switch (column) {
    case Column::Name:
        return {.text = row.label, .isRemark = part.path.isEmpty(), .depth = row.depth};
    case Column::Before:
        return beforeCell(at);
    case Column::Version:
        if (m_draft.versions().siblings.at(versionAt(index.column())).deleted && !m_draft.decidesDelete(at))
            return {};
        return choiceCell(at, part.versions.at(versionAt(index.column())));
    case Column::Combined:
        return part.combined ? choiceCell(at, part.combined) : PartCell();
    case Column::Merge:
        break;
    }
    return mergeCell(at);
}

bool PartsModel::needsAttention(int row) const
{
    return hasPart(row) && (m_draft.isOpen(partAt(row)) || m_draft.isInvalid(partAt(row)));
}

qsizetype PartsModel::mostLinesIn(int row) const
{
    if (!hasPart(row))
        return 1;
    const int at = partAt(row);
    const MergePart& part = m_draft.parts().at(at);
    const bool hasTwoContents =
        part.state != MergePart::State::Clash && m_draft.contentOf(at) == part.proposal;
    if (m_draft.form() != MergeDraft::Form::Fields || hasTwoContents)
        return 1;
    qsizetype most = 1;
    const QByteArrayList contents = contentsOf(at);
    for (const QByteArray& content : contents)
        most = std::max(most, excerptsOf(content, contents, m_room).size());
    return most;
}

void PartsModel::choose(const QModelIndex& index)
{
    const PartCell::Kind kind = cellAt(index).kind;
    if (kind != (index.row() == 0 ? PartCell::Kind::Link : PartCell::Kind::Choice))
        return;
    MergeDraft next = m_draft;
    if (kind == PartCell::Kind::Link) {
        next.take(versionAt(index.column()));
    } else {
        const MergePart& part = m_draft.parts().at(partAt(index.row()));
        next.choose(partAt(index.row()), part.versions.value(versionAt(index.column()), part.combined));
    }
    Q_EMIT chosen(next);
}

void PartsModel::matchItems(const QByteArrayList& path, const QByteArray& field)
{
    MergeDraft next = m_draft;
    next.matchItems(path, field);
    Q_EMIT chosen(next);
}

Qt::ItemFlags PartsModel::flags(const QModelIndex& index) const
{
    const PartCell::Kind kind = cellAt(index).kind;
    return QAbstractTableModel::flags(index)
        .setFlag(Qt::ItemIsEditable, kind == PartCell::Kind::Input)
        .setFlag(Qt::ItemIsUserCheckable, kind == PartCell::Kind::Choice);
}

QString PartsModel::spokenText(const QModelIndex& index) const
{
    const QString text = cellAt(index).text;
    if (index.row() == 0)
        return text.isEmpty() ? text : tr("Take all of %1").arg(titleOf(index.column()));
    if (!hasPart(index.row()))
        return text;
    const QString name = MergeWords::partName(m_draft, partAt(index.row()));
    const QString spoken =
        index.column() == 0
            ? name
            : tr("%1, %2: %3").arg(name, titleOf(index.column()), text == u'–' ? tr("absent") : text);
    return needsAttention(index.row()) ? tr("%1, needs your choice").arg(spoken) : spoken;
}

QVariant PartsModel::data(const QModelIndex& index, int role) const
{
    const PartCell cell = cellAt(index);
    if (role == Qt::DisplayRole)
        return cell.text;
    if (role == Qt::AccessibleTextRole && index.isValid())
        return spokenText(index);
    if (role == Qt::ToolTipRole && index.column() == 0 && hasPart(index.row()))
        return plainToolTip(MergeWords::partName(m_draft, partAt(index.row())));
    if (role == Qt::ToolTipRole && !cell.isRemark && !cell.text.isEmpty())
        return plainToolTip(cell.text);
    if (role == Qt::CheckStateRole && cell.kind == PartCell::Kind::Choice)
        return static_cast<int>(cell.isChosen ? Qt::Checked : Qt::Unchecked);
    if (role == Qt::EditRole && cell.kind == PartCell::Kind::Input)
        return *m_draft.textOf(partAt(index.row()));
    return {};
}

// An editor that is left unchanged makes no choice.
bool PartsModel::setData(const QModelIndex& index, const QVariant& value, int role)
{
    if (role != Qt::EditRole || cellAt(index).kind != PartCell::Kind::Input || value == data(index, role))
        return false;
    MergeDraft next = m_draft;
    next.typePart(partAt(index.row()), value.toString());
    Q_EMIT chosen(next);
    return true;
}

} // namespace ringmaster
