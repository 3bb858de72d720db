// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/changed_prompt.h"

#include "nodecore/client/rewrite.h"
#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/merge/merge_view.h"
#include "ui/widgets/merge/merge_words.h"

#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

MergeVersions theirsAndYours(const ChangedPrompt::Versions& versions)
{
    MergeVersions merged{.siblings = versions.theirs, .ancestor = versions.ancestor};
    if (merged.siblings.isEmpty())
        merged.siblings.emplace_back().deleted = true;
    for (qsizetype number = 1; number <= merged.siblings.size(); ++number)
        merged.names += merged.siblings.size() == 1 ? ChangedPrompt::tr("Theirs")
                                                    : ChangedPrompt::tr("Theirs %1").arg(number);
    merged.siblings.emplace_back().value = versions.yours;
    merged.names += ChangedPrompt::tr("Yours");
    return merged;
}

} // namespace

ChangedPrompt::ChangedPrompt(const Versions& versions, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_versions(versions)
    , m_merge(new MergeView(theme, this))
    , m_progress(makeParagraph({}, u"secondary"_s, this))
    , m_guard(new DraftGuard(
          {.unsaved = [this] { return isVisible() && m_merge->isEdited() ? tr("your merge") : QString(); }},
          this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"changedPrompt"_s);
    setWindowTitle(tr("The key has changed"));
    resize(920, 520);
    auto* title = new ElidedLabel(u"headline"_s, this);
    title->setWhole(
        tr("%1 has changed since you opened it. This save has written nothing.").arg(versions.key));
    QVBoxLayout* layout = dialogColumn(this, 12);
    layout->addWidget(title);
    layout->addWidget(m_merge, 1);
    layout->addLayout(makeFoot());
    connect(m_merge, &MergeView::changed, this, &ChangedPrompt::showProgress);
    connect(m_merge, &MergeView::said, m_progress, &QLabel::setText);
    m_merge->setVersions(theirsAndYours(versions));
    m_goOn->setFocus();
}

QLayout* ChangedPrompt::makeFoot()
{
    auto* foot = new DialogButtons(this);
    foot->addAside(m_progress, 1);
    const auto addButton = [&](const QString& text, const QString& name, const std::function<void()>& act) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, act);
        return button;
    };
    foot->addAct(addButton(tr("Discard yours"), u"takeTheirs"_s, [this] {
        accept();
        Q_EMIT theirsChosen();
    }));
    m_goOn = foot->addMain(addButton(tr("Go on with the merge"), u"takeMerge"_s, [this] { goOn(); }));
    return foot;
}

// A type that was typed stays. Otherwise a taken version brings its own, and a mix follows their change.
QString ChangedPrompt::contentType() const
{
    const QList<ClientSibling>& theirs = m_versions.theirs;
    const std::optional<int> taken = m_merge->draft().startingVersion();
    if (m_versions.isTypeEdited || taken == theirs.size() ||
        std::ranges::all_of(theirs, &ClientSibling::deleted))
        return m_versions.yourType;
    return QString::fromLatin1(m_merge->draft().keptFacts().contentType);
}

void ChangedPrompt::showProgress()
{
    const MergeDraft& draft = m_merge->draft();
    const QString type = contentType();
    QStringList sentences{MergeWords::progress(draft)};
    if (type != m_versions.yourType || type.toLatin1() != keptValueOf(m_versions.theirs).contentType)
        sentences += type.isEmpty() ? tr("The merge has no content type.")
                                    : tr("The merge gets the type %1.").arg(visibleText(type));
    m_progress->setText(draft.deletesKey() ? tr("To keep their delete, discard yours.")
                                           : sentences.join(u' '));
    m_goOn->setEnabled(draft.isComplete() && !draft.deletesKey());
}

void ChangedPrompt::goOn()
{
    m_merge->finishTyping();
    if (!m_goOn->isEnabled())
        return;
    accept();
    Q_EMIT chosen(m_merge->draft().value().bytes, contentType());
}

void ChangedPrompt::reject()
{
    m_guard->whenDropped([this] { QDialog::reject(); });
}

} // namespace ringmaster
