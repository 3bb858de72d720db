// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/value_editor.h"

#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/find_bar.h"
#include "ui/widgets/values/json_highlighter.h"
#include "ui/widgets/values/picture_view.h"
#include "ui/widgets/values/value_file.h"
#include "ui/widgets/values/value_view.h"

#include <QActionGroup>
#include <QFileDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Longer text is not coloured, and is checked only when the typing pauses.
constexpr qsizetype longestLiveText = 128 * 1024;
// A document takes about 3 µs for each line, so a long text is loaded over several frames.
constexpr qsizetype loadedAtOnce = 32 * 1024;
constexpr std::chrono::milliseconds pauseInTyping{400};

} // namespace

ValueEditor::ValueEditor(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_text(new QPlainTextEdit(this))
    , m_highlighter(new JsonHighlighter(theme, this))
    , m_picture(new PictureView(this))
    , m_find(new FindBar(*m_text, this))
    , m_heading(makeLabel({}, u"section"_s, this))
    , m_remark(makeLabel({}, u"warning"_s, this))
    , m_menu(makeLink({}, this, "editorForm"))
    , m_forms(new QActionGroup(this))
{
    setNames(tr("Value"), u"editorValue"_s);
    m_text->setTabChangesFocus(true);
    m_text->setMinimumHeight(64);
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_text->installEventFilter(this);
    buildMenu();
    layOut();
    connect(&m_nextLoad, &QTimer::timeout, this, [this] { loadMore(loadedAtOnce); });
    m_typingPause.setSingleShot(true);
    m_typingPause.setInterval(pauseInTyping);
    connect(&m_typingPause, &QTimer::timeout, this, &ValueEditor::edited);
    connect(this, &ValueEditor::edited, this, &ValueEditor::showForm);
    connect(m_text, &QPlainTextEdit::textChanged, this, &ValueEditor::takeTyping);
    setValue({});
}

void ValueEditor::layOut()
{
    m_picture->setMinimumHeight(m_text->minimumHeight());
    auto* head = new QHBoxLayout;
    head->addWidget(m_heading);
    head->addSpacing(4);
    head->addWidget(m_remark, 1);
    head->addWidget(m_menu);
    QVBoxLayout* layout = bareColumn(this, 2);
    layout->addLayout(head);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_picture, 1);
    layout->addWidget(m_find);
}

void ValueEditor::setNames(const QString& heading, const QString& objectName)
{
    m_heading->setText(heading.toUpper());
    m_text->setAccessibleName(heading);
    m_text->setObjectName(objectName);
}

void ValueEditor::setHint(const QString& hint)
{
    m_hint = hint;
    m_text->setPlaceholderText(m_editable ? hint
                                          : tr("Too large to be edited here. The menu above copies the value "
                                               "to a file, and takes it from one."));
}

void ValueEditor::buildMenu()
{
    auto* menu = new QMenu(this);
    for (const auto& [form, name] : {std::pair{EditForm::Text, tr("Edit as text")},
                                     {EditForm::Json, tr("Edit as JSON")},
                                     {EditForm::Hex, tr("Edit as hex")}}) {
        QAction* action = menu->addAction(name, this, [this, chosen = form] { switchTo(chosen); });
        action->setCheckable(true);
        m_forms->addAction(action);
    }
    m_asPicture = menu->addAction(tr("Show as a picture"), this, [this] {
        showPicture(true);
        if (m_picture->isHidden())
            Q_EMIT said(tr("This value cannot be shown as a picture."));
    });
    m_asPicture->setCheckable(true);
    m_forms->addAction(m_asPicture);
    menu->addSeparator();
    menu->addAction(tr("Find…"), QKeySequence::Find, this, &ValueEditor::findText)
        ->setShortcutContext(Qt::WidgetShortcut);
    m_loadFile = menu->addAction(tr("Take the value from a file…"), this, [this] { askForFile(false); });
    menu->addAction(tr("Copy the value to a file…"), this, [this] { askForFile(true); });
    m_menu->setAccessibleName(tr("Form of the value"));
    connect(m_menu, &QPushButton::clicked, menu,
            [this, menu] { menu->popup(m_menu->mapToGlobal(m_menu->rect().bottomLeft())); });
}

