// SPDX-License-Identifier: GPL-3.0-or-later
// Every page and prompt in a made-up language whose texts are marked and 40 % longer: fails on texts that
// cannot be translated, and on texts for which there is no room.
#include "nodecore/admin/servers/supervisor.h"
#include "nodecore/base/build.h"
#include "tests/support/patience.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/pseudo_locale.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/sample_servers.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/help_sheets.h"
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTest>
#include <QTextDocumentFragment>

using namespace ringmaster;

namespace {

// Removes what is data or comes from a node.
QString withoutData(QString text, const QStringList& data)
{
    for (const QString& part : data)
        text.remove(part);
    static const QRegularExpression names(QStringLiteral(
        "\\bn[0-9]+\\b|[0-9a-f]{6,}|127\\.0\\.0\\.1|\\b(Ctrl|Shift|Alt|Del|ringctl)\\b|F[0-9]"));
    return text.remove(names);
}

bool hasWords(const QString& text)
{
    static const QRegularExpression word(QStringLiteral("\\p{L}{2,}"));
    return word.match(text).hasMatch();
}

QStringList textsOf(const QWidget* widget)
{
    QStringList texts{widget->accessibleName(),
                      QTextDocumentFragment::fromHtml(widget->toolTip()).toPlainText()};
    if (const auto* elided = qobject_cast<const ElidedLabel*>(widget))
        texts.append(elided->whole());
    else if (const auto* label = qobject_cast<const QLabel*>(widget))
        texts.append(label->text());
    if (const auto* button = qobject_cast<const QAbstractButton*>(widget))
        texts.append(button->text());
    if (const auto* field = qobject_cast<const QLineEdit*>(widget))
        texts.append(field->placeholderText());
    if (const auto* header = qobject_cast<const QHeaderView*>(widget)) {
        for (int i = 0; i < header->count(); ++i)
            texts.append(header->model()->headerData(i, header->orientation()).toString());
    } else if (const auto* view = qobject_cast<const QAbstractItemView*>(widget); view && view->model()) {
        for (int row = 0; row < std::min(20, view->model()->rowCount()); ++row)
            texts.append(view->model()->index(row, 0).data(Qt::AccessibleTextRole).toString());
    }
    for (const QAction* action : widget->actions())
        texts.append(action->text());
    return texts;
}

bool isCut(const QWidget* widget)
{
    constexpr int slack = 1;
    if (const auto* scroll = qobject_cast<const QScrollArea*>(widget); scroll && scroll->widget())
        return scroll->widget()->width() > scroll->viewport()->width() + slack;
    if (qobject_cast<const ElidedLabel*>(widget))
        return false; // its tool tip has the whole text
    const auto* label = qobject_cast<const QLabel*>(widget);
    if (label && label->wordWrap())
        return label->heightForWidth(label->width()) > label->height() + slack;
    if (const auto* field = qobject_cast<const QLineEdit*>(widget))
        return field->text().isEmpty() &&
               field->fontMetrics().horizontalAdvance(field->placeholderText()) > field->width() - 18;
    const auto* button = qobject_cast<const QAbstractButton*>(widget);
    const bool hasText = (label && !label->text().isEmpty()) || (button && !button->text().isEmpty());
    return hasText && widget->sizeHint().width() > widget->width() + slack;
}

} // namespace

class TextsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void everyPageSpeaksTheLanguageOfTheUser_data();
    void everyPageSpeaksTheLanguageOfTheUser();
    void secondViewsSpeakTheLanguageOfTheUser();
    void aClusterOnServersSpeaksTheLanguageOfTheUser();
    void everyPromptSpeaksTheLanguageOfTheUser_data();
    void everyPromptSpeaksTheLanguageOfTheUser();
    void aboutNamesTheVersionAndTheBuild();
    void theFormsSpeakTheLanguageOfTheUser();
    void aDraftSpeaksTheLanguageOfTheUser();

