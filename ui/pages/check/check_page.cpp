// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/check_page.h"

#include "nodecore/lab/check/scratch_keys.h"
#include "ui/pages/check/staleness_card.h"
#include "ui/pages/check/verdict_card.h"
#include "ui/session/access/permissions.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/confirm/leftover_prompt.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QAction>
#include <QCheckBox>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

using check::LiveChecker;

namespace {

QString leftKeysWords(const QByteArray& beginning)
{
    const QString prefix = QString::fromUtf8(beginning);
    return CheckPage::tr("Keys of the check, which begin with %1, may be left in the cluster. %2")
        .arg(prefix, keyRemovalWords(prefix));
}

bool areAllReachable(const ClusterSnapshot& cluster)
{
    return check::reachableUrls(cluster).size() >= check::ringMembers(cluster).size() &&
           cutLinksOf(cluster).isEmpty();
}

} // namespace

PageSpec checkPage()
{
    return {
        .id = QStringLiteral("check"),
        .name = CheckPage::tr("Check"),
        .shortcut = QKeySequence(CheckPage::tr("Ctrl+G")),
        .width = PageWidth::Whole,
        .make = makePage<CheckPage>,
    };
}

CheckPage::CheckPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_staleness(context.session)
{
    build();
    addAct(tr("Start or stop the check"), tr("Ctrl+Shift+G"), &CheckPage::toggleCheck);
    addAct(tr("Measure how fresh reads are"), tr("Ctrl+M"), &CheckPage::toggleMeasuring);
    m_redraw.setInterval(std::chrono::milliseconds(250));
    connect(&m_redraw, &QTimer::timeout, this, &CheckPage::showNow);
    connect(m_toggle, &QPushButton::clicked, this, &CheckPage::toggleCheck);
    connect(m_dial, &StalenessCard::measureToggled, this, &CheckPage::toggleMeasuring);
    connect(&m_staleness, &StalenessWatch::failed, this, m_context.say);
    connect(&m_staleness, &StalenessWatch::measuredChanged, this, &CheckPage::reportIfEnded);
    connect(&m_staleness, &StalenessWatch::keysLeft, this, [this] { m_mayHaveLeftKeys = true; });
    connect(&context.session, &Session::factsChanged, this, [this] {
        if (isChecking())
            m_checker->follow(m_context.session.facts().snapshot);
        showKinds();
        setAllowed(m_toggle, isChecking() ? QString() : whyNotCheck(), isChecking() || canStart());
    });
    showNow();
}

void CheckPage::build()
{
    m_toggle = makeButton({}, this, "toggleCheck");
    m_toggle->setToolTip(tr("Starts or stops the check (Ctrl+Shift+G)"));
    m_strict = new QCheckBox(tr("Strict keys"), this);
    m_strict->setObjectName(QStringLiteral("checkStrict"));
    m_strict->setToolTip(tr("Checks locks and counters instead of ordinary keys"));
    connect(m_strict, &QCheckBox::clicked, this, &CheckPage::showNow);
    m_tools = new QWidget(this);
    QHBoxLayout* tools = bareRow(m_tools);
    tools->addWidget(m_strict);
    tools->addWidget(m_toggle);
    auto* cards = new QWidget(this);
    m_verdict = new VerdictCard(m_context.theme, cards);
    m_dial = new StalenessCard(m_context.theme, m_context.session, m_staleness, cards);
    QVBoxLayout* column = bareColumn(cards, 12);
    column->addWidget(m_verdict);
    column->addWidget(m_dial, 1);
    auto* body = new ScrollBody(cards, this);
    body->setAccessibleName(tr("Results of the check"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 8, 16, 12);
    layout->addWidget(body, 1);
    forwardFocus(this, body);
}

QWidget* CheckPage::tools()
{
    return m_tools;
}

void CheckPage::addAct(const QString& text, const QString& keys, void (CheckPage::*act)())
{
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    addAction(action);
    connect(action, &QAction::triggered, this, act);
}

void CheckPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_staleness.setOn(true);
}

void CheckPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_staleness.setOn(false);
}

void CheckPage::showSubject(const QString& subject)
{
    constexpr int maxSeconds = 3600;
    const int seconds = subject.toInt();
    if (seconds < 1 || seconds > maxSeconds || m_context.session.mark().production || !canStart())
        return;
    startCheck();
    QTimer::singleShot(std::chrono::seconds(seconds), m_checker.get(), &LiveChecker::stop);
    connect(m_checker.get(), &LiveChecker::finished, &m_staleness, [this] {
        if (isVisible())
            m_staleness.measure(m_dial->chosen());
    });
}