// Outside the editor, the page uses the keys of Find for its own search.
bool ValueEditor::event(QEvent* event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Find))
        return QWidget::event(event);
    if (event->type() == QEvent::KeyPress)
        findText();
    event->accept();
    return true;
}

void ValueEditor::findText()
{
    showPicture(false);
    if (!m_unloaded.isEmpty())
        loadMore(m_unloaded.size());
    m_find->open();
}

void ValueEditor::showPicture(bool isWanted)
{
    const bool isShown = isWanted && value() && isImage(*value()) && m_picture->setValue(*value());
    m_picture->setVisible(isShown);
    m_text->setVisible(!isShown);
    if (isShown)
        m_find->hide();
    forwardFocus(this, isShown ? static_cast<QWidget*>(m_menu) : m_text);
    showForm();
}

// Typing and deleting step over the mark and the line end between two pieces of a line.
bool ValueEditor::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::KeyPress && !m_unloaded.isEmpty())
        loadMore(m_unloaded.size()); // the key may mean the whole text
    if (event->type() != QEvent::KeyPress || !m_editable || !m_editable->isInPieces())
        return QWidget::eventFilter(watched, event);
    const auto* press = static_cast<QKeyEvent*>(event);
    QTextCursor cursor = m_text->textCursor();
    const bool isDelete = press->key() == Qt::Key_Delete;
    const bool isBackspace = press->key() == Qt::Key_Backspace;
    if (cursor.hasSelection() || (press->text().isEmpty() && !isDelete && !isBackspace))
        return false;
    for (int mark = cursor.position() - (isBackspace ? 2 : 1); mark <= cursor.position(); ++mark) {
        if (m_text->document()->characterAt(mark) == EditableText::continuationMark) {
            cursor.setPosition(isDelete ? mark + 2 : mark);
            m_text->setTextCursor(cursor);
            break;
        }
    }
    return false;
}

void ValueEditor::setValue(const QByteArray& value)
{
    // The cursor stays where it is after a save.
    if (!m_editable || value.isEmpty() || this->value() != value)
        load(value, EditableText::of(value));
}

void ValueEditor::load(const QByteArray& value, const std::optional<EditableText>& editable)
{
    restore({editable, editable ? editable->text() : QString(), value});
}

void ValueEditor::restore(const TypedValue& typed)
{
    m_isLoading = true;
    m_editable = typed.editable;
    m_givenText = typed.text;
    m_highlighter->setDocument(nullptr);
    m_text->clear();
    m_unloaded = m_givenText;
    loadMore(loadedAtOnce);
    m_text->moveCursor(QTextCursor::Start);
    if (m_editable && m_editable->form() == EditForm::Json && m_givenText.size() <= longestLiveText)
        m_highlighter->setDocument(m_text->document());
    setHint(m_hint);
    m_value = typed.value;
    m_isValueOutdated = false;
    m_isLoading = false;
    m_typingPause.stop();
    setReadOnly(m_isReadOnly);
    showPicture(true);
}

void ValueEditor::loadMore(qsizetype characters)
{
    const QScopedValueRollback loading(m_isLoading, true);
    const qsizetype lineEnd = m_unloaded.indexOf(u'\n', characters);
    const QStringView lines = lineEnd < 0 ? m_unloaded : m_unloaded.first(lineEnd);
    m_unloaded = m_unloaded.sliced(lines.size());
    QTextCursor end(m_text->document());
    end.movePosition(QTextCursor::End);
    m_text->setUndoRedoEnabled(false); // Undo must not take the value away
    end.insertText(lines.toString());
    m_text->setUndoRedoEnabled(true);
    m_unloaded.isEmpty() ? m_nextLoad.stop() : m_nextLoad.start();
}

