// SPDX-License-Identifier: GPL-3.0-or-later
// Random acts in the forms and the editor, on real nodes, beside a second writer. No value, content type or
// TTL of an ordinary or a strict key may change unless the screen has announced it, and no unsaved text may
// vanish without a question.
//
// RINGMASTER_SEED and RINGMASTER_ACTS choose another run. The window also reads on timers, so two runs with
// one seed may part; a failure prints the acts that led to it.
#include "tests/support/hosted_node.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/test_seed.h"
#include "tests/ui/editor_user.h"
#include "tests/ui/forms_user.h"
#include "tests/ui/screenshots.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/session/session.h"

#include <QStackedWidget>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype actsPrinted = 30;

int numberFromEnvironment(const char* name, int otherwise)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
}

} // namespace

class AnnouncedChangesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup();
    void nothingChangesUnannounced();
    void nothingIsLostWithDeadNodesAndFullDisks();

private:
    enum class Outage { DeadNodes, FullDisks };

    void openWindow(int replicas);
    Announced actAtRandom();
    Announced actOfUser();
    QString problemAfter(const Announced& announced);
    void check(const Announced& announced);
    void setOutage(Outage outage, const QStringList& nodes, bool isOn);

    QTemporaryDir m_folder;
    std::unique_ptr<HostedNode> m_node;
    std::unique_ptr<KeyModel> m_model;
    std::unique_ptr<ClusterSource> m_source;
    std::unique_ptr<Session> m_session;
    Theme m_theme{ThemeMode::Light};
    // As in the main window, the forms and the editor are on different pages.
    std::unique_ptr<QStackedWidget> m_window;
    std::optional<FormsUser> m_formsUser;
    std::optional<EditorUser> m_editorUser;
    QMap<QString, int> m_changes; // by the beginning of the sentence
    QStringList m_log;
};

void AnnouncedChangesTest::cleanup()
{
    m_formsUser.reset();
    m_editorUser.reset();
    m_window.reset();
    if (m_source->managesProcesses()) {
        m_source->stopAll();
        QTRY_COMPARE(m_source->phase(), ClusterSource::Phase::Stopped);
    }
    m_session.reset();
    m_source.reset();
    m_node.reset();
    m_changes.clear();
    m_log.clear();
}

void AnnouncedChangesTest::openWindow(int replicas)
{
    m_session = std::make_unique<Session>(*m_source);
    Session& session = *m_session;

    auto* forms = new FormsPanel(session.port(), m_theme, new QWidget);
    forms->follow(session);
    connect(forms, &FormsPanel::keyShown, &session, &Session::selectRead);
    connect(&session, &Session::factsChanged, forms, [forms, &session] { forms->setFacts(session.facts()); });
    connect(&session, &Session::selectionChanged, forms, [forms, &session, last = Selection()]() mutable {
        if (std::exchange(last, session.selection()) != session.selection() && session.selectedKey())
            forms->offerKey(QString::fromUtf8(session.selectedKey()->bytes()));
    });
    auto* editor = new KeyEditor(session, m_theme);

    m_window = std::make_unique<QStackedWidget>();
    m_window->addWidget(forms);
    m_window->addWidget(editor);
    m_theme.applyTo(m_window.get());
    m_window->resize(400, 694);
    m_window->show();
    m_source->start();
    QTRY_VERIFY_WITH_TIMEOUT(session.facts().availability.isWhole() &&
                                 std::ssize(session.facts().ring.hashRing().nodes()) == replicas,
                             2 * patienceMs);
    const quint32 seed = testSeed();
    m_model = std::make_unique<KeyModel>(session.facts().member(u"n1"_s)->url(), replicas, seed);
    m_formsUser.emplace(*forms, *m_model);
    m_editorUser.emplace(*editor, session, *m_model);
}

Announced AnnouncedChangesTest::actAtRandom()
{
    if (m_model->below(10) == 0) {
        const QString key = m_model->anyKey();
        m_formsUser->noteChange(key);
        return {u"the second writer "_s + m_model->interfere(key)};
    }
    return actOfUser();
}

Announced AnnouncedChangesTest::actOfUser()
{
    const int dice = m_model->below(18);
    const QString key = m_model->anyKey();
    if (m_editorUser->question() != nullptr)
        return m_editorUser->act();
    if (dice < 1) {
        m_window->setCurrentIndex(1 - m_window->currentIndex());
        return {u"changes the page"_s};
    }
    if (dice < 3) {
        m_session->select(KeyModel::keyOf(key));
        return {u"selects "_s + key};
    }
    return m_window->currentIndex() == 0 ? m_formsUser->act() : m_editorUser->act();
}

