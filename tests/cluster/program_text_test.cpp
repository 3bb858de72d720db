// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the help, manual pages and shell completion that are generated from a ProgramText.
#include "app/common/text/completion.h"
#include "app/common/text/help_text.h"
#include "app/common/text/manual_page.h"
#include "app/common/text/shell_words.h"

#include <QTest>

using namespace ringmaster::cli;
using namespace Qt::StringLiterals;

namespace {

ProgramText program()
{
    const OptionText format{{u"format"_s}, u"text|json"_s, u"How it is printed."_s};
    const OptionText yes{{u"y"_s, u"yes"_s}, {}, u"Do not ask."_s};
    return {.name = u"tool"_s,
            .version = u"1.2"_s,
            .summary = u"does things."_s,
            .usage = u"COMMAND"_s,
            .help = {},
            .groups =
                {{u"boxes"_s,
                  u"Boxes"_s,
                  {},
                  {{u"box open"_s, u"KEY [NODE]"_s, u"Open a box."_s, u"Carefully.\nAnd \\ slowly."_s, {yes}},
                   {u"show"_s, {}, u"Show the boxes."_s, {}, {}},
                   {u"boil"_s, u"a|b"_s, u"Boil it."_s, {}, {format}}}}},
            .options = {{{u"url"_s}, u"URL"_s, u"Where."_s}},
            .exitCodes = {{0, u"done"_s}}};
}

QString answerTo(const QString& line)
{
    const Completion completion = completionOf(program(), line);
    QStringList words;
    for (const Completion::Word& word : completion.words)
        words.append(completion.prefix + word.word);
    return (words << completion.placeholder).join(u' ').trimmed();
}

} // namespace

class ProgramTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatCanFollowIsOffered_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("offered");
        const auto row = [](const char* line, const char* offered) {
            QTest::newRow(line) << QString::fromLatin1(line) << QString::fromLatin1(offered);
        };
        row("tool ", "box show boil");
        row("tool bo", "box boil");
        row("tool boi", "boil");
        row("tool x", "");
        row("tool box op", "open");
        row("tool box open ", "KEY");
        row("tool box open 'a b' n", "NODE");
        row("tool box open a b ", "");
        row("tool box open --", "--yes --url");
        row("tool box open -y ", "KEY");
        row("tool boil ", "a b");
        row("tool boil --format ", "text json");
        row("tool boil --format t", "text");
        row("tool boil --format=j", "--format=json");
        row("tool --url http://h:1 s", "show");
        row("tool boil --url ", "URL");
        row("tool boil -- --f", "");
    }
    void whatCanFollowIsOffered()
    {
        QFETCH(QString, line);
        QTEST(answerTo(line), "offered");
    }

    void aLineHasWordsAsInAShell_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QStringList>("words");
        QTest::newRow("blank at the end") << u"a  b "_s << QStringList{u"a"_s, u"b"_s, {}};
        QTest::newRow("quotes") << u"'a b' \"c \\\" d\"e ''"_s << QStringList{u"a b"_s, u"c \" de"_s, {}};
        QTest::newRow("open quote") << u"a 'b c"_s << QStringList{u"a"_s, u"b c"_s};
        QTest::newRow("backslashes") << u"a\\ b '\\'"_s << QStringList{u"a b"_s, u"\\"_s};
        QTest::newRow("nothing") << QString() << QStringList{QString()};
    }
    void aLineHasWordsAsInAShell()
    {
        QFETCH(QString, line);
        QTEST(shellWords(line), "words");
    }

    void linesOfAHelpFit()
    {
        const QString help = helpOf(program(), program().commands().first(), 40);
        for (const QString& line : help.split(u'\n'))
            QVERIFY2(line.size() <= 40, qPrintable(line));
        QVERIFY(help.contains(u"Usage: tool box open [options] KEY\n[NODE]"_s));
        QCOMPARE(wrapped(u"aa bb cc\ndd"_s, 5, 1), u" aa\n bb\n cc\n dd"_s);
        QCOMPARE(wrapped(u"aa bb cc\ndd"_s, 6, 1), u" aa bb\n cc\n dd"_s);
    }

    // No text may be interpreted as a troff command.
    void aManualSaysWhatTheHelpSays()
    {
        const QString page = manualPage(program());
        QVERIFY(page.startsWith(u".TH \"TOOL\" 1 "_s));
        QVERIFY(page.contains(u"And \\e slowly."_s));
        QVERIFY(page.contains(u"\\fB\\-y\\fR, \\fB\\-\\-yes\\fR"_s));
        QVERIFY(page.contains(u".SS box open\n"_s));
        QVERIFY(manualPage(program(), program().commands().first())
                    .contains(u"tool\\-box\\-open \\- Open a box."_s));
    }
};

QTEST_APPLESS_MAIN(ProgramTextTest)
#include "program_text_test.moc"
