// SPDX-License-Identifier: GPL-3.0-or-later
// The recordings of the releases are read whole.
#include "nodecore/lab/recording/recording_reader.h"
#include "nodecore/lab/recording/recording_writer.h"
#include "tests/support/paths/paths.h"

#include <QDirIterator>
#include <QFile>
#include <QJsonDocument>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RecordingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFieldIsRead_data()
    {
        QTest::addColumn<QString>("path");
        QDirIterator recordings(sourcePath("tests/compat/releases"), {u"recording.jsonl"_s}, QDir::Files,
                                QDirIterator::Subdirectories);
        QVERIFY(recordings.hasNext());
        while (recordings.hasNext()) {
            const QFileInfo file = recordings.nextFileInfo();
            QTest::newRow(qPrintable(file.dir().dirName())) << file.filePath();
        }
    }

    // The writer shows what the reader has understood. It may add fields, and name a later version.
    void everyFieldIsRead()
    {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray stored = file.readAll();
        const auto read = recording::recordingFrom(stored);
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        QVERIFY(!read->isCutShort);
        QVERIFY(!read->events.empty());

        const QByteArrayList storedLines = stored.split('\n');
        const QByteArrayList writtenLines = recording::fileOf(*read).split('\n');
        QCOMPARE(writtenLines.size(), storedLines.size());
        for (qsizetype line = 0; line < storedLines.size(); ++line) {
            QJsonObject expected = QJsonDocument::fromJson(storedLines[line]).object();
            expected.remove("version"_L1);
            const QJsonObject written = QJsonDocument::fromJson(writtenLines[line]).object();
            for (const QString& field : expected.keys())
                QCOMPARE(written.value(field), expected.value(field));
        }
    }
};

QTEST_GUILESS_MAIN(RecordingTest)
#include "recording_test.moc"
