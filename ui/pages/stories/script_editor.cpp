// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/script_editor.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/lab/scenario/parser.h"
#include "ui/flows/scenarios/script_dialog.h"
#include "ui/pages/stories/own_stories.h"
#include "ui/pages/stories/script_text.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/draft_guard.h"

#include <QFile>
#include <QFileInfo>
#include <QPushButton>
#include <QRegularExpression>

namespace ringmaster {
namespace {

constexpr const char* firstScript = R"(title My story
about Alice writes a value, and Bob reads it.

# A line with > begins a step.
# A, B and C are the nodes that hold the key.
> Alice writes to all three replicas.
  put "milk" via A as alice w=3
  expect C holds "milk"

> Bob asks {B}, and reads what Alice has written.
  get via B as bob r=2
  expect answer is "milk"
)";

QByteArray scriptBytesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

ScriptEditor::ScriptEditor(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_guard(new DraftGuard({.unsaved = [this] { return draftName(); },
                              .save = [this](const DraftGuard::Proceed& saved) { save(saved); },
                              .discarded = [this] { dropDraft(); }},
                             this))
    , m_heading(new ElidedLabel(QStringLiteral("strong"), this))
    , m_state(makeLabel({}, QStringLiteral("secondary"), this, "scriptState"))
    , m_text(new ScriptText(theme, this))
    , m_verdict(makeParagraph({}, QStringLiteral("secondary"), this, "scriptVerdict"))
{
    m_text->setObjectName(QStringLiteral("scriptText"));
    m_text->setAccessibleName(tr("The script; F5 plays it, and Ctrl+S saves it"));
    m_verdict->setAlignment(Qt::AlignTop);
    m_verdict->setFixedHeight(68); // four lines, so that the text does not move when an error appears
    QPushButton* button = makeButton(tr("Save script"), this, "saveScript");
    button->setProperty("kind", QStringLiteral("act"));
    button->setToolTip(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText));
    connect(button, &QPushButton::clicked, this, [this] { save(); });
    m_typingPause.setSingleShot(true);
    m_typingPause.setInterval(std::chrono::milliseconds(300));
    connect(&m_typingPause, &QTimer::timeout, this, &ScriptEditor::finishTyping);
    connect(m_text, &QPlainTextEdit::textChanged, this, &ScriptEditor::takeTyping);

    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_heading, 1);
    head->addWidget(m_state);
    head->addWidget(button);
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->addLayout(head);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_verdict);
}

void ScriptEditor::startNew()
{
    start(QStringLiteral("story.ring"), QLatin1String(firstScript));
}

void ScriptEditor::start(const QString& name, const QString& text)
{
    m_guard->whenDropped([this, name, text] {
        m_path.clear();
        m_fileBytes.clear();
        load(name, text);
    });
}

void ScriptEditor::askAndOpen()
{
    chooseScriptFile(this, QFileDialog::AcceptOpen, [this](const QString& path) { openFile(path); });
}

void ScriptEditor::openFile(const QString& path)
{
    m_guard->whenDropped([this, path] { open(path); });
}

// A file with a syntax error is opened, so that the user can correct it.
void ScriptEditor::open(const QString& path)
{
    if (const auto script = scenario::readScript(path);
        !script && script.error().code != ErrorCode::Malformed)
        return Q_EMIT said(script.error().message);
    const QByteArray bytes = scriptBytesOf(path);
    if (!isUtf8(bytes)) // saving would replace the other bytes
        return Q_EMIT said(tr("%1 was not opened: it is not UTF-8.").arg(path));
    m_path = path;
    m_fileBytes = bytes;
    rememberOwnStory(path);
    load(QFileInfo(path).fileName(), QString::fromUtf8(bytes));
}

void ScriptEditor::load(const QString& name, const QString& text)
{
    dropDraft();
    m_name = name;
    m_script = {};
    m_script.title = name;
    m_text->setPlainText(text);
    m_savedText = this->text();
    check();
    showState();
    Q_EMIT replaced();
}

void ScriptEditor::save(const std::function<void()>& saved)
{
    if (m_path.isEmpty())
        return saveAs(saved);
    if (QFileInfo::exists(m_path) && scriptBytesOf(m_path) != m_fileBytes) {
        Q_EMIT said(tr("Another program has changed %1. Choose where to save your version.").arg(m_name));
        return saveAs(saved);
    }
    write(m_path, saved);
}

void ScriptEditor::saveAs(const std::function<void()>& saved)
{
    chooseScriptFile(
        this, QFileDialog::AcceptSave, [this, saved](const QString& path) { write(path, saved); },
        m_path.isEmpty() ? newStoryPath(QFileInfo(m_name).completeBaseName()) : m_path);
}

