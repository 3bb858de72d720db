// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/value_edit.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"
#include "ui/widgets/values/value_file.h"

#include <QFileInfo>
#include <QKeyEvent>
#include <QTextDocument>

namespace ringmaster {
namespace {

constexpr int twoLines = 48;
constexpr qsizetype mostEditedBytes = 16 * 1024; // laying out more would stall the window

} // namespace

ValueEdit::ValueEdit(QWidget* parent)
    : QPlainTextEdit(parent)
{
    setTabChangesFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setProperty("value", QStringLiteral("true"));
    document()->setDocumentMargin(2);
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        if (!holdsBytes() || !document()->isEmpty())
            return;
        m_held = {};
        setReadOnly(false);
    });
    setFixedHeight(twoLines);
}

Result<void> ValueEdit::loadFile(const QString& path)
{
    const Result<QByteArray> content = readValueFile(path);
    if (!content)
        return std::unexpected(content.error());
    const QFileInfo info(path);
    const QString caption = tr("File %1, %2").arg(visibleText(info.fileName()), sizeWords(content->size()));
    setContent({*content, caption, info.absoluteFilePath()});
    return {};
}

void ValueEdit::setBytes(const QByteArray& value)
{
    if (value == bytes())
        return;
    const bool wasSelected = hasFocus() && (textCursor().hasSelection() || document()->isEmpty());
    const bool isText = value.size() <= mostEditedBytes && isUtf8(value) && !value.contains('\0');
    if (isText)
        setContent({value, {}, {}});
    if (!isText || bytes() != value) // the document changes some characters, such as a carriage return
        setContent({value, tr("The stored value, %1").arg(sizeWords(value.size())), {}});
    if (wasSelected)
        selectAll();
}

void ValueEdit::setContent(const Content& content)
{
    {
        const QSignalBlocker whileIncomplete(this);
        m_held = content.label.isEmpty() ? Content() : content;
        setReadOnly(holdsBytes());
        setPlainText(holdsBytes() ? content.label : textFromUtf8(content.bytes));
    }
    Q_EMIT textChanged();
}

void ValueEdit::focusInEvent(QFocusEvent* event)
{
    QPlainTextEdit::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        selectAll(); // like a field of one line
}

QByteArray ValueEdit::bytes() const
{
    if (holdsBytes())
        return m_held.bytes;
    QString text = document()->toRawText();
    text.replace(QChar::ParagraphSeparator, QLatin1Char('\n'));
    return text.toUtf8();
}

void ValueEdit::keyPressEvent(QKeyEvent* event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enter && !event->modifiers().testFlag(Qt::ShiftModifier)) {
        Q_EMIT submitted();
        return;
    }
    QPlainTextEdit::keyPressEvent(event);
}

} // namespace ringmaster
