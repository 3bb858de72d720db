// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/committer.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class CommitterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRelaxedCommitterReportsATrickleBeforeHalfOfItsBacklogIsFull()
    {
        const QTemporaryDir folder;
        const sheets::SheetOptions options{.count = 1024, .mostBacklog = 1000};
        Mailbox mailbox([] {});
        const std::unique_ptr<CommitMark> mark = CommitMark::open(folder.filePath(u"mark"_s), {}).value();
        sheets::Committer committer({.path = folder.filePath(u"sheets"_s),
                                     .sheets = options,
                                     .commitMark = mark.get(),
                                     .syncEachCommit = false},
                                    mailbox);
        QTRY_VERIFY(committer.canResume());
        committer.resume(1);

        // await() waits a moment for further commits, which sets the pace of the trickle.
        size_t reported = 0;
        for (size_t rows = 1; reported == 0 && rows < options.mostBacklog / 2; ++rows) {
            PendingBatch batch;
            batch.changes.push_back(pendingChange(1, "key", QByteArray("value"), true));
            if (mailbox.enqueue(std::move(batch)))
                mailbox.wakeWriter();
            reported = committer.await(60s).rows.size();
        }
        QVERIFY(!committer.recall().error);
        QVERIFY(reported > 0);
    }
};

QTEST_GUILESS_MAIN(CommitterTest)
#include "committer_test.moc"