QString AnnouncedChangesTest::problemAfter(const Announced& announced)
{
    QMap<QString, ModelChange> changes;
    for (const QString& key : KeyModel::keys())
        changes.insert(key, m_model->look(key));
    const bool isRenamed = !announced.oldName.isEmpty() && announced.oldName != announced.key &&
                           !changes.value(announced.key).isEmpty();
    if (isRenamed) {
        const ModelChange old = changes.take(announced.oldName);
        if (old.versions > 0)
            return announced.oldName + u" still has a value."_s;
        changes[announced.key].removed += old.removed;
        m_formsUser->noteChange(announced.oldName);
    }
    for (const auto& [key, change] : changes.asKeyValueRange()) {
        if (key != announced.key && !change.isEmpty())
            return key + u" has changed, and nothing has announced that."_s;
        if (key != announced.key)
            continue;
        if (!change.isEmpty()) {
            m_formsUser->noteChange(key);
            ++m_changes[announced.sentence.section(u' ', 0, announced.sentence.startsWith(u"Save") ? 1 : 0)];
            m_changes[u"of a strict key"_s] += KeyModel::isStrict(key) ? 1 : 0;
        }
        for (const ClientSibling& version : change.added) {
            if (!KeyModel::belongsTo(key, version))
                return key + u" has got the value, the type or the TTL of another key."_s;
        }
        if (const QString problem = announced.check(change); !problem.isEmpty())
            return problem;
    }
    return m_formsUser->problem() + m_editorUser->problem();
}

void AnnouncedChangesTest::check(const Announced& announced)
{
    m_log.append(u"%1 %2 %3"_s.arg(announced.act, announced.key, announced.sentence));
    m_changes[u"refused by a strict key"_s] += announced.act.endsWith(u"by the strict key") ? 1 : 0;
    const bool mustSucceed = !m_source->managesProcesses();
    const QString problem =
        announced.hasFailed && mustSucceed ? u"The write has failed."_s : problemAfter(announced);
    if (problem.isEmpty())
        return;
    keepScreenshot(*m_window, u"unannounced-change"_s);
    for (const QString& line : m_log.last(std::min(actsPrinted, m_log.size())))
        qInfo().noquote() << line;
    QFAIL(qPrintable(problem));
}

void AnnouncedChangesTest::nothingChangesUnannounced()
{
    m_node = std::make_unique<HostedNode>(u"n1"_s, QStringList(), [](NodeHostOptions& options, MemoryStore&) {
        options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
        options.node.strict = *StrictPrefixes::from({KeyModel::strictPrefix});
    });
    m_source = std::make_unique<RemoteSource>(QUrl(u"http://127.0.0.1:%1"_s.arg(m_node->httpPort())));
    openWindow(1);
    for (int acts = numberFromEnvironment("RINGMASTER_ACTS", 1000); acts > 0 && !QTest::currentTestFailed();
         --acts)
        check(actAtRandom());
    keepScreenshot(*m_window, u"announced-changes"_s);
    qInfo() << "changes:" << m_changes;
    for (const QString& word : {u"Keeps"_s, u"Replaces"_s, u"Makes"_s, u"Save replaces"_s,
                                u"of a strict key"_s, u"refused by a strict key"_s})
        QVERIFY2(m_changes.value(word) > 0, qPrintable(u"The run has had no write like: "_s + word));
}

void AnnouncedChangesTest::setOutage(Outage outage, const QStringList& nodes, bool isOn)
{
    m_log.append(u"%1 %2: %3"_s.arg(isOn ? u"begins"_s : u"ends"_s,
                                    outage == Outage::DeadNodes ? u"dead nodes"_s : u"full disks"_s,
                                    nodes.join(u' ')));
    for (const QString& node : nodes) {
        const QJsonObject disk{{u"disk"_s, QJsonObject{{u"full"_s, isOn}}}};
        if (outage == Outage::FullDisks)
            m_source->clientOf(node).post(u"/api/v1/faults"_s, disk, this, [](const auto&) {});
        else if (isOn)
            m_source->act(node, NodeAct::Kill);
        else
            m_source->act(node, NodeAct::Restart);
    }
    const auto isShown = [&](const MemberSnapshot& member) {
        const bool works = member.reachable && member.takesWrites && member.cannotReach.isEmpty();
        return nodes.contains(member.name) && isOn ? !works : works;
    };
    QVERIFY(
        KeyModel::waitFor([&] { return std::ranges::all_of(m_session->facts().snapshot.members, isShown); }));
}

// The second client needs all nodes, so an outage ends after the user's first write.
void AnnouncedChangesTest::nothingIsLostWithDeadNodesAndFullDisks()
{
    constexpr int actsBetween = 20;
    constexpr int mostActsInOutage = 60;
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.basePort = spec.peerBasePort = 0;
    spec.extraArguments = {u"--strict="_s + QLatin1String(KeyModel::strictPrefix)};
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    openWindow(spec.nodes);
    const int rounds = numberFromEnvironment("RINGMASTER_ACTS", 1000) / 125;
    int failed = 0;
    for (int round = 0; round < rounds && !QTest::currentTestFailed(); ++round) {
        for (int act = 0; act < actsBetween && !QTest::currentTestFailed(); ++act)
            check(actAtRandom());
        const Outage outage = round % 2 == 0 ? Outage::DeadNodes : Outage::FullDisks;
        const QStringList nodes = QStringList{u"n2"_s, u"n3"_s}.mid(m_model->below(4) == 0 ? 1 : 0);
        setOutage(outage, nodes, true);
        Announced announced;
        for (int act = 0; act < mostActsInOutage && announced.key.isEmpty(); ++act) {
            announced = actOfUser();
            m_log.append(announced.act);
        }
        setOutage(outage, nodes, false);
        check(announced);
        failed += announced.hasFailed ? 1 : 0;
    }
    qInfo() << "changes:" << m_changes << "failed in an outage:" << failed;
    QVERIFY(failed > 0);
}

QTEST_MAIN(AnnouncedChangesTest)
#include "announced_changes_test.moc"
