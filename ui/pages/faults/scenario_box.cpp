// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/scenario_box.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/lab/scenario/parser.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/flows/scenarios/script_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QPushButton>

namespace ringmaster {

ScenarioBox::ScenarioBox(const PageContext& context, const FaultWatch& watch, AskFirst askFirst,
                         QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_watch(watch)
    , m_askFirst(std::move(askFirst))
    , m_cluster(context.session.source())
    , m_record(makeButton({}, QStringLiteral("recordScenario"), &ScenarioBox::recordOrSave))
    , m_discard(makeButton(tr("Discard"), QStringLiteral("discardScenario"), &ScenarioBox::discard))
    , m_play(makeButton(tr("Play a file…"), QStringLiteral("playScenario"), &ScenarioBox::playFile))
    , m_stop(makeButton(tr("Stop and heal"), QStringLiteral("stopScenario"), &ScenarioBox::stop))
    , m_status(makeParagraph({}, QStringLiteral("secondary"), this, "scenarioStatus"))
{
    m_record->setToolTip(plainToolTip(tr("Records what is broken and healed, as a .ring file.")));
    auto* files = new QHBoxLayout;
    for (QPushButton* button : {m_record, m_discard, m_play, m_stop})
        files->addWidget(button);
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->addLayout(files);
    layout->addWidget(m_status);
    connect(&m_runner, &scenario::Runner::changed, this, &ScenarioBox::showNow);
    connect(&m_runner, &scenario::Runner::finished, this, &ScenarioBox::finished);
    followRights(context.session.source(), this, [this] { showNow(); });
    connect(&watch, &FaultWatch::changed, this, &ScenarioBox::record);
    connect(&context.session, &Session::factsChanged, this, &ScenarioBox::record);
    m_clock.start();
    showNow();
}

QPushButton* ScenarioBox::makeButton(const QString& text, const QString& name, void (ScenarioBox::*act)())
{
    auto* button = new QPushButton(text, this);
    button->setObjectName(name);
    connect(button, &QPushButton::clicked, this, [this, act] {
        m_problem.clear();
        (this->*act)();
        showNow();
    });
    return button;
}

void ScenarioBox::recordOrSave()
{
    if (m_recorder)
        return chooseScriptFile(this, QFileDialog::AcceptSave, [this](const QString& path) { save(path); });
    m_recorder.emplace();
    record();
}

void ScenarioBox::record()
{
    if (!m_recorder)
        return;
    QStringList ended;
    for (const ProcessStatus& process : m_context.session.source().processes()) {
        if (!process.isAlive() && m_watch.members().contains(process.node))
            ended.append(process.node);
    }
    m_recorder->take(m_watch.board().faults(), ended, m_clock.elapsed());
    showNow();
}

// The recording continues until it is safe on the disk.
void ScenarioBox::save(const QString& path)
{
    if (!m_recorder)
        return;
    if (const Result<void> saved =
            writeDurably(path, m_recorder->script(m_clock.elapsed()), Readers::OwnerOnly)) {
        m_recorder.reset();
        m_context.say(tr("Saved to %1.").arg(path));
    } else {
        m_problem = saved.error().message;
    }
    showNow();
}

void ScenarioBox::discard()
{
    m_recorder.reset();
    m_record->setFocus();
}

void ScenarioBox::playFile()
{
    chooseScriptFile(this, QFileDialog::AcceptOpen, [this](const QString& path) {
        const Result<scenario::Script> script = scenario::readScript(path);
        if (script)
            return play(*script);
        m_problem = script.error().message;
        showNow();
    });
}

void ScenarioBox::play(const scenario::Script& script)
{
    m_askFirst(tr("Play “%1” on this cluster?").arg(script.title), [this, script] {
        m_runner.start(script, m_cluster);
        m_runner.play();
        showNow();
        m_stop->setFocus();
    });
}

void ScenarioBox::showNow()
{
    m_record->setText(m_recorder ? tr("Save…") : tr("Record"));
    m_discard->setVisible(m_recorder.has_value());
    m_play->setVisible(!m_recorder);
    ClusterSource& source = m_context.session.source();
    setAllowed(m_play, whyNotWrite(source, storyKeyPrefix), !isPlaying());
    m_stop->setVisible(isPlaying());
    RunWords words = runWords(m_runner.run());
    if (!words.text.isEmpty())
        words.text = tr("%1: %2").arg(m_runner.run().script.title, words.text);
    if (m_recorder && !isPlaying()) {
        const QString text =
            m_recorder->isFull() ? tr("The recording is full after %1.") : tr("Recording: %1 so far.");
        words = {text.arg(counted(m_recorder->steps(), tr("step"), tr("steps"))), QStringLiteral("warning")};
    }
    if (!m_problem.isEmpty())
        words = {m_problem, QStringLiteral("bad")};
    m_status->setText(words.text);
    m_status->setVisible(!words.text.isEmpty());
    setLook(m_status, "role", words.role);
}

} // namespace ringmaster
