// SPDX-License-Identifier: GPL-3.0-or-later
// The button of a finding is no dead end: its dialog can be accepted, and asks for what the command asks for.
#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/servers/server_shell.h"
#include "ui/flows/servers/job_dialog.h"
#include "ui/flows/servers/job_words.h"

#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

class AbsentServers : public ServerShell {
public:
    Result<QString> run(const ShellCall&) override
    {
        return failure(ErrorCode::Unavailable, u"It is off."_s);
    }
    Result<void> openTunnel(const QString&, const QUrl&, std::stop_token) override { return {}; }
    void closeTunnel(const QUrl&) override {}
    QString jumpHostOf(const QString&, std::stop_token) override { return {}; }
};

QStringList sparesOf(const Remedy& remedy)
{
    const int count = remedy.action == RemedyAction::Adopt ? 1 : sparesFor(remedy);
    return QStringList{u"db6"_s, u"db7"_s}.mid(0, count);
}

void fillIfEmpty(const JobDialog& dialog, const QString& field, const QString& text)
{
    if (auto* line = dialog.findChild<QLineEdit*>(field); line != nullptr && line->text().isEmpty())
        line->setText(text);
}

} // namespace

class RemedyDialogsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theDialogPlansWhatTheCommandPlans_data()
    {
        QTest::addColumn<Remedy>("remedy");
        for (const auto& [action, word] : wordsOf<RemedyAction>) {
            for (const QStringList& targets : {QStringList{u"db4"_s}, QStringList{u"db4"_s, u"db5"_s}}) {
                if (const Remedy remedy{.action = action, .targets = targets}; jobFor(remedy))
                    QTest::newRow(qPrintable(word + u' ' + targets.join(u','))) << remedy;
            }
        }
    }

    void theDialogPlansWhatTheCommandPlans()
    {
        QFETCH(const Remedy, remedy);
        const QTemporaryDir folder;
        JobRequest planned;
        int plans = 0;
        const auto shell = [&](const JobRequest& request) {
            planned = request;
            ++plans;
            return std::make_shared<AbsentServers>();
        };
        QWidget window;
        const JobDialog dialog(
            {.request = jobFor(remedy).value_or(JobRequest()), .folder = folder.path(), .shell = shell},
            m_theme, &window);
        fillIfEmpty(dialog, u"jobCluster"_s, u"shop"_s);
        fillIfEmpty(dialog, u"jobServers"_s, sparesOf(remedy).join(u' '));
        fillIfEmpty(dialog, u"jobBackupFolder"_s, folder.path());
        if (plans == 0)
            dialog.findChild<QPushButton*>(u"proceedJob"_s)->click();
        QCOMPARE(plans, 1);

        QString command = commandFor(remedy).join(u' ');
        for (const QString& word : {u"SPARE"_s, u"SERVER"_s})
            command.replace(word, sparesOf(remedy).join(u','));
        command.replace(u"BACKUPS"_s, folder.path());
        QCOMPARE(jobArguments(planned, {}).join(u' ').remove(u" --name shop"_s), command);
        if (command.contains(u"db4"))
            QVERIFY2(dialog.windowTitle().endsWith(remedy.targets.join(u" and "_s)),
                     qPrintable(dialog.windowTitle()));
    }

    void aRemedyThatMayGiveUpDataSaysWhatItsButtonSaid()
    {
        for (const RemedyAction action :
             {RemedyAction::Rejoin, RemedyAction::Replace, RemedyAction::Reinstall}) {
            const Remedy remedy{.action = action, .targets = {u"db4"_s}};
            const JobWords words = jobWordsOf(jobFor(remedy).value_or(JobRequest()));
            QCOMPARE(words.act, labelFor(remedy));
            QVERIFY(words.isHarmful);
        }
    }

    void theButtonsOfATallDialogStayOnTheScreen()
    {
        const QTemporaryDir folder;
        QWidget window;
        const QRect screen = window.screen()->availableGeometry();
        window.setGeometry(screen.adjusted(0, screen.height() - 520, 0, 0));
        window.show();
        JobDialog dialog({.request = {.kind = JobKind::Create, .rebuilds = true}, .folder = folder.path()},
                         m_theme, &window);
        dialog.show();
        const int folded = dialog.height();
        dialog.findChild<QPushButton*>(u"jobOptions"_s)->click();
        QTRY_VERIFY(dialog.height() > folded);
        QTRY_VERIFY(dialog.geometry().bottom() <= screen.bottom());
    }

private:
    Theme m_theme;
};

QTEST_MAIN(RemedyDialogsTest)
#include "remedy_dialogs_test.moc"
