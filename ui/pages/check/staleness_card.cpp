// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/check/staleness_card.h"

#include "nodecore/lab/check/continuity.h"
#include "nodecore/lab/check/scratch_keys.h"
#include "ui/pages/check/freshness_chart.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int dialWidth = 250;

// Rounds down, so that only certainty reads as 100 %.
QString chanceWords(double chance)
{
    return StalenessCard::tr("%1 %").arg(std::floor(chance * 1000 + 1e-6) / 10, 0, 'f', chance < 1 ? 1 : 0);
}

} // namespace

StalenessCard::StalenessCard(const Theme& theme, const Session& session, StalenessWatch& watch,
                             QWidget* parent)
    : QFrame(parent)
    , m_session(session)
    , m_watch(watch)
    , m_chart(new FreshnessChart(theme, this))
{
    setProperty("card", QStringLiteral("panel"));
    auto* columns = new QHBoxLayout;
    columns->setSpacing(16);
    QVBoxLayout* dial = makeDial();
    dial->addStrut(dialWidth);
    columns->addLayout(dial);
    columns->addWidget(m_chart, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 12, 16, 12);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("How fresh is a read?"), QStringLiteral("headline"), this));
    layout->addLayout(columns, 1);
    m_basis = makeParagraph({}, QStringLiteral("secondary"), this, "forecastBasis");
    layout->addWidget(m_basis);

    connect(m_chart, &FreshnessChart::waitChanged, this, &StalenessCard::showFigures);
    connect(&watch, &StalenessWatch::samplesChanged, this, &StalenessCard::predict);
    connect(&watch, &StalenessWatch::measuredChanged, this, &StalenessCard::showFigures);
    followRights(session.source(), this, [this] { showFigures(); });
    connect(&session, &Session::factsChanged, this, &StalenessCard::followCluster);
    followCluster();
}

QVBoxLayout* StalenessCard::makeDial()
{
    auto* dial = new QVBoxLayout;
    dial->setSpacing(4);
    m_read = addQuorumRow(tr("R"), dial);
    m_write = addQuorumRow(tr("W"), dial);
    dial->addLayout(makeFigures());
    m_measure = makeButton({}, this, "measure");
    m_measure->setToolTip(tr("Writes and reads keys of its own with this setting (Ctrl+M)"));
    connect(m_measure, &QPushButton::clicked, this, &StalenessCard::measureToggled);
    m_forget = makeLink(tr("Clear"), this);
    m_forget->setToolTip(tr("Forgets the measurements and follows the latest traces again"));
    connect(m_forget, &QPushButton::clicked, &m_watch, &StalenessWatch::forgetMeasurements);
    auto* acts = new QHBoxLayout;
    acts->addWidget(m_measure);
    acts->addWidget(m_forget);
    acts->addStretch(1);
    dial->addSpacing(4);
    dial->addLayout(acts);
    dial->addStretch(1);
    return dial;
}

QVBoxLayout* StalenessCard::makeFigures()
{
    m_question = makeParagraph({}, QStringLiteral("strong"), this, "freshQuestion");
    m_predicted = makeParagraph({}, QStringLiteral("title"), this, "predicted");
    m_measured = makeParagraph({}, QStringLiteral("title"), this, "measured");
    auto* both = new QGridLayout;
    both->setVerticalSpacing(0);
    both->addWidget(m_predicted, 0, 0);
    both->addWidget(m_measured, 0, 1);
    both->addWidget(makeLabel(tr("predicted"), QStringLiteral("secondary"), this), 1, 0);
    both->addWidget(makeLabel(tr("measured"), QStringLiteral("secondary"), this), 1, 1);
    auto* figures = new QVBoxLayout;
    figures->addWidget(m_question);
    figures->addLayout(both);
    return figures;
}

StalenessCard::QuorumRow StalenessCard::addQuorumRow(const QString& letter, QVBoxLayout* to)
{
    const QuorumRow row{.letter = letter,
                        .choices = new QButtonGroup(this),
                        .buttons = new QHBoxLayout,
                        .price = makeParagraph({}, QStringLiteral("secondary"), this, "price")};
    row.buttons->setSpacing(4);
    row.buttons->addStretch(1);
    to->addLayout(row.buttons);
    to->addWidget(row.price);
    to->addSpacing(8);
    connect(row.choices, &QButtonGroup::idClicked, this, &StalenessCard::predict);
    return row;
}

