// SPDX-License-Identifier: GPL-3.0-or-later
// The tree keeps its own rules. What each rule means, and what to do about a finding, is in
// resources/manual/internals/contributing.md.
#include "tests/repo/tidy/house.h"
#include "tests/repo/tidy/layout.h"
#include "tests/repo/tidy/rules.h"
#include "tests/support/paths/paths.h"

#include <QDir>
#include <QFileInfo>
#include <QLibraryInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>
#include <QTextStream>

#include <algorithm>

using namespace ringmaster;
using namespace ringmaster::tidy;

namespace {

const QString root = sourceFolder();

// Qt Test cuts a long message short, so the findings go out beside it, in the form that editors jump to.
bool none(const Findings& findings)
{
    QTextStream out(stdout);
    for (const Finding& each : findings) {
        out << each.path << ':' << std::max(each.line, 1) << ": " << each.message << '\n';
    }
    return findings.isEmpty();
}

struct Run {
    bool ok = false;
    QString output; // of both streams
};

Run runProgram(const QString& program, const QStringList& arguments)
{
    QProcess process;
    process.setWorkingDirectory(root);
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    const bool ended =
        process.waitForFinished(-1); // the formatter's time grows with the tree; ctest bounds it
    return {ended && process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0,
            QString::fromUtf8(process.readAll())};
}

} // namespace

class TreeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void roomsIncludeOnlyLowerFloors() { expectNone(checkFloors); }
    void theLowerFloorsReachNothingOutside() { expectNone(checkPurity); }
    void headlessCodeIncludesNothingOfTheWindow();
    void headlessProgramsNeedNoDisplay_data();
    void headlessProgramsNeedNoDisplay();
    void ringctlLoadsNoLibraryThatOnlyANodeUses();
    void callsThatOnlyLinuxHasStandInOneModule() { expectNone(checkLinuxCalls); }
    void nothingWaitsAFixedTime() { expectNone(checkWaits); }
    void knownTrapsOfQtAreAvoided() { expectNone(checkQtTraps); }
    void theWindowWritesThroughItsWriter() { expectNone(checkWindowWrites); }
    void allDialogsShareTheirButtons() { expectNone(checkDialogs); }
    void everySourceSaysItsLicence() { expectNone(checkHeading); }
    void nothingIsLeftForLater() { expectNone(checkWords); }
    void filesAndFunctionsAreShort() { expectNone(checkLength); }
    void classesAreSmall() { QVERIFY2(none(checkClassSizes(m_files)), "the findings are listed above"); }
    void namesAreSnakeCase() { expectNone(checkName); }
    void noClassIsDefinedTwice()
    {
        QVERIFY2(none(checkClassNames(m_files)), "the findings are listed above");
    }
    void theTopLevelHoldsTheAgreedNames();
    void everyGroupHasAReadmeThatNamesItsFolders();
    void everySourceIsFormatted();

private:
    void expectNone(Findings (*rule)(const SourceFile&))
    {
        Findings findings;
        for (const SourceFile& file : std::as_const(m_files)) {
            findings += rule(file);
        }
        QVERIFY2(none(findings), "the findings are listed above");
    }

    QList<SourceFile> m_files;
};

void TreeTest::initTestCase()
{
    m_files = readTree(root);
    const auto sources =
        std::count_if(m_files.begin(), m_files.end(), [](const auto& f) { return f.isCpp(); });
    QVERIFY2(sources > 50, "this is not the tree: too few sources");
}

void TreeTest::headlessCodeIncludesNothingOfTheWindow()
{
    const QString headers = QLibraryInfo::path(QLibraryInfo::HeadersPath);
    QVERIFY(QFileInfo::exists(headers + QStringLiteral("/QtCore/QString")));
    Findings findings;
    for (const SourceFile& file : std::as_const(m_files)) {
        findings += checkHeadless(file, headers);
    }
    QVERIFY2(none(findings), "the findings are listed above");
}

void TreeTest::headlessProgramsNeedNoDisplay_data()
{
    QTest::addColumn<QString>("program");
    QTest::newRow("ringnode") << programPath("ringnode");
    QTest::newRow("ringctl") << programPath("ringctl");
}

void TreeTest::headlessProgramsNeedNoDisplay()
{
    QFETCH(QString, program);
    QVERIFY2(QFileInfo::exists(program), qPrintable(program + QStringLiteral(" is not built")));
    const Run libraries = runProgram(QStringLiteral("ldd"), {program});
    QVERIFY2(libraries.ok, qPrintable(libraries.output));
    QVERIFY2(libraries.output.contains(QLatin1String("libQt6Core")), qPrintable(libraries.output));
    for (const char* library : {"libQt6Gui", "libQt6Widgets", "libQt6Charts", "libX11", "libwayland"}) {
        QVERIFY2(!libraries.output.contains(QLatin1String(library)), library);
    }
}

void TreeTest::ringctlLoadsNoLibraryThatOnlyANodeUses()
{
    const Run libraries = runProgram(QStringLiteral("ldd"), {programPath("ringctl")});
    QVERIFY2(libraries.ok, qPrintable(libraries.output));
    for (const char* library : {"librdkafka", "libzookeeper", "libavro", "libQt6HttpServer"}) {
        QVERIFY2(!libraries.output.contains(QLatin1String(library)), library);
    }
}

void TreeTest::theTopLevelHoldsTheAgreedNames()
{
    const Findings findings =
        checkTopLevel(QDir(root).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot));
    QVERIFY2(none(findings), "the findings are listed above");
}

void TreeTest::everyGroupHasAReadmeThatNamesItsFolders()
{
    QVERIFY2(none(checkReadmes(m_files)), "the findings are listed above");
}

// Another version lays code out differently, so only the agreed one is asked.
void TreeTest::everySourceIsFormatted()
{
    QString program = QStandardPaths::findExecutable(QStringLiteral("clang-format-14"));
    if (program.isEmpty()) {
        program = QStandardPaths::findExecutable(QStringLiteral("clang-format"));
    }
    if (program.isEmpty() ||
        !runProgram(program, {QStringLiteral("--version")}).output.contains(QLatin1String("version 14."))) {
        QSKIP("clang-format 14 is not installed");
    }
    QStringList arguments{QStringLiteral("--dry-run"), QStringLiteral("-Werror")};
    for (const SourceFile& file : std::as_const(m_files)) {
        if (file.isCpp()) {
            arguments.append(file.path);
        }
    }
    const Run run = runProgram(program, arguments);
    Findings findings;
    static const QRegularExpression place(QStringLiteral(R"(^(\S+?):(\d+):\d+: error)"),
                                          QRegularExpression::MultilineOption);
    for (const auto& match : place.globalMatch(run.output)) {
        const QString path = match.captured(1);
        if (findings.isEmpty() || findings.last().path != path) {
            findings.append(
                {path, match.captured(2).toInt(),
                 QStringLiteral("from here on, clang-format -i %1 lays it out differently").arg(path)});
        }
    }
    QVERIFY2(none(findings), "the findings are listed above");
    QVERIFY2(run.ok, qPrintable(run.output));
}

QTEST_GUILESS_MAIN(TreeTest)
#include "tree_test.moc"
