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

} // namespace

ValueEdit::ValueEdit(QWidget* parent)
    : QPlainTextEdit(parent)
{
    setTabChangesFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setProperty("value", QStringLiteral("true"));
    document()->setDocumentMargin(2);
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        if (!m_file || !document()->isEmpty())
            return;
        m_file.reset();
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
    m_file = content;
    setReadOnly(true);
    setPlainText(tr("File %1, %2").arg(name, sizeWords(content.size())));
    return {};
}

QByteArray ValueEdit::bytes() const
{
    if (m_file)
        return *m_file;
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
