// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/undo_prompt.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/client_ttl.h"
#include "ui/session/access/permissions.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/details_link.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/clocks/clock_delegate.h"
#include "ui/widgets/clocks/clock_table.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/diff_view.h"
#include "ui/widgets/values/excerpts.h"

#include <QDateTime>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr qsizetype bytesInRow = 200;

// The heading of a version's column.
QString titleWithType(const QString& title, const QByteArray& contentType)
{
    return contentType.isEmpty() ? title
                                 : title + QStringLiteral(" · ") + UpdateWords::contentType(contentType);
}

QString writtenWords(qint64 ms)
{
    return QDateTime::fromMSecsSinceEpoch(ms).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

QString noUndoWords(NoUndo why)
{
    switch (why) {
    case NoUndo::NoHistory:
        return UndoPrompt::tr(
            "The nodes keep no earlier versions, so nothing can be undone. Started with --history 16, "
            "they keep the versions that are replaced from then on.");
    case NoUndo::NeverWritten:
        return UndoPrompt::tr("No replica holds or remembers a version of this key.");
    case NoUndo::NothingReplaced:
        return UndoPrompt::tr("The last write replaced no value.");
    case NoUndo::NotKept:
        return UndoPrompt::tr(
            "The history does not keep the value that the last write replaced. That value was too "
            "large or too old, or was replaced while no history was kept.");
    case NoUndo::Ambiguous:
        return UndoPrompt::tr(
            "It is not clear which value was replaced last. Choose the value to bring back.");
    case NoUndo::TooLarge:
        break;
    }
    return UndoPrompt::tr("The key has more siblings than one read returns. Resolve the conflict first.");
}

std::optional<QByteArray> soleValueOf(const ClientValue& present)
{
    const bool hasOne = present.siblings.size() == 1 && !present.siblings.first().deleted;
    return hasOne ? std::optional(present.siblings.first().value) : std::nullopt;
}

// Versions of a document usually begin alike, so a row shows where its value differs from the present one.
QString rowText(const QByteArray& value, const std::optional<QByteArray>& present)
{
    constexpr int room = 48;
    if (!present || !isUtf8(value) || !isUtf8(*present))
        return visibleBytes(value.left(bytesInRow));
    return excerptsOf(value, {*present}, room).first().text;
}

} // namespace

