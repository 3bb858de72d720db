// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/positions_field.h"

#include "nodecore/base/typed_text.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QLineEdit>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds afterTyping{400};

int lastPositionOf(Partitioner partitioner)
{
    return partitioner == Partitioner::Md5Mod10000 ? 9999 : lastSlot.value;
}

QString joined(const QList<int>& positions)
{
    QStringList words;
    for (const int position : positions)
        words.append(QString::number(position));
    return words.join(QStringLiteral(", "));
}

} // namespace

Result<QList<int>> readPositions(const QString& text, Partitioner partitioner)
{
    QList<int> positions;
    const QStringList words = typedList(text);
    for (const QString& word : words.isEmpty() ? QStringList{text} : words) {
        bool isNumber = false;
        const int position = word.toInt(&isNumber);
        if (!isNumber || position < 0 || position > lastPositionOf(partitioner))
            return failure(ErrorCode::Malformed,
                           PositionsField::tr("Numbers from 0 to %1, separated by commas.")
                               .arg(lastPositionOf(partitioner)));
        if (positions.contains(position))
            return failure(ErrorCode::Malformed, PositionsField::tr("%1 is there twice.").arg(position));
        positions.append(position);
    }
    return positions;
}

QList<int> positionsOfTokens(const QList<Slot>& tokens, Partitioner partitioner)
{
    QList<int> positions;
    for (int position = 0; position <= lastPositionOf(partitioner); ++position) {
        const std::optional<Slot> slot = slotOfHandPlacedToken(partitioner, static_cast<quint64>(position));
        if (slot && std::binary_search(tokens.begin(), tokens.end(), *slot))
            positions.append(position);
    }
    return positions.size() == tokens.size() ? positions : QList<int>();
}

PositionsField::PositionsField(QWidget* parent)
    : QWidget(parent)
    , m_label(makeParagraph({}, QStringLiteral("secondary"), this))
    , m_text(new QLineEdit(this))
    , m_error(makeLabel({}, QStringLiteral("bad"), this))
{
    m_label->setBuddy(m_text);
    m_text->setObjectName(QStringLiteral("tokenPositions"));
    m_text->setProperty("data", QStringLiteral("true"));
    m_error->hide();
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->addWidget(m_label);
    layout->addWidget(m_text);
    layout->addWidget(m_error);
    forwardFocus(this, m_text);
    m_pause.setSingleShot(true);
    m_pause.setInterval(afterTyping);
    connect(&m_pause, &QTimer::timeout, this, &PositionsField::read);
    connect(m_text, &QLineEdit::textEdited, this, [this] { m_pause.start(); });
}

void PositionsField::setTokens(const QString& node, const QList<Slot>& tokens, Partitioner partitioner)
{
    if (node == m_node && (tokens == m_tokens || m_pause.isActive()))
        return;
    m_node = node;
    m_tokens = tokens;
    m_partitioner = partitioner;
    m_pause.stop();
    m_label->setText(tr("Positions of the tokens of %1, 0 to %2").arg(node).arg(lastPositionOf(partitioner)));
    m_text->setAccessibleName(m_label->text());
    m_text->setText(joined(positionsOfTokens(tokens, partitioner)));
    m_text->setCursorPosition(0);
    m_error->hide();
}

void PositionsField::finishTyping()
{
    if (m_pause.isActive())
        read();
}

void PositionsField::read()
{
    m_pause.stop();
    const Result<QList<int>> positions = readPositions(m_text->text(), m_partitioner);
    m_error->setText(positions ? QString() : positions.error().message);
    m_error->setVisible(!positions);
    if (!positions)
        return;
    m_tokens.clear();
    for (const int position : *positions)
        m_tokens.append(*slotOfHandPlacedToken(m_partitioner, static_cast<quint64>(position)));
    std::sort(m_tokens.begin(), m_tokens.end());
    Q_EMIT chosen(QString(m_node), QList<Slot>(m_tokens));
}

} // namespace ringmaster
