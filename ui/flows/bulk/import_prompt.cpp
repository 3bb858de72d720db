// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/import_prompt.h"

#include "nodecore/client/client_ttl.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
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

constexpr qint64 bytesGuessedFrom = 256 * 1024;
constexpr qsizetype mostColumnsOffered = 1000;

QString beginningOf(const QByteArray& bytes, qsizetype most)
{
    const QString text = visibleBytes(bytes.left(most * 4 + 4));
    return text.size() > most ? text.left(most) + u'…' : text;
}

} // namespace

ImportPrompt::ImportPrompt(ClusterSource& source, const QString& path, QWidget* parent)
    : QDialog(parent)
    , m_source(source)
    , m_path(path)
    , m_format(new QComboBox(this))
    , m_header(new QCheckBox(tr("The first line names the columns"), this))
    , m_key(new QComboBox(this))
    , m_value(new QComboBox(this))
    , m_onConflict(new QComboBox(this))
    , m_records(new QTreeWidget(this))
    , m_count(makeLabel({}, u"strong"_s, this))
    , m_problem(makeLabel({}, u"bad"_s, this))
    , m_import(new QPushButton(tr("Import"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Import keys"));
    resize(720, 580);
    if (QFile file(path); file.open(QIODevice::ReadOnly))
        m_beginning = file.read(bytesGuessedFrom);
    m_records->setObjectName(u"importRecords"_s);
    m_records->setAccessibleName(tr("The first records"));
    m_records->setHeaderLabels({tr("Key"), tr("Value")});
    m_records->setRootIsDecorated(false);
    m_records->setColumnWidth(0, 220);
    m_count->setObjectName(u"importCount"_s);
    m_problem->setWordWrap(true);
    m_import->setObjectName(u"importNow"_s);
    m_import->setProperty("kind", u"primary"_s);
    m_import->setDefault(true);
    auto* link = new CommandLink(
        source, [this] { return arguments(); }, this);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_import, &QPushButton::clicked, this, &QDialog::accept);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(link);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_import);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("Import %1").arg(beginningOf(QFileInfo(path).fileName().toUtf8(), 50)),
                                u"title"_s, this));
    layout->addLayout(buildChoices());
    layout->addWidget(m_records, 1);
    layout->addWidget(m_count);
    layout->addWidget(m_problem);
    layout->addLayout(buttons);
    guess();
}

// The items of the format and of the conflicts are in the order of their enums.
QFormLayout* ImportPrompt::buildChoices()
{
    m_format->setObjectName(u"importFormat"_s);
    m_header->setObjectName(u"importHeader"_s);
    m_key->setObjectName(u"importKeyColumn"_s);
    m_value->setObjectName(u"importValueColumn"_s);
    m_format->addItems({tr("JSON lines"), tr("CSV: values between commas"), tr("TSV: values between tabs")});
    m_onConflict->addItems(
        {tr("Replace it"), tr("Keep both, as siblings"), tr("Keep it, and skip the record")});
    const auto ofLine = recordFormatOfLine(m_beginning.left(m_beginning.indexOf('\n')));
    m_format->setCurrentIndex(
        static_cast<int>(recordFormatOfFile(m_path).value_or(ofLine.value_or(RecordFormat::Csv))));
    connect(m_format, &QComboBox::currentIndexChanged, this, &ImportPrompt::guess);
    connect(m_header, &QCheckBox::clicked, this, [this](bool isOn) {
        m_layout.hasHeader = isOn;
        showColumns();
    });
    const auto choose = [this](qsizetype& column, qsizetype& other, int chosen) {
        if (other == chosen)
            other = column;
        column = chosen;
        showColumns();
    };
    connect(m_key, &QComboBox::currentIndexChanged, this,
            [this, choose](int at) { choose(m_layout.key, m_layout.value, at); });
    connect(m_value, &QComboBox::currentIndexChanged, this,
            [this, choose](int at) { choose(m_layout.value, m_layout.key, at); });
    auto* form = new QFormLayout;
    form->addRow(tr("Format"), m_format);
    form->addRow(QString(), m_header);
    form->addRow(tr("Key"), m_key);
    form->addRow(tr("Value"), m_value);
    form->addRow(tr("If a key has a value"), m_onConflict);
    return form;
}

RecordFormat ImportPrompt::format() const
{
    return static_cast<RecordFormat>(m_format->currentIndex());
}

OnConflict ImportPrompt::onConflict() const
{
    return static_cast<OnConflict>(m_onConflict->currentIndex());
}

void ImportPrompt::guess()
{
    m_layout = guessLayout(format(), m_beginning, m_beginning.size() < bytesGuessedFrom);
    showColumns();
}

void ImportPrompt::showColumns()
{
    QStringList names;
    for (const QByteArray& cell : m_layout.firstRow.mid(0, mostColumnsOffered)) {
        names.append((m_layout.hasHeader ? tr("Column %1: %2") : tr("Column %1, such as %2"))
                         .arg(QString::number(names.size() + 1), beginningOf(cell, 40)));
    }
    m_header->setChecked(m_layout.hasHeader);
    m_header->setEnabled(names.size() > 1);
    for (const auto& [box, column] : {std::pair{m_key, m_layout.key}, {m_value, m_layout.value}}) {
        const QSignalBlocker quiet(box);
        box->clear();
        box->addItems(names);
        box->setCurrentIndex(static_cast<int>(column));
        box->setEnabled(names.size() > 1);
    }
    scan();
}

void ImportPrompt::scan()
{
    m_records->clear();
    m_scan = std::make_unique<ImportScan>(m_path, format(), columns());
    connect(m_scan.get(), &ImportScan::progressed, this, &ImportPrompt::showPreview);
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
    if (m_layout.firstRow.size() > 2)
        words.append(
            tr("%1 left out").arg(counted(m_layout.firstRow.size() - 2, tr("column"), tr("columns"))));
    m_count->setText(words.join(u" · "_s));
    const auto forbidden = std::ranges::find_if(preview.records, [this](const Record& record) {
        return !whyNotWrite(m_source, record.key).isEmpty();
    });
    m_problem->setText(forbidden == preview.records.end() ? visibleText(preview.problem.left(300))
                                                          : tr("Keys such as %1 will fail. %2")
                                                                .arg(beginningOf(forbidden->key, 80),
                                                                     whyNotWrite(m_source, forbidden->key)));
    m_import->setEnabled(preview.count > 0);
}

QStringList ImportPrompt::arguments() const
{
    const QStringList formats{u"jsonl"_s, u"csv"_s, u"tsv"_s};
    const QStringList conflicts{u"replace"_s, u"sibling"_s, u"skip"_s};
    QStringList words{u"import"_s, QFileInfo(m_path).absoluteFilePath(), u"--keep-going"_s,
                      u"--format="_s + formats.at(m_format->currentIndex()),
                      u"--on-conflict="_s + conflicts.at(m_onConflict->currentIndex())};
    const RecordColumns chosen = columns();
    if (chosen.header)
        words << u"--header"_s;
    if (!chosen.key.isEmpty())
        words << u"--key-column="_s + chosen.key << u"--value-column="_s + chosen.value;
    return words;
}

} // namespace ringmaster
