// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/positions_field.h"

#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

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
    for (const QString& word : text.split(QLatin1Char(','))) {
        bool isNumber = false;
        const int position = word.trimmed().toInt(&isNumber);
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
        if (slot && tokens.contains(*slot))
            positions.append(position);
    }
    return positions.size() == tokens.size() ? positions : QList<int>();
}

PositionsField::PositionsField(const QList<Slot>& tokens, Partitioner partitioner, QWidget* parent)
    : QWidget(parent)
    , m_partitioner(partitioner)
    , m_text(new QLineEdit(joined(positionsOfTokens(tokens, partitioner)), this))
    , m_error(makeLabel({}, QStringLiteral("bad"), this))
{
    auto* label = makeLabel(tr("Positions of its tokens, 0 to %1").arg(lastPositionOf(partitioner)),
                            QStringLiteral("secondary"), this);
    label->setBuddy(m_text);
    m_text->setObjectName(QStringLiteral("tokenPositions"));
    m_text->setAccessibleName(label->text());
    m_text->setProperty("data", QStringLiteral("true"));
    m_text->setCursorPosition(0);
    m_error->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(label);
    layout->addWidget(m_text);
    layout->addWidget(m_error);
    forwardFocus(this, m_text);
    m_pause.setSingleShot(true);
    m_pause.setInterval(afterTyping);
    connect(&m_pause, &QTimer::timeout, this, &PositionsField::read);
    connect(m_text, &QLineEdit::textEdited, this, [this] {
        Q_EMIT edited();
        m_pause.start();
    });
}

void PositionsField::read()
{
    const Result<QList<int>> positions = readPositions(m_text->text(), m_partitioner);
    m_error->setText(positions ? QString() : positions.error().message);
    m_error->setVisible(!positions);
    if (positions)
        Q_EMIT chosen(*positions);
}

} // namespace ringmaster
