// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/merge_card.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QJsonDocument>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int noChoice = -1; // as QButtonGroup::checkedId()
constexpr int unionChoice = 0;
constexpr int mostChoices = 8; // of siblings with a value
constexpr int textHeight = 100;

} // namespace

MergeCard::MergeCard(QWidget* parent)
    : QFrame(parent)
    , m_text(new QPlainTextEdit(this))
    , m_choices(new QButtonGroup(this))
    , m_buttons(new QHBoxLayout)
    , m_note(makeLabel({}, QStringLiteral("secondary"), this))
    , m_validity(makeLabel({}, QStringLiteral("secondary"), this))
    , m_type(makeLabel({}, QStringLiteral("secondary"), this))
    , m_expiry(makeLabel({}, QStringLiteral("secondary"), this))
    , m_foot(makeLabel({}, QStringLiteral("secondary"), this))
    , m_write(new QPushButton(tr("Write the merge"), this))
{
    build();
    connect(m_choices, &QButtonGroup::idClicked, this, &MergeCard::take);
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
        m_isEdited = true;
        judge();
    });
    connect(m_write, &QPushButton::clicked, this, &MergeCard::writeAsked);
}

void MergeCard::build()
{
    setProperty("card", QStringLiteral("true"));
    m_text->setObjectName(QStringLiteral("mergeText"));
    m_text->setAccessibleName(tr("The merge"));
    m_text->setMinimumHeight(textHeight);
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_text->setTabChangesFocus(true);
    m_write->setObjectName(QStringLiteral("writeMerge"));
    m_write->setProperty("kind", QStringLiteral("primary"));
    const auto* write = new QShortcut(QKeySequence(tr("Ctrl+Return")), m_write, m_write, &QPushButton::click);
    m_write->setToolTip(write->key().toString(QKeySequence::NativeText));
    m_note->setWordWrap(true);
    m_note->setObjectName(QStringLiteral("mergeNote"));
    m_expiry->setObjectName(QStringLiteral("mergeExpiry"));
    m_expiry->hide();
    m_type->setObjectName(QStringLiteral("mergeType"));
    m_type->hide();
    m_foot->setWordWrap(true);
    m_foot->setObjectName(QStringLiteral("mergeFoot"));
    auto* head = new QHBoxLayout;
    head->addWidget(makeLabel(tr("Merge"), QStringLiteral("strong"), this));
    head->addLayout(m_buttons);
    head->addStretch(1);
    head->addWidget(m_validity);
    head->addWidget(m_write); // above the text, so that a low window shows it
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_foot, 1);
    foot->addWidget(m_type);
    foot->addWidget(m_expiry);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 10, 12, 10);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(m_note);
    layout->addWidget(m_text, 1);
    layout->addLayout(foot);
}

void MergeCard::forget()
{
    m_siblings.clear();
    m_ancestor.reset();
    qDeleteAll(m_choices->buttons());
    m_draft = {};
    m_note->hide();
    showDraft();
}

void MergeCard::setSiblings(const QList<ClientSibling>& siblings, const QStringList& names,
                            const std::optional<QByteArray>& ancestor)
{
    const auto dotsOf = [](const QList<ClientSibling>& all) {
        QStringList dots;
        for (const ClientSibling& sibling : all)
            dots.append(sibling.dot);
        return dots;
    };
    const bool areSame = dotsOf(siblings) == dotsOf(m_siblings);
    const bool knowsMore = ancestor != m_ancestor;
    m_siblings = siblings;
    m_names = names;
    m_ancestor = ancestor;
    if (areSame && (!knowsMore || m_isEdited))
        return;
    if (areSame)
        return take(choice());
    offerChoices();
    take(unionChoice);
}

int MergeCard::choice() const
{
    return m_choices->checkedId();
}

bool MergeCard::deletesKey() const
{
    return choice() > unionChoice && m_siblings.at(choice() - 1).deleted;
}

WholeValue MergeCard::keptValue() const
{
    return choice() > unionChoice ? m_siblings.at(choice() - 1).whole() : keptValueOf(m_siblings);
}

void MergeCard::showKeptFacts()
{
    const WholeValue kept = keptValue();
    const WholeValue ofAll = keptValueOf(m_siblings);
    const bool hasTtls =
        std::ranges::any_of(m_siblings, [](const ClientSibling& each) { return each.ttl.count() > 0; });
    m_expiry->setVisible(hasTtls && !deletesKey());
    m_expiry->setText(kept.ttl.count() > 0 ? tr("expires in %1").arg(ttlText(kept.ttl))
                                           : tr("does not expire"));
    m_type->setVisible(!ofAll.contentType.isEmpty() && !deletesKey());
    m_type->setText(kept.contentType.isEmpty() ? tr("no content type") : visibleBytes(kept.contentType));
}

void MergeCard::offerChoices()
{
    qDeleteAll(m_choices->buttons());
    addChoice(unionChoice, tr("Union"));
    int tombstone = noChoice;
    int values = 0;
    for (int i = 0; i < m_siblings.size(); ++i) {
        if (m_siblings.at(i).deleted)
            tombstone = i + 1;
        else if (++values <= mostChoices)
            addChoice(i + 1, tr("Only %1").arg(m_names.at(i)));
    }
    if (tombstone != noChoice)
        addChoice(tombstone, tr("Only the delete"));
}

