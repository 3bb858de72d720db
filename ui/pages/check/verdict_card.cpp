// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/verdict_card.h"

#include "ui/pages/check/witness_view.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace ringmaster {

using check::LiveChecker;
using check::Promise;

VerdictCard::VerdictCard(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_sign(makeLabel({}, QStringLiteral("body"), this))
    , m_headline(makeLabel({}, QStringLiteral("headline"), this, "checkVerdict"))
    , m_details(makeParagraph({}, QStringLiteral("secondary"), this, "checkDetails"))
{
    setProperty("card", QStringLiteral("panel"));
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_sign);
    head->addWidget(m_headline, 1);
    auto* tiles = new QHBoxLayout;
    tiles->setSpacing(8);
    tiles->addWidget(
        makeTile(Promise::NoWriteLost, tr("No acknowledged write is lost"), tr("writes accounted for")), 1);
    tiles->addWidget(
        makeTile(Promise::ContextsAdvance, tr("Contexts do not go backwards"), tr("contexts compared")), 1);
    tiles->addWidget(makeTile(Promise::DeletedStaysDeleted, tr("Deleted or replaced values stay gone"),
                              tr("reads checked")),
                     1);
    tiles->addWidget(makeTile(Promise::StrictReadsAreFresh, tr("Strict quorums read every write"),
                              tr("reads with R + W > N")),
                     1);
    tiles->addWidget(makeTile(Promise::LocksExclude,
                              tr("A strict lock has one holder, and its fencing numbers rise"),
                              tr("acquisitions in linearizable histories")),
                     1);
    tiles->addWidget(makeTile(Promise::CountersAreExact, tr("A strict counter counts each increment once"),
                              tr("increments in linearizable histories")),
                     1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 12, 16, 16);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_details);
    layout->addSpacing(8);
    layout->addLayout(tiles);
    layout->addWidget(makeWitnessPart());
    connect(&theme, &Theme::changed, this, &VerdictCard::drawSign);
}

QFrame* VerdictCard::makeTile(Promise promise, const QString& name, const QString& unit)
{
    auto* frame = new QFrame(this);
    frame->setProperty("card", QStringLiteral("true"));
    QLabel* title = makeParagraph(name, QStringLiteral("strong"), frame);
    QLabel* count = makeLabel({}, QStringLiteral("title"), frame, "promiseCount");
    QLabel* counts = makeParagraph(unit, QStringLiteral("secondary"), frame);
    auto* layout = new QVBoxLayout(frame);
    layout->setContentsMargins(12, 8, 8, 8);
    layout->setSpacing(2);
    layout->addWidget(title);
    layout->addStretch(1);
    QSizePolicy keepsItsRoom = counts->sizePolicy();
    keepsItsRoom.setRetainSizeWhenHidden(true);
    counts->setSizePolicy(keepsItsRoom);
    layout->addWidget(count);
    layout->addWidget(counts);
    m_tiles[promise] = {frame, count, counts};
    return frame;
}

QWidget* VerdictCard::makeWitnessPart()
{
    m_witnessPart = new QWidget(this);
    m_objection = makeLabel({}, QStringLiteral("strong"), m_witnessPart, "objection");
    m_timeline = new WitnessView(m_theme, m_witnessPart);
    m_steps = makeLabel({}, QStringLiteral("mono"), m_witnessPart, "witnessSteps");
    for (QLabel* label : {m_objection, m_steps}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    auto* layout = new QVBoxLayout(m_witnessPart);
    layout->setContentsMargins(0, 12, 0, 0);
    layout->setSpacing(8);
    layout->addWidget(m_objection);
    layout->addWidget(m_timeline);
    layout->addWidget(m_steps);
    return m_witnessPart;
}

void VerdictCard::showRun(const LiveChecker* checker, const NodeHues& hues, check::KeyKind next)
{
    const check::Witness* witness = checker && checker->witness() ? &*checker->witness() : nullptr;
    for (const auto& [promise, tile] : m_tiles) {
        const bool isBroken = witness && witness->promise == promise;
        tile.count->setText(isBroken  ? tr("✕ Violated")
                            : checker ? grouped(checker->counts().of(promise))
                                      : QStringLiteral("–"));
        tile.frame->setVisible(kindOf(promise) == (checker ? checker->kind() : next));
        tile.unit->setVisible(!isBroken);
        setLook(tile.frame, "card", isBroken ? QStringLiteral("production") : QStringLiteral("true"));
    }
    m_witnessPart->setVisible(witness != nullptr);
    if (!checker)
        return showVerdict(
            Health::Unknown, tr("Not checked yet"),
            tr("Four clients read, write, merge and delete keys of their own through all nodes, "
               "and every answer is judged. The check goes on while you break things on other "
               "pages, and removes its keys."));
    QString details = progressWords(*checker);
    if (checker->mayHaveLeftKeys())
        details += u' ' + tr("Keys that begin with %1 may be left: delete them on the page Keys.")
                              .arg(QString::fromLatin1(checker->prefix()));
    if (witness) {
        showVerdict(Health::Bad, tr("A promise was broken"), details);
        return showWitness(*witness, hues);
    }
    // Also after stop(), because the final reads may still find a violation.
    const bool isChecking = checker->state() != LiveChecker::State::Finished;
    if (checker->counts().isConclusive())
        showVerdict(Health::Good, isChecking ? tr("No violation so far") : tr("No violation"), details);
    else if (isChecking)
        showVerdict(Health::Unknown, tr("Waiting for answers"), details);
    else
        showVerdict(Health::Warning, tr("Too few requests succeeded for a verdict"), details);
}

QString VerdictCard::progressWords(const LiveChecker& checker)
{
    const check::Counts& counts = checker.counts();
    QStringList sentences{tr("%1 judged in %2.")
                              .arg(counted(counts.operations, tr("operation"), tr("operations")),
                                   durationWords(std::max<qint64>(1000, checker.duration().count())))};
    if (counts.failed > 0)
        sentences += tr("%1 failed, which breaks no promise.").arg(grouped(counts.failed));
    if (counts.unverifiedKeys > 0 && !checker.witness())
        sentences += tr("%1 got no final verdict: a replica was away, or the members have changed.")
                         .arg(counted(counts.unverifiedKeys, tr("key"), tr("keys")));
    if (checker.state() == LiveChecker::State::Stopping)
        sentences += tr("Verifying and removing the keys…");
    return sentences.join(u' ');
}

void VerdictCard::showWitness(const check::Witness& witness, const NodeHues& hues)
{
    m_objection->setText(tr("%1 of the %2 operations on one key show it. %3")
                             .arg(QString::number(witness.steps.size()), QString::number(witness.outOf),
                                  visibleText(witness.objection)));
    m_timeline->setWitness(witness, hues);
    QStringList lines;
    for (const check::Step& step : witness.steps)
        lines += QStringLiteral("%1. %2").arg(QString::number(lines.size() + 1), visibleText(describe(step)));
    m_steps->setText(lines.join(u'\n'));
}

void VerdictCard::showVerdict(Health health, const QString& headline, const QString& details)
{
    m_health = health;
    m_headline->setText(headline);
    m_details->setText(details);
    drawSign();
}

void VerdictCard::drawSign()
{
    constexpr int size = 14;
    const QIcon sign = drawnIcon(size, devicePixelRatioF(), [this](QPainter& painter, const QRectF& box) {
        drawHealth(painter, box, m_health, m_theme.palette());
    });
    m_sign->setPixmap(sign.pixmap(size));
}

} // namespace ringmaster
