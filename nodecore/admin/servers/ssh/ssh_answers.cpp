// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_answers.h"

#include "nodecore/admin/servers/ssh/ssh.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::minutes sshQuestionPause{1};
// ssh checks a passphrase itself, so no server counts a wrong one.
constexpr std::chrono::seconds sshPassphraseTrial{5};

// A server words some prompts itself, but ssh begins those with "(user@host)".
bool asksForPassphrase(const QString& text)
{
    return text.startsWith("Enter passphrase for"_L1);
}

bool asksForHostKey(const QString& text)
{
    return !text.startsWith(u'(') && (text.contains("(yes/no"_L1) || text.startsWith("Please type 'yes'"_L1));
}

bool hasLastingAnswer(const SshQuestion& question)
{
    static const QRegularExpression lasting(u"pass(word|phrase)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression passing(u"one-time|\\botp\\b|\\bnew password"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    return question.kind == SshQuestion::Kind::HostKey || asksForPassphrase(question.text) ||
           (question.text.contains(lasting) && !question.text.contains(passing));
}

// A busy server may take any time to refuse a password, so only the login ends that trial. The login has a
// deadline of its own.
QDeadlineTimer trialOfSecret(const QString& prompt)
{
    return asksForPassphrase(prompt) ? QDeadlineTimer(sshPassphraseTrial) : QDeadlineTimer::Forever;
}

// Prompts of one topic have one answer. Two servers at one address and different ports have equal prompts.
QString topicOfPrompt(const SshDialogue& dialogue, const SshPrompt& prompt)
{
    if (asksForPassphrase(prompt.text))
        return prompt.text;
    // The first two lines name the host and the fingerprint. The rest depends on what ssh knows by now.
    if (asksForHostKey(prompt.text) && prompt.text.section(u'\n', 1, 1).contains("fingerprint"_L1))
        return prompt.text.section(u'\n', 0, 1);
    return (prompt.isOfJumpHost ? u"jump "_s + dialogue.proxy : u"server "_s + dialogue.server) + u'\n' +
           prompt.text;
}

Error declinedLogin(const QString& server)
{
    return {ErrorCode::Unavailable,
            u"The login to %1 was cancelled. Try again in a minute to be asked again."_s.arg(server)};
}

Error unaskedQuestion(const SshQuestion& question)
{
    if (question.kind == SshQuestion::Kind::HostKey)
        return sshProblem(question.server, u"Host key verification failed."_s);
    return {ErrorCode::Unavailable,
            u"The login to %1 needs an answer to \"%2\", and nobody can be asked. Run this in a terminal, or "
            "log in with a key: \"ssh-copy-id %1\"."_s.arg(question.server, question.text)};
}

} // namespace

SshAnswers::SshAnswers(SshAsker ask, SshTeller tell)
    : m_ask(std::move(ask))
    , m_tell(std::move(tell))
{}

void SshAnswers::tell(const SshNotice& notice)
{
    const std::scoped_lock lock(m_mutex);
    if (!m_tell || m_told.contains(notice.text))
        return;
    m_told.insert(notice.text);
    m_tell(notice);
}

