// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/changes/changes_page.h"

#include "nodecore/admin/servers/job_request.h"
#include "ui/pages/changes/change_pane.h"
#include "ui/session/change_log_size.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/command/command_link.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QLabel>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds gatherChangesFor{200};
constexpr std::chrono::seconds retryWatchAfter{2};
constexpr qsizetype previewedBytes = 120;

TextRow changeRow(const WatchedWrite& write)
{
    const ClientSibling& version = write.version;
    const QString value = !version.deleted ? visibleBytes(version.value.left(previewedBytes))
                          : write.isExpiry ? ChangesPage::tr("expired")
                                           : ChangesPage::tr("deleted");
    return {RecentChanges::idOf(write),
            {{.text = QDateTime::fromMSecsSinceEpoch(version.writtenMs).toString(u"HH:mm:ss.zzz"_s),
              .font = FontRole::Secondary,
              .number = version.writtenMs},
             {visibleBytes(write.key.left(previewedBytes)), FontRole::Mono},
             {write.isSuperseded ? ChangesPage::tr("(already replaced) %1").arg(value) : value,
              version.deleted ? FontRole::Secondary : FontRole::Mono}}};
}

} // namespace

PageSpec changesPage()
{
    return {
        .id = u"changes"_s,
        .name = ChangesPage::tr("Changes"),
        .shortcut = QKeySequence(ChangesPage::tr("Ctrl+Shift+C")),
        .width = PageWidth::Whole,
        .make = makePage<ChangesPage>,
    };
}

ChangesPage::ChangesPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_prefix(new QLineEdit(this))
    , m_pause(makeButton(tr("Pause"), this, "pauseChanges"))
    , m_settings(makeButton(tr("Turn the log on…"), this, "turnLogOn"))
    , m_state(makeParagraph({}, u"secondary"_s, this, "changesState"))
    , m_table(new TextTable(context.theme, {{tr("Written"), 110}, {tr("Key")}, {tr("Value")}}, this))
    , m_pane(new ChangePane(context, this))
{
    build();
    m_soon.setSingleShot(true);
    m_soon.setInterval(gatherChangesFor);
    m_retry.setSingleShot(true);
    m_retry.setInterval(retryWatchAfter);
    connect(&m_soon, &QTimer::timeout, this, &ChangesPage::showChanges);
    connect(&m_retry, &QTimer::timeout, this, &ChangesPage::follow);
    connect(&context.session, &Session::factsChanged, this, &ChangesPage::follow);
    connect(m_prefix, &QLineEdit::textChanged, this, &ChangesPage::restart);
    connect(m_settings, &QPushButton::clicked, this, [this] {
        m_context.askJob({.kind = JobKind::Configure, .settings = {{u"change-log"_s, changeLogSize}}});
    });
    connect(m_pause, &QPushButton::toggled, this, [this](bool isPaused) {
        m_pause->setText(isPaused ? tr("Go on") : tr("Pause"));
        isPaused ? stop() : follow();
        showChanges();
    });
    connect(m_table, &TextTable::chosen, this, &ChangesPage::showChange);
}

void ChangesPage::build()
{
    m_prefix->setObjectName(u"changesPrefix"_s);
    m_prefix->setProperty("data", u"true"_s);
    m_prefix->setPlaceholderText(tr("Keys that begin with…"));
    m_prefix->setAccessibleName(tr("Prefix"));
    m_pause->setCheckable(true);
    m_table->allowSorting();
    m_table->setAccessibleName(tr("Changes"));
    const auto arguments = [this] {
        const QString prefix = m_prefix->text();
        return prefix.isEmpty() ? QStringList{u"watch"_s} : QStringList{u"watch"_s, u"--prefix="_s + prefix};
    };
    auto* head = new QHBoxLayout;
    head->addWidget(m_prefix, 1);
    head->addWidget(m_settings);
    head->addWidget(m_pause);
    head->addWidget(new CommandLink(m_context.session.source(), arguments, this));
    auto* list = new QVBoxLayout;
    list->addLayout(head);
    list->addWidget(m_table, 1);
    list->addWidget(m_state);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 8);
    layout->setSpacing(8);
    layout->addLayout(list, 2);
    layout->addWidget(m_pane, 3);
    orderTabsAsLaidOut(this);
    forwardFocus(this, m_prefix);
}

void ChangesPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    follow();
    showChanges();
}

void ChangesPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    stop();
}

