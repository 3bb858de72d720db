// SPDX-License-Identifier: GPL-3.0-or-later
// Random acts in the forms and the editor, on a real node, beside a second writer. No value or TTL may change
// unless the screen has announced it, and no unsaved text may vanish without a question.
//
// RINGMASTER_SEED and RINGMASTER_ACTS choose another run. The window also reads on timers, so two runs with
// one seed may part; a failure prints the acts that led to it.
#include "tests/support/hosted_node.h"
#include "tests/ui/editor_user.h"
#include "tests/ui/forms_user.h"
#include "tests/ui/screenshots.h"
#include "ui/session/remote_source.h"
#include "ui/session/session.h"

#include <QStackedWidget>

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
    void initTestCase();
    void nothingChangesUnannounced();

private:
    Announced actAtRandom();
    QString problemAfter(const Announced& announced);

    std::unique_ptr<HostedNode> m_node;
    std::unique_ptr<KeyModel> m_model;
    std::unique_ptr<RemoteSource> m_source;
    std::unique_ptr<Session> m_session;
    Theme m_theme{ThemeMode::Light};
    QStackedWidget m_window; // as in the main window, the forms and the editor are on different pages
    std::optional<FormsUser> m_formsUser;
    std::optional<EditorUser> m_editorUser;
    QMap<QString, int> m_changes; // by the beginning of the sentence
};

void AnnouncedChangesTest::initTestCase()
{
    const int seed = numberFromEnvironment("RINGMASTER_SEED", 1);
    qInfo("RINGMASTER_SEED=%d", seed);
    m_node = std::make_unique<HostedNode>(u"n1"_s, QStringList(), [](NodeHostOptions& options, MemoryStore&) {
        options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
    });
    const QUrl url(u"http://127.0.0.1:%1"_s.arg(m_node->httpPort()));
    m_model = std::make_unique<KeyModel>(url, seed);
    m_source = std::make_unique<RemoteSource>(url);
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
    m_formsUser.emplace(*forms, *m_model);
    auto* editor = new KeyEditor(session, m_theme);
    m_editorUser.emplace(*editor, session, *m_model);

    m_window.addWidget(forms);
    m_window.addWidget(editor);
    m_theme.applyTo(&m_window);
    m_window.resize(400, 694);
    m_window.show();
    m_source->start();
    QTRY_VERIFY_WITH_TIMEOUT(session.facts().snapshot.connected && session.facts().availability.isWhole(),
                             KeyModel::patienceMs);
}

Announced AnnouncedChangesTest::actAtRandom()
{
    const int dice = m_model->below(20);
    const QString key = m_model->anyKey();
    if (dice < 2) {
        m_formsUser->noteChange(key);
        return {u"the second writer "_s + m_model->interfere(key)};
    }
    if (m_editorUser->question() != nullptr)
        return m_editorUser->act();
    if (dice < 3) {
        m_window.setCurrentIndex(1 - m_window.currentIndex());
        return {u"changes the page"_s};
    }
    if (dice < 5) {
        m_session->select(KeyModel::keyOf(key));
        return {u"selects "_s + key};
    }
    return m_window.currentIndex() == 0 ? m_formsUser->act() : m_editorUser->act();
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
        }
        for (const ClientSibling& version : change.added) {
            if (!KeyModel::belongsTo(key, version))
                return key + u" has got the value or the TTL of another key."_s;
        }
        if (const QString problem = announced.check(change); !problem.isEmpty())
            return problem;
    }
    return m_formsUser->problem() + m_editorUser->problem();
}

void AnnouncedChangesTest::nothingChangesUnannounced()
{
    QStringList log;
    const int acts = numberFromEnvironment("RINGMASTER_ACTS", 1000);
    for (int act = 1; act <= acts; ++act) {
        const Announced announced = actAtRandom();
        log.append(
            u"%1: %2 %3 %4"_s.arg(QString::number(act), announced.act, announced.key, announced.sentence));
        const QString problem = problemAfter(announced);
        if (problem.isEmpty())
            continue;
        keepScreenshot(m_window, u"unannounced-change"_s);
        for (const QString& line : log.last(std::min(actsPrinted, log.size())))
            qInfo().noquote() << line;
        QFAIL(qPrintable(problem));
    }
    keepScreenshot(m_window, u"announced-changes"_s);
    qInfo() << "changes:" << m_changes;
    for (const QString& word : {u"Keeps"_s, u"Replaces"_s, u"Makes"_s, u"Save replaces"_s})
        QVERIFY2(m_changes.contains(word), qPrintable(u"The run has had no write that says "_s + word));
}

QTEST_MAIN(AnnouncedChangesTest)
#include "announced_changes_test.moc"
