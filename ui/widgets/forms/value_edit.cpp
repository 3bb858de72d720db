// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/value_edit.h"

#include "nodecore/engine/version/sibling_set.h"
#include "ui/session/words.h"

#include <QFile>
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
    const QFileInfo info(path);
    const QString name = visibleText(info.fileName());
    if (!info.isFile()) // reading a pipe would block the window
        return failure(ErrorCode::Malformed, tr("%1 is not a file.").arg(name));
    if (info.size() > SiblingSet::maxValueBytes)
        return failure(ErrorCode::Malformed, tr("%1 is too large for a value.").arg(name));
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFile::NoError)
        return failure(ErrorCode::Malformed, tr("%1 cannot be read: %2.").arg(name, file.errorString()));
    setContent({content, tr("File %1, %2").arg(name, sizeWords(content.size())), info.absoluteFilePath()});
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
        setPlainText(holdsBytes() ? content.label : QString::fromUtf8(content.bytes));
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
