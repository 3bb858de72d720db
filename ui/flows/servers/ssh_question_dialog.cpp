// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/ssh_question_dialog.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMainWindow>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>

#include <condition_variable>
#include <mutex>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int sshPromptWidth = 520; // of its content

// One question, shared by the thread that waits and the GUI thread.
struct OpenQuestion {
    std::mutex mutex;
    std::condition_variable_any answered;
    bool isOver = false;
    std::optional<QString> answer;
    QPointer<SshQuestionDialog> prompt; // GUI thread only

    // Only the first answer counts.
    void finish(std::optional<QString> given)
    {
        const std::scoped_lock lock(mutex);
        if (!std::exchange(isOver, true))
            answer = std::move(given);
        answered.notify_all();
    }
};

void openPrompt(const SshQuestion& question, const std::shared_ptr<OpenQuestion>& open)
{
    QWidget* window = windowInFront();
    if (window == nullptr)
        return open->finish(std::nullopt);
    auto* prompt = new SshQuestionDialog(question, window);
    open->prompt = prompt;
    QObject::connect(prompt, &QDialog::accepted, prompt, [open, prompt] { open->finish(prompt->answer()); });
    QObject::connect(prompt, &QObject::destroyed, qApp, [open] { open->finish(std::nullopt); });
    prompt->open();
}

// The buttons replace the last line, in which ssh asks for "yes".
QString withoutYesOrNo(QString text)
{
    static const QRegularExpression lastLine(u"\\n[^\\n]*\\(yes/no[^\\n]*\\s*$"_s);
    return text.remove(lastLine).trimmed();
}

} // namespace

QWidget* windowInFront()
{
    for (QWidget* window : {QApplication::activeModalWidget(), QApplication::activeWindow()}) {
        if (window != nullptr && window->isVisible())
            return window;
    }
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (window->isVisible() && qobject_cast<QMainWindow*>(window) != nullptr)
            return window;
    }
    return nullptr;
}

SshQuestionDialog::SshQuestionDialog(const SshQuestion& question, QWidget* parent)
    : QDialog(parent)
{
    const bool isKey = question.kind == SshQuestion::Kind::HostKey;
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"sshPrompt"_s);
    setWindowTitle((isKey                   ? tr("A new host on the way to %1")
                    : question.isOfJumpHost ? tr("Log in to the jump host of %1")
                                            : tr("Log in to %1"))
                       .arg(visibleText(question.server)));
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    const auto addText = [&](const QString& text, const QString& role) {
        QLabel* label = makeParagraph(text, role, this);
        label->setFixedWidth(sshPromptWidth);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        layout->addWidget(label);
        return label;
    };
    addText(windowTitle(), u"headline"_s);
    addText(visibleLines(withoutYesOrNo(question.text)), isKey ? u"mono"_s : u"body"_s)
        ->setObjectName(u"sshQuestion"_s);
    if (!isKey) {
        m_secret = new QLineEdit(this);
        m_secret->setObjectName(u"sshSecret"_s);
        m_secret->setAccessibleName(tr("Password or passphrase"));
        m_secret->setEchoMode(QLineEdit::Password);
        layout->addWidget(m_secret);
    }
    if (question.isRetry)
        addText(tr("That was not accepted. Try again."), u"bad"_s);
    addText(isKey ? tr("Compare the fingerprint with the one that you have of this host. ssh remembers a key "
                       "that you trust, and refuses another one later.")
                  : tr("It is kept in memory until this program ends, and is never stored."),
            u"secondary"_s);
    auto* buttons = new DialogButtons(this);
    QPushButton* cancel = buttons->cancelButton();
    cancel->setObjectName(u"sshDecline"_s);
    buttons->addAccept(isKey ? tr("Trust this host") : tr("Log in"), u"sshAgree"_s);
    if (isKey) // a Return that was meant for another field trusts no key
        buttons->pressOnReturn(nullptr);
    layout->addSpacing(8);
    layout->addLayout(buttons);
    (isKey ? static_cast<QWidget*>(cancel) : m_secret)->setFocus();
}

QString SshQuestionDialog::answer() const
{
    return m_secret != nullptr ? m_secret->text() : u"yes"_s;
}

SshAsker askInDialogs()
{
    return [](const SshQuestion& question, const std::stop_token& stop) -> std::optional<QString> {
        const auto open = std::make_shared<OpenQuestion>();
        QMetaObject::invokeMethod(
            qApp, [question, open] { openPrompt(question, open); }, Qt::QueuedConnection);
        std::unique_lock lock(open->mutex);
        if (open->answered.wait(lock, stop, [&] { return open->isOver; }))
            return std::exchange(open->answer, std::nullopt);
        QMetaObject::invokeMethod(
            qApp,
            [open] {
                if (open->prompt)
                    open->prompt->reject();
            },
            Qt::QueuedConnection);
        return std::nullopt;
    };
}

} // namespace ringmaster
