// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/sibling_card.h"

#include "nodecore/client/merge/common_parts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/value_text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int cardSignSize = 12;
constexpr int cardValueHeight = 128;
constexpr qsizetype mostCompared = 64 * 1024;

QString readable(const QByteArray& value)
{
    return detectKind(value) == ValueKind::Json ? indentedJson(value).text : plainText(value).text;
}

} // namespace

QList<DiffPiece> wordDiff(const QString& from, const QString& to)
{
    const QStringList old = splitWords(from);
    const QStringList now = splitWords(to);
    QList<DiffPiece> pieces;
    const auto add = [&](const QString& text, DiffPiece::Kind kind) {
        if (text.isEmpty())
            return;
        if (!pieces.isEmpty() && pieces.last().kind == kind)
            pieces.last().text += text;
        else
            pieces.append({text, kind});
    };
    int oldAt = 0;
    int nowAt = 0;
    const auto addDifferent = [&](int oldEnd, int nowEnd) {
        add(old.mid(oldAt, oldEnd - oldAt).join(QString()), DiffPiece::Kind::Removed);
        add(now.mid(nowAt, nowEnd - nowAt).join(QString()), DiffPiece::Kind::Added);
    };
    for (const CommonPart& part : commonParts(old, now)) {
        addDifferent(part.a, part.b);
        add(now.at(part.b), DiffPiece::Kind::Same);
        oldAt = part.a + 1;
        nowAt = part.b + 1;
    }
    addDifferent(static_cast<int>(old.size()), static_cast<int>(now.size()));
    return pieces;
}

SiblingCard::SiblingCard(const SiblingLook& look, const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_sign(new QLabel(this))
    , m_value(new QPlainTextEdit(this))
{
    setProperty("card", QStringLiteral("true"));
    m_value->setReadOnly(true);
    m_value->setFrameShape(QFrame::NoFrame);
    m_value->setTabChangesFocus(true);
    m_value->setAccessibleName(look.title);
    m_value->setFixedHeight(cardValueHeight);
    auto* head = new QHBoxLayout;
    head->addWidget(m_sign);
    head->addWidget(makeLabel(look.title, QStringLiteral("strong"), this));
    head->addStretch(1);
    head->addWidget(makeLabel(look.name, QStringLiteral("mono"), this));
    auto* about = makeLabel(look.about, QStringLiteral("secondary"), this);
    about->setWordWrap(true);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 8, 12, 8);
    layout->addLayout(head);
    layout->addWidget(m_value);
    layout->addWidget(about);
    const auto paint = [this, look] {
        paintSign(look);
        showValue(look);
    };
    connect(&theme, &Theme::changed, this, paint);
    paint();
}

void SiblingCard::paintSign(const SiblingLook& look)
{
    const Palette& palette = m_theme.palette();
    m_sign->setPixmap(drawnIcon(cardSignSize, devicePixelRatioF(), [&](QPainter& painter, const QRectF& box) {
                          if (look.node.isEmpty())
                              drawNodeSign(painter, box, palette.faint, NodeSign::Solid, palette.panel);
                          else
                              drawNodeSign(painter, box, palette, look.hue, NodeSign::Solid, palette.panel);
                      }).pixmap(QSize(cardSignSize, cardSignSize), devicePixelRatioF()));
}

void SiblingCard::showValue(const SiblingLook& look)
{
    if (look.deleted)
        return m_value->setPlainText(tr("(deleted)"));
    const bool isCompared =
        look.comparedWith && look.value.size() <= mostCompared && look.comparedWith->size() <= mostCompared;
    if (!isCompared)
        return m_value->setPlainText(readable(look.value));
    const Palette& palette = m_theme.palette();
    m_value->clear();
    QTextCursor cursor(m_value->document());
    for (const DiffPiece& piece : wordDiff(readable(*look.comparedWith), readable(look.value))) {
        QTextCharFormat format;
        if (piece.kind == DiffPiece::Kind::Added) {
            format.setFontUnderline(true);
            format.setBackground(mixed(palette.good, palette.panel, 0.2));
        } else if (piece.kind == DiffPiece::Kind::Removed) {
            format.setFontStrikeOut(true);
            format.setForeground(palette.badText);
        }
        cursor.insertText(piece.text, format);
    }
    m_value->moveCursor(QTextCursor::Start);
}

} // namespace ringmaster
