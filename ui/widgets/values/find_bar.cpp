// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/find_bar.h"

#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/editable_text.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int longestSought = 500;

QRegularExpression patternAcrossPieces(const QString& sought)
{
    QStringList characters;
    for (const char32_t character : sought.toUcs4())
        characters += QRegularExpression::escape(QString::fromUcs4(&character, 1));
    return QRegularExpression(characters.join(u"(?:%1\\x{2029})?"_s.arg(EditableText::continuationMark)),
                              QRegularExpression::CaseInsensitiveOption);
}

} // namespace

FindBar::FindBar(QPlainTextEdit& text, QWidget* parent)
    : QWidget(parent)
    , m_text(text)
    , m_field(new QLineEdit(this))
    , m_result(makeLabel({}, u"bad"_s, this))
{
    m_field->setObjectName(u"findInValue"_s);
    m_field->setAccessibleName(tr("Find in the value"));
    m_field->setPlaceholderText(m_field->accessibleName());
    m_field->setMaxLength(longestSought);
    connect(m_field, &QLineEdit::textEdited, this, [this] { search(Step::Stay); });
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_field, 1);
    layout->addWidget(m_result);
    const auto addButton = [&](const QString& sign, const QString& name, const std::function<void()>& act) {
        QPushButton* button = makeLink(sign, this);
        button->setAccessibleName(name);
        button->setToolTip(name);
        connect(button, &QPushButton::clicked, this, act);
        layout->addWidget(button);
    };
    addButton(u"↑"_s, tr("Previous (Shift+Return)"), [this] { search(Step::Previous); });
    addButton(u"↓"_s, tr("Next (Return)"), [this] { search(Step::Next); });
    addButton(u"×"_s, tr("Close (Escape)"), [this] { leave(); });
    hide();
}

void FindBar::open()
{
    show();
    m_result->clear();
    m_field->selectAll();
    m_field->setFocus();
}

void FindBar::leave()
{
    m_text.setFocus();
    hide();
}

// The page or dialog around the bar has its own use for these keys.
bool FindBar::event(QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QWidget::event(event);
    const auto* press = static_cast<QKeyEvent*>(event);
    if (press->key() != Qt::Key_Escape && press->key() != Qt::Key_Return && press->key() != Qt::Key_Enter)
        return QWidget::event(event);
    if (event->type() == QEvent::KeyPress && press->key() == Qt::Key_Escape)
        leave();
    else if (event->type() == QEvent::KeyPress)
        search(press->modifiers().testFlag(Qt::ShiftModifier) ? Step::Previous : Step::Next);
    event->accept();
    return true;
}

// QPlainTextEdit::find() does not look across the end of a piece.
void FindBar::search(Step step)
{
    const QString text = m_text.document()->toRawText();
    const QRegularExpression pattern = patternAcrossPieces(m_field->text());
    QTextCursor cursor = m_text.textCursor();
    QRegularExpressionMatch match;
    const bool isFound =
        step == Step::Previous
            ? text.lastIndexOf(pattern, cursor.selectionStart() - 1, &match) >= 0 ||
                  text.lastIndexOf(pattern, &match) >= 0
            : text.indexOf(pattern, step == Step::Next ? cursor.selectionEnd() : cursor.selectionStart(),
                           &match) >= 0 ||
                  text.contains(pattern, &match);
    m_result->setText(isFound ? QString() : tr("not found"));
    m_field->setAccessibleDescription(m_result->text());
    cursor.setPosition(isFound ? static_cast<int>(match.capturedStart()) : cursor.selectionStart());
    if (isFound)
        cursor.setPosition(static_cast<int>(match.capturedEnd()), QTextCursor::KeepAnchor);
    m_text.setTextCursor(cursor);
}

} // namespace ringmaster