Result<QString> SshAnswers::answer(SshDialogue& dialogue, const SshPrompt& prompt,
                                   const std::stop_token& stop)
{
    // A repeated prompt means a wrong answer, unless the jump host and the server use the same key.
    if (std::exchange(dialogue.process, prompt.process) != prompt.process) {
        noteEnd(dialogue);
        dialogue.given.clear();
    }
    const QString topic = topicOfPrompt(dialogue, prompt);
    const SshQuestion question{.kind = asksForHostKey(prompt.text) ? SshQuestion::Kind::HostKey
                                                                   : SshQuestion::Kind::Secret,
                               .server = dialogue.server,
                               .text = prompt.text,
                               .isRetry = dialogue.given.contains(topic),
                               .isOfJumpHost = prompt.isOfJumpHost};
    if (!m_ask && asksForPassphrase(prompt.text)) {
        dialogue.hasSkippedKey = true;
        return QString(); // ssh goes on to its next key
    }
    if (!m_ask)
        return std::unexpected(unaskedQuestion(question));

    std::unique_lock lock(m_mutex);
    forgetGiven(dialogue, topic);
    endTrial(dialogue);
    dialogue.lastTopic = topic;
    while (!stop.stop_requested()) {
        if (const auto known = m_answers.constFind(topic); known != m_answers.cend()) {
            if (known->trial.hasExpired()) {
                dialogue.given.insert(topic, known->serial);
                return known->text;
            }
        } else if (const std::optional<Error> reason = reasonNotToAsk(dialogue, topic)) {
            return std::unexpected(*reason);
        } else if (!m_isAsking) {
            return askUser(lock, dialogue, question, stop);
        }
        m_changed.wait_for(lock, std::chrono::milliseconds(50));
    }
    return std::unexpected(sshStopped(dialogue.server));
}

Result<QString> SshAnswers::askUser(std::unique_lock<std::mutex>& lock, SshDialogue& dialogue,
                                    const SshQuestion& question, const std::stop_token& stop)
{
    m_isAsking = true;
    lock.unlock();
    const std::optional<QString> text = m_ask(question, stop);
    lock.lock();
    m_isAsking = false;
    m_changed.notify_all();
    if (stop.stop_requested())
        return std::unexpected(sshStopped(dialogue.server));
    const bool isHostKey = question.kind == SshQuestion::Kind::HostKey;
    if (!text || (isHostKey && text->trimmed().compare("yes"_L1, Qt::CaseInsensitive) != 0)) {
        m_declined.insert(dialogue.lastTopic, QDeadlineTimer(sshQuestionPause));
        m_pauses.insert(dialogue.server, {declinedLogin(dialogue.server), QDeadlineTimer(sshQuestionPause)});
        return std::unexpected(declinedLogin(dialogue.server));
    }
    const Answer answer{.text = isHostKey ? u"yes"_s : *text,
                        .serial = ++m_serials,
                        .trial = isHostKey ? QDeadlineTimer() : trialOfSecret(question.text)};
    dialogue.given.insert(dialogue.lastTopic, answer.serial);
    if (hasLastingAnswer(question))
        m_answers.insert(dialogue.lastTopic, answer);
    return answer.text;
}

void SshAnswers::noteEnd(const SshDialogue& dialogue)
{
    const std::scoped_lock lock(m_mutex);
    endTrial(dialogue);
}

void SshAnswers::noteRefusal(const SshDialogue& dialogue, const Error& error)
{
    const std::scoped_lock lock(m_mutex);
    forgetGiven(dialogue, dialogue.lastTopic);
    if (m_pauses.value(dialogue.server).end.hasExpired())
        m_pauses.insert(dialogue.server, {error, QDeadlineTimer(sshQuestionPause)});
    m_changed.notify_all();
}

bool SshAnswers::isPaused(const QString& server)
{
    const std::scoped_lock lock(m_mutex);
    return !m_pauses.value(server).end.hasExpired();
}

void SshAnswers::endTrial(const SshDialogue& dialogue)
{
    const auto tried = m_answers.find(dialogue.lastTopic);
    if (tried != m_answers.end() && tried->serial == dialogue.given.value(dialogue.lastTopic))
        tried->trial = QDeadlineTimer();
    m_changed.notify_all();
}

// Keeps an answer that another login has got from the user since.
void SshAnswers::forgetGiven(const SshDialogue& dialogue, const QString& topic)
{
    if (m_answers.value(topic).serial == dialogue.given.value(topic))
        m_answers.remove(topic);
}

std::optional<Error> SshAnswers::reasonNotToAsk(const SshDialogue& dialogue, const QString& topic) const
{
    if (const Pause pause = m_pauses.value(dialogue.server); !pause.end.hasExpired())
        return pause.reason;
    if (!m_declined.value(topic).hasExpired())
        return declinedLogin(dialogue.server);
    return std::nullopt;
}

} // namespace ringmaster
