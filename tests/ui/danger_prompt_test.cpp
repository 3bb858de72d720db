// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/theme.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace ringmaster;

class DangerPromptTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theButtonIsRedAndReturnCancels();
    void agreeingActs();
    void aProductionClusterWantsItsName();

private:
    // Opens a prompt over m_window; m_acted tells whether the act was carried out.
    QDialog* ask(bool production)
    {
        m_acted = false;
        m_window.show();
        DangerPrompt::ask(
            {QStringLiteral("Delete 3 keys?"), QStringLiteral("They are gone."), QStringLiteral("Delete")},
            {.name = QStringLiteral("shop"), .production = production}, &m_window,
            [this] { m_acted = true; });
        return m_window.findChild<QDialog*>();
    }
    static QPushButton* agree(const QDialog* prompt)
    {
        return prompt->findChild<QPushButton*>(QStringLiteral("agree"));
    }

    QWidget m_window;
    bool m_acted = false;
};

void DangerPromptTest::theButtonIsRedAndReturnCancels()
{
    QDialog* prompt = ask(false);
    QVERIFY(QTest::qWaitForWindowExposed(prompt));
    const Theme theme(ThemeMode::Light);
    theme.applyTo(prompt);
    QCOMPARE(agree(prompt)->grab().toImage().pixelColor(6, 12), theme.palette().badText);
    QTest::keyClick(prompt, Qt::Key_Return);
    QTRY_VERIFY(!m_window.findChild<QDialog*>());
    QVERIFY(!m_acted);
}

void DangerPromptTest::agreeingActs()
{
    QTest::mouseClick(agree(ask(false)), Qt::LeftButton);
    QTRY_VERIFY(!m_window.findChild<QDialog*>());
    QVERIFY(m_acted);
}

void DangerPromptTest::aProductionClusterWantsItsName()
{
    const QDialog* prompt = ask(true);
    QVERIFY(!agree(prompt)->isEnabled());
    auto* name = prompt->findChild<QLineEdit*>();
    QTest::keyClicks(name, QStringLiteral("sho"));
    QVERIFY(!agree(prompt)->isEnabled());
    QTest::keyClicks(name, QStringLiteral("p"));
    QTest::mouseClick(agree(prompt), Qt::LeftButton);
    QVERIFY(m_acted);
}

QTEST_MAIN(DangerPromptTest)
#include "danger_prompt_test.moc"