void ScriptEditor::write(const QString& path, const std::function<void()>& saved)
{
    QByteArray bytes = text().toUtf8();
    if (m_fileBytes.contains("\r\n"))
        bytes.replace("\n", "\r\n");
    if (const Result<void> done = writeDurably(path, bytes, Readers::OwnerOnly); !done)
        return Q_EMIT said(tr("The script was not saved. %1").arg(done.error().message));
    m_path = path;
    m_name = QFileInfo(path).fileName();
    m_fileBytes = bytes;
    m_savedText = text();
    rememberOwnStory(path);
    dropDraft();
    showState();
    Q_EMIT written();
    Q_EMIT said(tr("Saved %1.").arg(m_name));
    if (saved)
        saved();
}

// toPlainText() would turn no-break spaces into blanks.
QString ScriptEditor::text() const
{
    return m_text->document()->toRawText().replace(QChar::ParagraphSeparator, u'\n');
}

bool ScriptEditor::hasUnsavedChanges() const
{
    return text() != m_savedText;
}

QString ScriptEditor::draftName() const
{
    return hasUnsavedChanges() ? tr("your changes to %1").arg(visibleText(m_name)) : QString();
}

void ScriptEditor::takeTyping()
{
    showState();
    m_typingPause.start();
}

void ScriptEditor::finishTyping()
{
    if (text() == m_checkedText)
        return;
    check();
    keepDraft();
    Q_EMIT edited();
}

void ScriptEditor::keepDraft()
{
    if (!hasUnsavedChanges())
        return dropDraft();
    if (!ownsDraft())
        m_draftPath = newStoryPath(draftNameOf(QFileInfo(m_name).completeBaseName()));
    if (const Result<void> done = writeDurably(m_draftPath, text().toUtf8(), Readers::OwnerOnly); !done)
        return Q_EMIT said(tr("No draft of the script was kept. %1").arg(done.error().message));
    m_draftBytes = text().toUtf8();
}

// This editor or another one may have saved a script under the draft's name.
bool ScriptEditor::ownsDraft() const
{
    return !m_draftPath.isEmpty() && m_draftPath != m_path && scriptBytesOf(m_draftPath) == m_draftBytes;
}

void ScriptEditor::dropDraft()
{
    if (ownsDraft())
        QFile::remove(m_draftPath);
    m_draftPath.clear();
}

void ScriptEditor::check()
{
    static const QRegularExpression place(QStringLiteral(R"(^:(\d+):(\d+): (.*)$)"));
    m_checkedText = text();
    const Result<scenario::Script> script = scenario::parseScript(m_checkedText.toUtf8(), m_name);
    m_isValid = script.has_value();
    if (script) {
        m_script = *script;
        m_text->mark(0, 0);
        return showVerdict(tr("%1, and no syntax error. F5 plays the script.")
                               .arg(counted(m_script.steps.size(), tr("step"), tr("steps"))),
                           QStringLiteral("secondary"));
    }
    const QString message = visibleText(script.error().message);
    const QRegularExpressionMatch error = place.match(visibleText(script.error().message.mid(m_name.size())));
    m_text->mark(error.captured(1).toInt(), error.captured(2).toInt());
    showVerdict(error.hasMatch() ? tr("Line %1: %2").arg(error.captured(1), error.captured(3)) : message,
                QStringLiteral("bad"));
}

void ScriptEditor::showFailure(int line, const QString& problem)
{
    m_text->mark(line, 0);
    m_text->goToMark();
    showVerdict(visibleText(problem), QStringLiteral("bad"));
}

void ScriptEditor::setRunning(bool isRunning)
{
    if (m_text->isReadOnly() == isRunning)
        return;
    m_text->setReadOnly(isRunning);
    if (isRunning)
        check(); // removes the mark of the last run
    showState();
}

void ScriptEditor::focusText()
{
    if (!m_isValid)
        m_text->goToMark();
    m_text->setFocus();
}

void ScriptEditor::showState()
{
    m_heading->setWhole(visibleText(m_name));
    m_state->setText(m_text->isReadOnly()                      ? tr("read-only until the run stops")
                     : hasUnsavedChanges() || m_path.isEmpty() ? tr("not saved")
                                                               : tr("saved"));
}

void ScriptEditor::showVerdict(const QString& words, const QString& role)
{
    m_verdict->setText(words);
    m_verdict->setToolTip(plainToolTip(words));
    setLook(m_verdict, "role", role);
    m_text->setAccessibleDescription(words);
}

} // namespace ringmaster