UndoPrompt::UndoPrompt(Key key, Session& session, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_key(std::move(key))
    , m_session(session)
    , m_state(makeParagraph({}, QStringLiteral("body"), this, "undoState"))
    , m_problem(makeParagraph({}, QStringLiteral("warning"), this, "undoProblem"))
    , m_presentClocks(new ClockTable(theme, this))
    , m_details(new DetailsLink(tr("Exact dots and actors"), this))
    , m_clockColumn(new ClockDelegate(theme, this))
    , m_versions(
          new TextTable(theme, {{tr("Version"), 130}, {tr("Written"), 160}, {tr("Earlier value")}}, this))
    , m_difference(new DiffView(theme, this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("History and undo"));
    resize(1040, 640);
    auto* title = new ElidedLabel(QStringLiteral("title"), this);
    title->setWhole(visibleBytes(m_key.bytes()));
    m_problem->hide();
    m_versions->setObjectName(QStringLiteral("earlierValues"));
    m_versions->setAccessibleName(tr("Earlier versions"));
    m_versions->setItemDelegateForColumn(0, m_clockColumn);
    m_difference->setObjectName(QStringLiteral("undoDifference"));
    m_presentClocks->setForm(ClockTable::Form::OneLine);
    m_details->setAutoDefault(false);
    auto* head = new QHBoxLayout;
    head->addWidget(title, 1);
    head->addWidget(m_presentClocks);
    head->addWidget(m_details);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addLayout(head);
    layout->addWidget(m_state);
    layout->addWidget(m_versions, 1);
    layout->addWidget(m_difference, 2);
    layout->addWidget(m_problem);
    layout->addLayout(buildButtons());
    connect(m_versions, &TextTable::chosen, this, &UndoPrompt::showChoice);
    connect(m_details, &QPushButton::toggled, this, &UndoPrompt::showVersions);
    m_versions->setFocus();
    read();
}

// No button is the default, so that Return in the table neither writes nor closes.
QLayout* UndoPrompt::buildButtons()
{
    m_write = makeButton(tr("Write the earlier value"), this, "writeUndo");
    m_write->setShortcut(QKeySequence(tr("Ctrl+Return")));
    m_write->setToolTip(plainToolTip(tr("Write the earlier value (Ctrl+Return)")));
    connect(m_write, &QPushButton::clicked, this, &UndoPrompt::write);
    auto* buttons = new DialogButtons(this, tr("Close"));
    buttons->addMain(m_write);
    buttons->pressOnReturn(nullptr);
    return buttons;
}

void UndoPrompt::read()
{
    m_past.reset();
    m_state->setText(tr("Reading…"));
    showChoice();
    const auto take = [this](const ClientResult<ClientValue>& present) {
        if (present)
            return askHistories(*present);
        m_state->setText(tr("The key cannot be read, so nothing can be undone now."));
        showProblem(visibleText(present.error().message));
    };
    NodeClientPort port(clientFor(m_key, m_session.source(), m_session.facts()));
    m_session.source().backgroundReads().read(port, {.key = m_key}, take).release()->setParent(this);
}

// An unreachable replica is not asked, because it may be frozen and keep the prompt waiting.
void UndoPrompt::askHistories(const ClientValue& present)
{
    const ClusterFacts& facts = m_session.facts();
    MemberList asked;
    m_silent.clear();
    for (const int index : primariesOf(facts, m_key)) {
        const MemberSnapshot& member = facts.snapshot.members.at(index);
        if (member.reachable)
            asked.append(member);
        else
            m_silent.append(member.name);
    }
    if (asked.isEmpty())
        return m_state->setText(tr("No replica of this key can be reached, so its history is not known."));
    const auto take = [this, present](const MemberAnswers<ClientKeyHistory>& answers) {
        for (const auto& [member, history] : answers) {
            if (!history)
                m_silent.append(member);
        }
        const QList<ClientKeyHistory> heard = successesOf(answers);
        if (heard.isEmpty())
            return m_state->setText(tr("No replica of this key answers, so its history is not known."));
        m_past = keyPastOf(present, heard);
        showPast();
    };
    m_session.source().askReachable<ClientKeyHistory>(
        asked, this,
        [this](NodeClient& member, QObject* context, auto done) { member.history(m_key, context, done); },
        take);
}

void UndoPrompt::showVersions()
{
    if (!m_past)
        return;
    const ClusterFacts& facts = m_session.facts();
    const QList<ClientSibling>& present = m_past->present.siblings;
    const KeyClocks clocks =
        clocksOnCluster(m_key, {.history = m_past->versions, .copies = {present}}, facts);
    QList<TextRow> rows;
    for (const ClientVersion& version : earlierValues(*m_past)) {
        const ShownClock clock = m_details->isChecked() ? ShownClock() : clocks.of(version.dot);
        rows.append({version.dot.toUtf8(),
                     {{clock.isEmpty() ? dotWords(facts, version.dot) : spokenClock(clock)},
                      {writtenWords(version.writtenMs), FontRole::Secondary},
                      {rowText(version.value, soleValueOf(m_past->present)), FontRole::Mono}}});
    }
    m_clockColumn->setClocks(clocks.byDot().values());
    m_versions->setRows(rows);
    QList<ClockRow> now;
    for (const ClientSibling& sibling : present)
        now.append({now.isEmpty() ? tr("Now") : tr("and"), clocks.of(sibling.dot),
                    aheadWords(clocks.of(sibling.dot))});
    m_presentClocks->setRows(now);
    showDifference();
}

void UndoPrompt::showPast()
{
    showVersions();
    m_versions->setEmptyText(tr("The history has no earlier value."));
    const auto last = lastReplacedValue(*m_past);
    if (!chosenVersion())
        m_versions->choose(last ? last->dot.toUtf8() : QByteArray());
    QString state = !last ? noUndoWords(last.error())
                    : m_past->present.siblings.isEmpty()
                        ? tr("The delete replaced the value of %1. An undo writes the chosen value again, as "
                             "a new version.")
                              .arg(writtenWords(last->writtenMs))
                        : tr("The last write replaced the value of %1. An undo writes the chosen value "
                             "again, as a new version.")
                              .arg(writtenWords(last->writtenMs));
    if (!m_silent.isEmpty())
        state += QLatin1Char(' ') + tr("The history of %1 is missing.").arg(listed(m_silent, tr("and")));
    m_state->setText(state);
    showChoice();
}

std::optional<ClientVersion> UndoPrompt::chosenVersion() const
{
    for (const ClientVersion& version : m_past ? earlierValues(*m_past) : QList<ClientVersion>()) {
        if (version.dot.toUtf8() == m_versions->chosenId())
            return version;
    }
    return std::nullopt;
}

void UndoPrompt::showDifference()
{
    QStringList titles;
    QList<PartContent> values;
    for (const ClientSibling& sibling : m_past ? m_past->present.siblings : QList<ClientSibling>()) {
        const QString version = m_details->isChecked() ? dotWords(m_session.facts(), sibling.dot)
                                                       : writtenWords(sibling.writtenMs);
        titles += titleWithType((sibling.deleted ? tr("Now deleted · %1") : tr("Now · %1")).arg(version),
                                sibling.contentType);
        values += sibling.deleted ? PartContent() : sibling.value;
    }
    if (m_past && values.isEmpty()) {
        titles += tr("Now the key has no value");
        values += PartContent();
    }
    if (const std::optional<ClientVersion> earlier = chosenVersion()) {
        titles += titleWithType(tr("Would be written"), earlier->contentType);
        values += PartContent(earlier->value);
    }
    m_difference->setValues(titles, values);
}

void UndoPrompt::showChoice()
{
    const std::optional<ClientVersion> earlier = chosenVersion();
    showDifference();
    m_write->setText(earlier && earlier->ttl.count() > 0
                         ? tr("Write the earlier value, for %1").arg(ttlText(earlier->ttl))
                         : tr("Write the earlier value"));
    setAllowed(m_write, whyNotWrite(m_session.source(), m_key.bytes()),
               earlier && m_past->present.siblingsLeft == 0);
}

void UndoPrompt::write()
{
    // The shortcut clicks after a short delay, even if the button was disabled meanwhile.
    const std::optional<ClientVersion> earlier = chosenVersion();
    if (!earlier)
        return;

    const KeyPast past = *std::exchange(m_past, std::nullopt);
    m_write->setEnabled(false);
    m_state->setText(tr("Writing…"));
    showProblem({});
    m_session.writer().restore(m_key, past, *earlier, this, [this](const ClientResult<ClientValue>& written) {
        if (written)
            return accept();
        showProblem(written.error().word == ErrorWord::PreconditionFailed
                        ? tr("The key has changed meanwhile, so nothing was written. Look at its "
                             "present value first.")
                        : visibleText(written.error().message));
        read();
    });
}

void UndoPrompt::showProblem(const QString& problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
}

} // namespace ringmaster