void ChangesPage::follow()
{
    const ClusterSnapshot& cluster = m_context.session.facts().snapshot;
    const QList<QUrl> nodes = m_context.session.source().client().nodes();
    if (m_watch || !isVisible() || m_pause->isChecked() || m_retry.isActive() || nodes.isEmpty())
        return;
    m_silent.clear();
    m_watch = std::make_unique<ClusterWatch>(ClusterWatch::Options{.nodes = nodes,
                                                                   .members = cluster.members,
                                                                   .cluster = cluster.cluster,
                                                                   .prefix = m_prefix->text().toUtf8(),
                                                                   .position = m_position,
                                                                   .lookBack = RecentChanges::mostChanges});
    const auto on = [this](auto signal, auto take) {
        connect(m_watch.get(), signal, this, take);
        connect(m_watch.get(), signal, this, [this] {
            if (!m_soon.isActive())
                m_soon.start();
        });
    };
    on(&ClusterWatch::started, [this](int answering) {
        m_hasStarted = answering > 0;
        if (m_hasStarted)
            m_refusal.clear();
    });
    on(&ClusterWatch::writesCame, [this](const QString& node, const QList<WatchedWrite>& writes) {
        for (const WatchedWrite& write : writes)
            m_changes.add(write, node, QDateTime::currentMSecsSinceEpoch());
    });
    on(&ClusterWatch::gapFound, [this](const QString& node) { m_gap = node; });
    on(&ClusterWatch::nodeFailed, [this](const QString& node) { m_silent.insert(node); });
    on(&ClusterWatch::nodeReturned, [this](const QString& node) {
        m_silent.remove(node);
        m_hasStarted = true;
        m_refusal.clear();
    });
    on(&ClusterWatch::refused, [this](const ClientError& error) { takeRefusal(error); });
}

void ChangesPage::stop()
{
    if (!m_watch)
        return;
    m_position = m_watch->position();
    m_watch->disconnect(this);
    m_watch->setParent(this);
    m_watch.release()->deleteLater(); // one of its signals may be running
}

void ChangesPage::restart()
{
    stop();
    const QByteArray prefix = m_prefix->text().toUtf8();
    // The list lacks the keys that a wider prefix adds, so it begins anew.
    const bool isNarrower = prefix.startsWith(std::exchange(m_listedPrefix, prefix));
    if (isNarrower) {
        m_changes.keepOnly(prefix);
    } else {
        m_changes = {};
        m_position = {};
        m_gap.clear();
    }
    if (m_changes.find(m_table->chosenId()) == nullptr)
        m_table->choose({}); // the pane must not go on showing a key of another prefix
    follow();
    showChanges();
}

void ChangesPage::takeRefusal(const ClientError& error)
{
    // A local cluster has no users, so its nodes forbid a watch only if they keep no log.
    const bool isLogOff = error.word == ErrorWord::Forbidden && m_context.session.source().isLocal();
    m_refusal = isLogOff ? tr("The change log is off. Turning it on restarts the nodes.") : error.message;
    stop();
    m_retry.start();
    showChanges();
}

QString ChangesPage::stateWords() const
{
    if (!m_refusal.isEmpty())
        return m_refusal;
    const auto shown = static_cast<qint64>(m_changes.latestFirst().size());
    const QString count = counted(shown, tr("change"), tr("changes"));
    QStringList words{m_pause->isChecked() ? tr("Paused")
                      : m_hasStarted       ? tr("Following")
                                           : tr("Connecting"),
                      shown < m_changes.addedCount() ? tr("the latest %1").arg(count) : count};
    QStringList silent = m_silent.values();
    silent.sort();
    if (!silent.isEmpty())
        words += tr("no changes come from %1").arg(listed(silent, tr("and")));
    if (!m_gap.isEmpty())
        words += tr("changes of %1 were missed").arg(m_gap);
    return words.join(u" · "_s);
}

void ChangesPage::showChange(const QByteArray& id)
{
    if (const WatchedWrite* write = m_changes.find(id))
        m_pane->showWrite(*write, m_changes.earlierChangeOfKey(*write));
}

void ChangesPage::showChanges()
{
    QList<TextRow> rows;
    for (const WatchedWrite& write : m_changes.latestFirst())
        rows += changeRow(write);
    const QString none =
        m_listedPrefix.isEmpty() || !m_hasStarted
            ? tr("There is no recent change.")
            : tr("None of the latest %1 changes has this prefix.").arg(RecentChanges::mostChanges);
    m_table->setEmptyText(m_refusal.isEmpty() ? none + tr(" Writes and deletes appear here as they happen.")
                                              : m_refusal);
    m_table->setRows(rows);
    if (m_table->chosenId().isEmpty() && !rows.isEmpty()) {
        m_table->choose(rows.first().id);
        showChange(rows.first().id);
    }
    m_pane->setVisible(!rows.isEmpty() && !m_table->chosenId().isEmpty());
    m_settings->setVisible(!m_refusal.isEmpty() && m_context.session.source().managesProcesses());
    m_state->setText(stateWords());
    setLook(m_state, "role", m_refusal.isEmpty() ? u"secondary"_s : u"warning"_s);
}

} // namespace ringmaster
