// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/import_prompt.h"

#include "nodecore/client/client_ttl.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString beginningOf(const QByteArray& bytes, qsizetype most)
{
    const QString text = visibleBytes(bytes.left(most * 4 + 4));
    return text.size() > most ? text.left(most) + u'…' : text;
}

} // namespace

ImportPrompt::ImportPrompt(ClusterSource& source, const QString& path, QWidget* parent)
    : QDialog(parent)
    , m_source(source)
    , m_choices(new ImportChoices(QFileInfo(path).absoluteFilePath(), this))
    , m_onConflict(new QComboBox(this))
    , m_ordinary(new QCheckBox(tr("Import keys that were exported as strict as ordinary keys"), this))
    , m_records(new QTreeWidget(this))
    , m_count(makeLabel({}, u"strong"_s, this, "importCount"))
    , m_notes(makeParagraph({}, {}, this, "importNotes"))
    , m_doubts(makeParagraph({}, u"warning"_s, this, "importDoubts"))
    , m_problem(makeParagraph({}, u"bad"_s, this))
    , m_import(makeButton(tr("Import"), this, "importNow"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Import keys"));
    resize(720, 640);
    // In the order of OnConflict.
    m_onConflict->addItems(
        {tr("Replace it"), tr("Keep both, as siblings"), tr("Keep it, and skip the record")});
    auto* conflicts = new QFormLayout;
    conflicts->addRow(tr("If a key has a value"), m_onConflict);
    conflicts->addRow(m_ordinary);
    m_ordinary->setObjectName(u"importOrdinary"_s);
    m_records->setObjectName(u"importRecords"_s);
    m_records->setAccessibleName(tr("The first records"));
    m_records->setHeaderLabels({tr("Key"), tr("Value")});
    m_records->setRootIsDecorated(false);
    m_records->setColumnWidth(0, 220);
    connect(m_import, &QPushButton::clicked, this, &QDialog::accept);
    auto* buttons = new DialogButtons(this);
    buttons->addAside(new CommandLink(
        source, [this] { return arguments(); }, this));
    buttons->addMain(m_import);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(tr("Import %1").arg(beginningOf(QFileInfo(path).fileName().toUtf8(), 50)),
                                u"title"_s, this));
    layout->addWidget(m_choices);
    layout->addLayout(conflicts);
    layout->addWidget(m_records, 1);
    layout->addWidget(m_count);
    layout->addWidget(m_notes);
    layout->addWidget(m_doubts);
    layout->addWidget(m_problem);
    layout->addLayout(buttons);
    connectScan();
    scan();
}

void ImportPrompt::connectScan()
{
    connect(m_choices, &ImportChoices::changed, this, &ImportPrompt::scan);
    connect(m_ordinary, &QCheckBox::toggled, this, &ImportPrompt::showPreview);
    m_turn.callOnTimeout(this, [this] {
        const bool hadRecords = m_scan->preview().count > 0;
        if (!m_scan->step())
            m_turn.stop();
        if (!hadRecords && (m_scan->preview().count > 0 || !m_turn.isActive()))
            m_choices->showFindings(m_scan->findings());
        showPreview();
    });
    askWriteLimits(m_source.client(), this, [this](const WriteLimits& limits) {
        m_limits = limits;
        if (limits.problem.isEmpty())
            scan();
    });
}

FileImport ImportPrompt::request() const
{
    return {.reading = m_choices->options(),
            .onConflict = static_cast<OnConflict>(m_onConflict->currentIndex()),
            .acceptsOrdinary = m_ordinary->isChecked()};
}

void ImportPrompt::scan()
{
    m_records->clear();
    m_scan = std::make_unique<FileScan>(m_choices->options(), m_limits);
    m_turn.start(0);
    showPreview();
}

void ImportPrompt::showPreview()
{
    const ImportPreview& preview = m_scan->preview();
    for (const Record& record : preview.records.mid(m_records->topLevelItemCount())) {
        QString value = beginningOf(record.values.value(0), 80);
        if (record.values.size() > 1)
            value = tr("%1 siblings: %2").arg(QString::number(record.values.size()), value);
        if (record.ttlOf(0).count() > 0)
            value = tr("%1 (expires in %2)").arg(value, ttlText(record.ttlOf(0)));
        m_records->addTopLevelItem(new QTreeWidgetItem({beginningOf(record.key, 80), value}));
    }
    QStringList words{counted(preview.count, tr("record"), tr("records"))};
    if (!preview.isComplete)
        words.first() = tr("%1 so far").arg(words.first());
    if (preview.badLines > 0)
        words.append(tr("%1 cannot be read").arg(counted(preview.badLines, tr("line"), tr("lines"))));
    if (preview.refused > 0)
        words.append(tr("%1 will be refused").arg(grouped(preview.refused)));
    if (preview.noLongerStrict > 0 && !m_ordinary->isChecked())
        words.append(tr("%1 will be refused without a strict prefix").arg(grouped(preview.noLongerStrict)));
    m_ordinary->setVisible(preview.noLongerStrict > 0);
    const FileFindings& findings = m_scan->findings();
    const QStringList doubts = findings.warnings();
    m_doubts->setText(visibleText(doubts.join(u' ')));
    m_doubts->setVisible(!doubts.isEmpty() && !findings.refusal);
    const QString form =
        findings.format && findings.notes.isEmpty() ? tr("Read as %1. ").arg(formOf(findings)) : QString();
    m_notes->setText(visibleText(form + notesOn(findings, preview.repeats).join(u' ')));
    m_count->setText(words.join(u" · "_s));
    const auto forbidden = std::ranges::find_if(preview.records, [this](const Record& record) {
        return !whyNotWrite(m_source, record.key).isEmpty();
    });
    m_problem->setText(forbidden == preview.records.end() ? visibleText(preview.problem.left(300))
                                                          : tr("Keys such as %1 will fail. %2")
                                                                .arg(beginningOf(forbidden->key, 80),
                                                                     whyNotWrite(m_source, forbidden->key)));
    if (const auto& refusal = findings.refusal)
        m_problem->setText(visibleText(
            refusal->option.isEmpty() ? refusal->cause : tr("%1 Choose above.").arg(refusal->cause)));
    // The end of the file may still show that it is unreadable.
    m_import->setEnabled(preview.isComplete && preview.count > 0 && !findings.refusal);
}

QStringList ImportPrompt::arguments() const
{
    const QStringList conflicts{u"replace"_s, u"sibling"_s, u"skip"_s};
    return QStringList{u"import"_s} << m_choices->arguments() << u"--keep-going"_s
                                    << (m_ordinary->isChecked() ? QStringList{u"--ordinary"_s}
                                                                : QStringList())
                                    << u"--on-conflict="_s + conflicts.at(m_onConflict->currentIndex());
}

} // namespace ringmaster
