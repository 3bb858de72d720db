// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/confirm/draft_guard.h"

#include "ui/widgets/confirm/unsaved_prompt.h"

#include <utility>

namespace ringmaster {

DraftGuard::DraftGuard(Draft draft, QWidget* editor)
    : QObject(editor)
    , m_draft(std::move(draft))
    , m_editor(editor)
{}

bool DraftGuard::mayDrop(const Proceed& proceed)
{
    const QString name = m_draft.unsaved();
    if (name.isEmpty())
        return true;
    if (m_question && m_question->isVisible())
        return false;
    const bool canSave = m_draft.save && (!m_draft.canSave || m_draft.canSave());
    auto* question = new UnsavedPrompt(name, canSave, m_editor->window());
    connect(question, &UnsavedPrompt::saveAsked, this, [this, proceed] { m_draft.save(proceed); });
    if (m_draft.discarded)
        connect(question, &UnsavedPrompt::discardAsked, this, m_draft.discarded);
    connect(question, &UnsavedPrompt::discardAsked, this, proceed);
    m_question = question;
    question->open();
    return false;
}

void DraftGuard::whenDropped(const Proceed& proceed)
{
    if (mayDrop(proceed))
        proceed();
}

bool DraftGuard::askToSave(const QWidget& window, const Proceed& proceed)
{
    QList<DraftGuard*> guards = window.findChildren<DraftGuard*>();
    guards.removeIf([](const DraftGuard* guard) { return !guard->m_draft.save; });
    return mayDropEach({guards.begin(), guards.end()}, proceed);
}

QStringList DraftGuard::namesWithoutSave(const QWidget& window)
{
    QStringList names;
    for (const DraftGuard* guard : window.findChildren<DraftGuard*>()) {
        if (!guard->m_draft.save)
            names += guard->m_draft.unsaved();
    }
    names.removeAll(QString());
    return names;
}

bool DraftGuard::mayDropEach(QList<QPointer<DraftGuard>> guards, const Proceed& proceed)
{
    while (!guards.isEmpty()) {
        const QPointer<DraftGuard> guard = guards.takeFirst();
        const auto askTheRest = [guards, proceed] {
            if (mayDropEach(guards, proceed))
                proceed();
        };
        if (guard && !guard->mayDrop(askTheRest))
            return false;
    }
    return true;
}

bool DraftGuard::saveVisible(const QWidget& window)
{
    for (const DraftGuard* guard : window.findChildren<DraftGuard*>()) {
        if (guard->m_editor->isVisible() && guard->m_draft.save && !guard->m_draft.unsaved().isEmpty()) {
            guard->m_draft.save([] {});
            return true;
        }
    }
    return false;
}

} // namespace ringmaster