void StalenessCard::offerQuorums(const QuorumRow& row, int replicas)
{
    const int before = std::clamp(row.choices->checkedId(), 1, replicas);
    qDeleteAll(row.choices->buttons());
    for (int quorum = 1; quorum <= replicas; ++quorum) {
        const QString name = tr("%1 = %2").arg(row.letter).arg(quorum);
        auto* button = new QPushButton(replicas <= 4 || quorum == 1 ? name : QString::number(quorum), this);
        button->setAccessibleName(name);
        button->setProperty("kind", QStringLiteral("choice"));
        button->setCheckable(true);
        button->setChecked(quorum == before);
        row.choices->addButton(button, quorum);
        row.buttons->insertWidget(quorum - 1, button);
    }
}

void StalenessCard::followCluster()
{
    const ClusterSnapshot& cluster = m_session.facts().snapshot;
    const int replicas = std::max(1, check::replicasIn(cluster));
    const bool isModelValid = check::whyNoForecast(cluster).isEmpty();
    const bool hasOtherQuorums = m_read.choices->buttons().size() != replicas;
    if (!hasOtherQuorums && isModelValid == m_isModelValid)
        return;
    m_isModelValid = isModelValid;
    if (hasOtherQuorums) {
        offerQuorums(m_read, replicas);
        offerQuorums(m_write, replicas);
        QWidget* previous = m_chart;
        for (QWidget* next : m_read.choices->buttons() + m_write.choices->buttons())
            setTabOrder(std::exchange(previous, next), next);
    }
    predict();
}

check::ProbeSpec StalenessCard::chosen() const
{
    return {.quorums = {m_read.choices->checkedId(), m_write.choices->checkedId()},
            .waitMs = m_chart->waitMs()};
}

void StalenessCard::predict()
{
    m_forecast = m_isModelValid ? m_watch.forecast(chosen().quorums) : std::nullopt;
    showFigures();
}

void StalenessCard::showFigures()
{
    const check::ProbeSpec spec = chosen();
    const std::map<int, staleness::Measurement> measured = m_watch.measured(spec.quorums);
    const auto here = measured.find(spec.waitMs);
    const QString unknown = QStringLiteral("–");
    const auto price = [](const QString& sentence, staleness::Latency latency) {
        return sentence.arg(latencyWords(latency.p50), latencyWords(latency.p99));
    };
    m_read.price->setText(m_forecast ? price(tr("A read takes %1; p99 %2"), m_forecast->readLatency())
                                     : tr("Replicas that a read asks"));
    m_write.price->setText(m_forecast ? price(tr("A write takes %1; p99 %2"), m_forecast->writeLatency())
                                      : tr("Replicas that a write waits for"));
    m_question->setText(spec.waitMs == 0 ? tr("Fresh right after the write")
                                         : tr("Fresh %1 ms after the write").arg(spec.waitMs));
    m_predicted->setText(m_forecast ? chanceWords(m_forecast->freshChance(spec.waitMs)) : unknown);
    m_measured->setText(here != measured.end() ? chanceWords(here->second.freshShare()) : unknown);
    m_chart->setData(m_forecast, measured);
    m_chart->setAccessibleDescription(m_question->text() + u' ' + m_predicted->text());
    m_measure->setText(m_watch.isMeasuring() ? tr("Stop measuring") : tr("Measure"));
    setAllowed(m_measure,
               m_watch.isMeasuring() ? QString() : whyNotWrite(m_session.source(), check::commonPrefix),
               m_watch.isMeasuring() || m_isModelValid);
    m_forget->setVisible(m_watch.hasMeasurements() && !m_watch.isMeasuring());
    QString basis = basisWords();
    if (here != measured.end())
        basis += u' ' + tr("Measured in %1.").arg(counted(here->second.reads, tr("trial"), tr("trials")));
    m_basis->setText(basis);
}

QString StalenessCard::basisWords() const
{
    if (!m_isModelValid)
        return tr("There is no prediction now. It needs an answer from every member.");
    if (!m_forecast)
        return tr("The recent traces have too few reads and writes for a prediction. Measure, or start the "
                  "check.");
    const QString source =
        tr("Predicted from %1.").arg(counted(m_watch.traces(), tr("recent trace"), tr("recent traces")));
    const staleness::Quorums quorums = chosen().quorums;
    if (quorums.read + quorums.write > m_read.choices->buttons().size())
        return tr("R + W > N: every read is fresh, unless a fallback stands in.") + u' ' + source;
    return tr("999 of 1 000 reads are fresh after %1.").arg(latencyWords(m_forecast->waitFor(0.999))) + u' ' +
           source;
}

} // namespace ringmaster