const Result<QByteArray>& ValueEditor::value() const
{
    if (std::exchange(m_isValueOutdated, false))
        m_value = m_editable->valueOf(typedText());
    return m_value;
}

QString ValueEditor::typedText() const
{
    return textOfDocument(*m_text->document()).append(m_unloaded);
}

void ValueEditor::finishTyping()
{
    if (!m_typingPause.isActive())
        return;
    m_typingPause.stop();
    Q_EMIT edited();
}

void ValueEditor::setReadOnly(bool isReadOnly)
{
    m_isReadOnly = isReadOnly;
    m_loadFile->setEnabled(!isReadOnly);
    if (const bool isLocked = isReadOnly || !m_editable; isLocked != m_text->isReadOnly())
        m_text->setReadOnly(isLocked);
}

void ValueEditor::setRemark(const QString& remark)
{
    m_remark->setText(remark);
}

void ValueEditor::takeTyping()
{
    if (m_isLoading || !m_editable)
        return;
    m_isValueOutdated = true;
    if (m_text->document()->characterCount() > longestLiveText)
        m_typingPause.start();
    else
        Q_EMIT edited();
}

void ValueEditor::switchTo(EditForm form)
{
    // Invalid JSON is still text.
    const bool leavesJson = !value() && m_editable->form() == EditForm::Json && form == EditForm::Text;
    const Result<QByteArray> bytes = leavesJson ? m_editable->valueAsText(typedText()) : value();
    const std::optional<EditableText> editable = bytes ? EditableText::of(*bytes, form) : std::nullopt;
    if (editable)
        load(*bytes, editable);
    else
        Q_EMIT said(bytes ? tr("This value cannot be edited in that form.") : bytes.error().message);
    showPicture(false);
    Q_EMIT edited();
}

void ValueEditor::showForm()
{
    const QStringList names{tr("text"), value() ? tr("✓ valid JSON") : tr("✗ invalid JSON"), tr("hex"),
                            tr("picture")};
    const bool isPicture = !m_picture->isHidden();
    const qsizetype form = isPicture ? m_forms->actions().indexOf(m_asPicture)
                                     : static_cast<int>(m_editable ? m_editable->form() : EditForm::Hex);
    QStringList words{m_editable || isPicture ? names.at(form) : tr("file")};
    if (value())
        words.prepend(sizeWords(value()->size()));
    m_menu->setText(words.join(u" · "_s) + u" ▾"_s);
    m_forms->setEnabled(m_editable.has_value());
    m_forms->actions().at(form)->setChecked(true);
}

void ValueEditor::askForFile(bool isSaving)
{
    if (isSaving && !value())
        return Q_EMIT said(value().error().message);
    auto* dialog = new QFileDialog(this, isSaving ? tr("Copy the value to") : tr("Take the value from"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(isSaving ? QFileDialog::AcceptSave : QFileDialog::AcceptOpen);
    dialog->setFileMode(isSaving ? QFileDialog::AnyFile : QFileDialog::ExistingFile);
    const QByteArray bytes = value().value_or(QByteArray());
    connect(dialog, &QFileDialog::fileSelected, this, [this, isSaving, bytes](const QString& path) {
        if (!isSaving)
            return loadFile(path);
        const QString problem = ValueView::saveTo(path, bytes);
        Q_EMIT said(problem.isEmpty() ? tr("Copied to %1.").arg(visibleText(path)) : problem);
    });
    dialog->open();
}

void ValueEditor::loadFile(const QString& path)
{
    const Result<QByteArray> content = readValueFile(path);
    if (!content)
        return Q_EMIT said(content.error().message);
    setValue(*content);
    Q_EMIT edited();
}

} // namespace ringmaster