private:
    // Lists what is wrong with the visible texts, one a line. Waits a moment, because answers may still
    // arrive and layouts follow them in the next turn.
    QString lastingProblemsIn(QWidget& window) const;
    QString problemsIn(QWidget& window) const;

    PseudoLocale m_locale;
    FakeSource m_source;
    QStringList m_data;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void TextsTest::initTestCase()
{
    QCoreApplication::installTranslator(&m_locale);
    m_source.nowSnapshot = sample::snapshot();
    m_source.nowSnapshot.members[2].reachable = false;
    for (int i = 1; i <= 3; ++i)
        m_source.nowProcesses.append({.node = QStringLiteral("n%1").arg(i),
                                      .state = ProcessState::Serving,
                                      .httpAddress = QStringLiteral("127.0.0.1:%1").arg(8100 + i)});
    m_source.nowProcesses[2].state = ProcessState::Died;
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_window = std::make_unique<MainWindow>(m_source, *m_theme);
    m_window->resize(1440, 900);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    // What nodecore says is in English.
    const Availability& availability = m_window->session().facts().availability;
    m_data = {availability.sentence,   availability.headline,       m_source.place(),
              QStringLiteral("demo"),  QStringLiteral("cart:4711"), QStringLiteral("Ringmaster"),
              QStringLiteral("READY"), QStringLiteral("ringctl")};
    const auto keepMessage = [this](const ClientResult<QJsonObject>& answer) {
        if (!answer)
            m_data.prepend(answer.error().message); // a longer one may contain a shorter one
    };
    const qsizetype known = m_data.size();
    m_source.nobody.json(QStringLiteral("/"), this, keepMessage);
    m_source.nobody.post(QStringLiteral("/"), {}, this, keepMessage);
    QTRY_COMPARE(m_data.size(), known + 2);
}

void TextsTest::cleanupTestCase()
{
    m_window.reset();
    QCoreApplication::removeTranslator(&m_locale);
}

QString TextsTest::lastingProblemsIn(QWidget& window) const
{
    QCoreApplication::processEvents();
    QString problems;
    std::ignore = QTest::qWaitFor(
        [&] {
            problems = problemsIn(window);
            return problems.isEmpty();
        },
        patienceMs);
    return problems;
}

QString TextsTest::problemsIn(QWidget& window) const
{
    QStringList problems;
    QList<QWidget*> widgets = window.findChildren<QWidget*>();
    widgets.prepend(&window);
    for (const QWidget* widget : std::as_const(widgets)) {
        if (!widget->isVisible())
            continue;
        for (const QString& text : textsOf(widget)) {
            if (hasWords(withoutData(PseudoLocale::untranslated(text), m_data)))
                problems.append(QStringLiteral("not translated: ") + text);
        }
        if (isCut(widget))
            problems.append(QStringLiteral("cut: ") + textsOf(widget).join(QLatin1Char(' ')).trimmed());
    }
    problems.removeDuplicates();
    return problems.join(QLatin1Char('\n'));
}

void TextsTest::everyPageSpeaksTheLanguageOfTheUser_data()
{
    QTest::addColumn<QString>("page");
    for (const PageSpec& page : allPages())
        QTest::newRow(qPrintable(page.id)) << page.id;
}

void TextsTest::everyPageSpeaksTheLanguageOfTheUser()
{
    QFETCH(QString, page);
    m_window->openPage(page);
    for (const Selection& selection :
         {Selection(), Selection(SelectedNode{QStringLiteral("n3")}), Selection(SelectedRange{Slot{100}}),
          Selection(*Key::fromBytes("cart:4711"))}) {
        m_window->session().select(selection);
        const QString problems = lastingProblemsIn(*m_window);
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }
    keepScreenshot(*m_window, QStringLiteral("pseudo-") + page);
}

void TextsTest::secondViewsSpeakTheLanguageOfTheUser()
{
    for (const auto& [page, subject] :
         {std::pair{"dashboard", ":keys"}, std::pair{"replicas", "cart:4711"}}) {
        m_window->openPage(QString::fromLatin1(page), QString::fromLatin1(subject));
        const QString problems = lastingProblemsIn(*m_window);
        QVERIFY2(problems.isEmpty(), qPrintable(problems));
    }
}