void MergeCard::addChoice(int choice, const QString& text)
{
    auto* button = new QPushButton(text, this);
    button->setCheckable(true);
    button->setProperty("kind", QStringLiteral("choice"));
    m_choices->addButton(button, choice);
    m_buttons->addWidget(button);
}

void MergeCard::take(int choice)
{
    m_draft = unionOf(m_siblings, m_ancestor);
    QAbstractButton* unite = m_choices->button(unionChoice);
    unite->setEnabled(m_draft.isText);
    if (choice > unionChoice) {
        m_whole = m_siblings.at(choice - 1).value;
        m_draft = deletesKey() ? MergeDraft() : draftOf(m_whole);
    } else {
        m_choices->setExclusive(false); // an exclusive group refuses to uncheck its button
        unite->setChecked(m_draft.isText);
        m_choices->setExclusive(true);
    }
    const bool keepsAll = this->choice() == unionChoice && m_draft.clashes.isEmpty() &&
                          !m_draft.clashesWithDelete && !haveDifferentTypes(m_siblings);
    m_note->setText(choice > unionChoice ? siblingNote() : unionNote());
    setLook(m_note, "role", keepsAll ? QStringLiteral("secondary") : QStringLiteral("warning"));
    m_note->show();
    showDraft();
}

QString MergeCard::unionNote() const
{
    if (m_draft.isLarge)
        return tr(
            "The values are too large to be merged here. Choose one sibling; the others will be discarded.");
    if (!m_draft.isText)
        return tr("Only text can be merged. Choose one sibling; the others will be discarded.");
    QStringList sentences;
    if (!m_draft.clashes.isEmpty())
        sentences += tr("Look at this before you write: more than one client changed %1.")
                         .arg(m_draft.clashes.mid(0, 5).join(QStringLiteral(", ")));
    if (m_draft.clashesWithDelete)
        sentences += tr("One client deleted the key while another wrote it. The union undoes the delete.");
    if (haveDifferentTypes(m_siblings))
        sentences += tr("The siblings have different content types. The union gets the latest one.");
    return sentences.isEmpty() ? tr("Nothing clashes: everything that was added is here.")
                               : sentences.join(QLatin1Char(' '));
}

QString MergeCard::siblingNote() const
{
    QStringList discarded;
    bool hasTombstone = false;
    for (int i = 0; i < m_siblings.size(); ++i) {
        if (m_siblings.at(i).deleted)
            hasTombstone = true;
        else if (i + 1 != choice())
            discarded += m_names.at(i);
    }
    QStringList sentences;
    if (!discarded.isEmpty())
        sentences += (discarded.size() == 1 ? tr("Sibling %1 will be discarded.")
                                            : tr("Siblings %1 will be discarded."))
                         .arg(discarded.join(QStringLiteral(", ")));
    if (hasTombstone)
        sentences += deletesKey() ? tr("The key will be deleted.") : tr("The delete will be undone.");
    if (m_draft.isLarge)
        sentences += tr("The chosen value is too large to be edited here. It is written as it is.");
    else if (!m_draft.isText && !deletesKey())
        sentences += tr("The chosen value is not text. It is written as it is.");
    return sentences.join(QLatin1Char(' '));
}

void MergeCard::showDraft()
{
    m_text->setReadOnly(!m_draft.isText);
    if (choice() == noChoice || deletesKey())
        m_text->clear();
    else
        m_text->setPlainText(m_draft.isText ? m_draft.text : tr("(%1 bytes)").arg(m_whole.size()));
    m_isEdited = false;
    showWriteButton();
}

void MergeCard::setRefusal(const QString& refusal)
{
    if (std::exchange(m_refusal, refusal) != refusal)
        showWriteButton();
}

void MergeCard::showWriteButton()
{
    showKeptFacts();
    setAllowed(m_write, m_refusal, !m_isBusy && choice() != noChoice);
    m_write->setText(m_isBusy ? tr("Writing…") : deletesKey() ? tr("Delete the key") : tr("Write the merge"));
}

void MergeCard::judge()
{
    if (!m_draft.isJson)
        return m_validity->clear();
    const bool isValid = !QJsonDocument::fromJson(bytes()).isNull();
    m_validity->setText(isValid ? tr("✓ valid JSON") : tr("not valid JSON"));
    setLook(m_validity, "role", isValid ? QStringLiteral("good") : QStringLiteral("warning"));
}

void MergeCard::setBusy(bool isBusy)
{
    m_isBusy = isBusy;
    showWriteButton();
}

void MergeCard::setFoot(const QString& words)
{
    m_foot->setText(words);
}

WholeValue MergeCard::value() const
{
    return ValueChange{.bytes = bytes()}.appliedTo(keptValue());
}

QByteArray MergeCard::bytes() const
{
    if (!m_draft.isText || (!m_isEdited && choice() > unionChoice))
        return m_whole;
    if (!m_isEdited)
        return bytesOf(m_draft, m_draft.text.toUtf8());
    // toPlainText() would turn no-break spaces into spaces.
    QString text = m_text->document()->toRawText();
    const bool hasReturns = m_draft.text.contains(QStringLiteral("\r\n")); // the editor drops them
    text.replace(QChar::ParagraphSeparator, hasReturns ? QStringLiteral("\r\n") : QStringLiteral("\n"));
    return bytesOf(m_draft, text.toUtf8());
}

} // namespace ringmaster
