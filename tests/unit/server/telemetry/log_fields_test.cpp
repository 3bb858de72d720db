// SPDX-License-Identifier: GPL-3.0-or-later
// The manual names every field of the JSON log, and no other.
#include "nodecore/server/telemetry/json_line.h"
#include "tests/support/file_content.h"
#include "tests/support/paths/paths.h"
#include "tests/support/text_matches.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

using namespace ringmaster;

namespace {

// The names in the first column of the table in the manual's monitoring.md that has this heading.
QSet<QString> documented(const QByteArray& heading)
{
    const QByteArray page = contentOf(sourcePath("resources/manual/operating/monitoring.md")) + '\n';
    const qsizetype start = page.indexOf("\n| " + heading + " |");
    QSet<QString> names;
    for (const QString& cell :
         allMatches(R"(^\|([^|]*)\|)", page.mid(start, page.indexOf("\n\n", start + 1) - start)))
        names += allMatches(R"(`(\w+)`)", cell.toUtf8());
    return names;
}

// The names of fields in the statements that make a LogEntry or add a field to one.
QSet<QString> fieldsLoggedIn(const char* folder)
{
    QSet<QString> names;
    QDirIterator files(sourcePath(folder), {QStringLiteral("*.cpp")}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QByteArray source = contentOf(files.next());
        if (!source.contains("Severity::"))
            continue;
        for (const QString& entry :
             allMatches("(Severity::\\w+,(?:\"(?:[^\"\\\\]|\\\\.)*+\"|[^;\"])*+);", source))
            names += allMatches("\\{\"(\\w+)\",", entry.toUtf8());
        names += allMatches("\\.fields\\.\\w+_back\\(\\{?\"(\\w+)\",", source);
    }
    return names;
}

} // namespace

class LogFieldsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theJsonLogHasTheDocumentedFields()
    {
        const LogEntry entry{.fields = {{"why", QStringLiteral("x")}, {"slots", 1}}};
        const QStringList fields = QJsonDocument::fromJson(jsonLineOf(entry, {}, {})).object().keys();
        QCOMPARE(documented("field"), QSet(fields.begin(), fields.end()));
        const QSet<QString> logged = fieldsLoggedIn("nodecore") + fieldsLoggedIn("app");
        const QString undocumented = missingFrom(documented("detail"), logged);
        QVERIFY2(
            undocumented.isEmpty(),
            qPrintable(QStringLiteral("Add to resources/manual/operating/monitoring.md: ") + undocumented));
        QCOMPARE(missingFrom(logged, documented("detail")), QString());
    }
};

QTEST_GUILESS_MAIN(LogFieldsTest)
#include "log_fields_test.moc"