check::KeyKind CheckPage::chosenKind() const
{
    return check::checkableKind(m_context.session.facts().snapshot,
                                m_strict->isChecked() ? check::KeyKind::Strict : check::KeyKind::Ordinary);
}

QByteArray CheckPage::keyPrefix() const
{
    return check::checkPrefix(m_context.session.facts().snapshot, chosenKind());
}

void CheckPage::showKinds()
{
    const StrictPrefixes& strict = m_context.session.facts().snapshot.strict;
    m_strict->setHidden(strict.isEmpty() || strict.covers(check::commonPrefix));
    m_strict->setEnabled(!isChecking());
}

bool CheckPage::isChecking() const
{
    return m_checker && m_checker->state() != LiveChecker::State::Finished;
}

bool CheckPage::canStart() const
{
    const ClusterSnapshot& cluster = m_context.session.facts().snapshot;
    return !isChecking() && cluster.connected && check::replicasIn(cluster) > 0 && whyNotCheck().isEmpty();
}

QString CheckPage::whyNotCheck() const
{
    return whyNotWrite(m_context.session.source(), keyPrefix());
}

void CheckPage::toggleCheck()
{
    if (isChecking())
        m_checker->stop();
    else if (canStart())
        writeAfterAsking(tr("Start the check?"), [this] { startCheck(); });
    showNow();
}

void CheckPage::startCheck()
{
    if (!canStart())
        return;
    m_checker = std::make_unique<LiveChecker>(m_context.session.facts().snapshot, LiveChecker::defaultRate,
                                              chosenKind());
    connect(m_checker.get(), &LiveChecker::finished, this, [this] {
        m_redraw.stop();
        showNow();
        if (m_checker->witness() && !isVisible())
            m_context.say(tr("The check has found a violation. The page Check shows it."));
        // The checker does not notice keys that only unreachable members hold.
        m_mayHaveLeftKeys |=
            m_checker->mayHaveLeftKeys() || !areAllReachable(m_context.session.facts().snapshot);
        reportIfEnded();
    });
    m_redraw.start();
    showNow();
}

void CheckPage::toggleMeasuring()
{
    if (m_staleness.isMeasuring())
        return m_staleness.stopMeasuring();
    if (!whyNotCheck().isEmpty())
        return m_context.say(whyNotCheck());
    writeAfterAsking(tr("Measure how fresh reads are?"), [this] { m_staleness.measure(m_dial->chosen()); });
}

void CheckPage::writeAfterAsking(const QString& question, const std::function<void()>& act)
{
    const ClusterMark mark = m_context.session.mark();
    if (!mark.production)
        return act();
    DangerPrompt::ask({question,
                       tr("This puts load on the cluster. It writes and removes keys that begin with %1, and "
                          "touches no others.")
                           .arg(QString::fromUtf8(keyPrefix())),
                       tr("Start")},
                      mark, this, act);
}

void CheckPage::showNow()
{
    m_verdict->showRun(m_checker.get(), m_context.session.facts().hues, chosenKind());
    showKinds();
    m_toggle->setText(isChecking() ? tr("Stop") : tr("Start the check"));
    setAllowed(m_toggle, isChecking() ? QString() : whyNotCheck(), isChecking() || canStart());
    setLook(m_toggle, "kind", isChecking() ? QString() : QStringLiteral("primary"));
    if (m_checker && m_checker->witness())
        setBadge({tr("violated"), Health::Bad});
    else
        setBadge(isChecking() ? PageBadge{tr("running")} : PageBadge{});
}

// A second attempt does not wait, in case the cluster does not answer.
bool CheckPage::mayClose(const std::function<void()>& proceed)
{
    if (!isBusy())
        return true;
    if (std::exchange(m_whenEnded, nullptr)) {
        askAboutLeftovers(leftKeysWords(keyPrefix()), this, proceed);
        return false;
    }
    m_context.say(tr("The window closes when the keys of the check are removed."));
    endRuns([this, proceed](const QString& leftovers) {
        if (leftovers.isEmpty())
            return proceed();
        askAboutLeftovers(leftovers, this, proceed);
    });
    return false;
}

void CheckPage::endRuns(const std::function<void(const QString&)>& done)
{
    m_whenEnded = done;
    m_mayHaveLeftKeys = false;
    if (m_checker) {
        disconnect(m_checker.get(), &LiveChecker::finished, &m_staleness, nullptr); // see showSubject()
        m_checker->stop();
    }
    m_staleness.stopMeasuring();
    reportIfEnded();
}

void CheckPage::reportIfEnded()
{
    if (m_whenEnded && !isBusy())
        std::exchange(m_whenEnded, nullptr)(m_mayHaveLeftKeys ? leftKeysWords(keyPrefix()) : QString());
}

} // namespace ringmaster