void TextsTest::aClusterOnServersSpeaksTheLanguageOfTheUser()
{
    const ServerFacts servers = sample::servers();
    FakeSource source;
    source.servers = &servers;
    source.nowProcesses = withServing(processesOn(servers.record, servers.servers), source.nowSnapshot);
    MainWindow window(source, *m_theme);
    window.resize(1366, 768);
    window.show();
    const Availability& availability = window.session().facts().availability;
    m_data << availability.sentence << availability.headline << QStringLiteral("Debian")
           << QStringLiteral("db");
    QString problems = lastingProblemsIn(window);
    QVERIFY2(problems.isEmpty(), qPrintable(problems));
    window.findChild<QPushButton*>(QStringLiteral("addServerButton"))->click();
    auto* dialog = window.findChild<QDialog*>(QStringLiteral("jobDialog"));
    dialog->findChild<QPushButton*>(QStringLiteral("jobOptions"))->click();
    problems = lastingProblemsIn(*dialog);
    QVERIFY2(problems.isEmpty(), qPrintable(problems));
}

void TextsTest::everyPromptSpeaksTheLanguageOfTheUser_data()
{
    using Open = std::function<void()>;
    QTest::addColumn<Open>("open");
    QTest::newRow("undo") << Open([this] {
        m_window->session().select(*Key::fromBytes("cart:4711"));
        m_window->findChild<InspectorPanel*>()->openHistory();
    });
    QTest::newRow("keys") << Open([this] { showShortcuts({}, m_window.get()); });
    QTest::newRow("about") << Open([this] { showAbout(m_window.get()); });
    QTest::newRow("close") << Open([this] {
        (new LeavePrompt({{QStringLiteral("n1")}, {QStringLiteral("n2")}, {QStringLiteral("k")}},
                         m_window.get()))
            ->open();
    });
    QTest::newRow("danger") << Open([this] {
        DangerPrompt::ask({}, {QStringLiteral("demo"), 0, true}, m_window.get(), [] {});
    });
}

void TextsTest::everyPromptSpeaksTheLanguageOfTheUser()
{
    QFETCH(std::function<void()>, open);
    open();
    const QList<QDialog*> prompts = m_window->findChildren<QDialog*>();
    QVERIFY(!prompts.isEmpty());
    QTRY_VERIFY(prompts.last()->isVisible());
    const QString problems = lastingProblemsIn(*prompts.last());
    keepScreenshot(*prompts.last(),
                   QStringLiteral("pseudo-prompt-") + QString::fromLatin1(QTest::currentDataTag()));
    delete prompts.last();
    QVERIFY2(problems.isEmpty(), qPrintable(problems));
}

void TextsTest::aboutNamesTheVersionAndTheBuild()
{
    showAbout(m_window.get());
    const std::unique_ptr<QDialog> sheet(m_window->findChild<QDialog*>(QStringLiteral("aboutSheet")));
    QVERIFY(sheet != nullptr);
    QString shown;
    for (const QLabel* label : sheet->findChildren<QLabel*>())
        shown += label->text();
    QVERIFY2(shown.contains(releaseVersion()) && shown.contains(buildName()), qPrintable(shown));
}

void TextsTest::theFormsSpeakTheLanguageOfTheUser()
{
    m_window->openPage(QStringLiteral("live"));
    QTest::mouseClick(m_window->findChild<QPushButton*>(QStringLiteral("writeData")), Qt::LeftButton);
    const QString problems = lastingProblemsIn(*m_window->findChild<FormsPanel*>());
    keepScreenshot(*m_window, QStringLiteral("pseudo-forms"));
    QVERIFY2(problems.isEmpty(), qPrintable(problems));
}

void TextsTest::aDraftSpeaksTheLanguageOfTheUser()
{
    m_source.nobody.plan({}, this, [this](const ClientResult<ClientPlan>& plan) {
        m_data.prepend(plan ? QString() : plan.error().message);
    });
    m_window->openPage(QStringLiteral("plan"), QStringLiteral("join, leave n2, move n1, lose n1"));
    const QString problems = lastingProblemsIn(*m_window);
    keepScreenshot(*m_window, QStringLiteral("pseudo-draft"));
    QVERIFY2(problems.isEmpty(), qPrintable(problems));
}

QTEST_MAIN(TextsTest)
#include "texts_test.moc"
