// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/import_choices.h"

#include "ui/session/words.h"
#include "ui/theme/details_link.h"
#include "ui/theme/layouts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QIntValidator>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostColumnsOffered = 1000;
const QString wholeRow = u"--row-as-json"_s;

QString choiceOf(const QComboBox* box)
{
    return box->currentData().toString();
}

} // namespace

ImportChoices::ImportChoices(QString path, QWidget* parent)
    : QWidget(parent)
    , m_path(std::move(path))
    , m_file(new QFormLayout)
    , m_table(new QFormLayout)
    , m_more(new DetailsLink(tr("More options"), this, tr("More options")))
{
    auto* rare = new QWidget(this);
    rare->hide();
    m_more->setObjectName(u"importMore"_s);
    connect(m_more, &DetailsLink::toggled, rare, &QWidget::setVisible);
    auto* usual = new QFormLayout;
    QVBoxLayout* rows = bareColumn(this);
    rows->addLayout(usual);
    rows->addWidget(m_more, 0, Qt::AlignLeft);
    rows->addWidget(rare);
    m_key = addChoice(usual, tr("Key"), u"importKeyColumn"_s);
    m_value = addChoice(usual, tr("Value"), u"importValueColumn"_s);
    setTabOrder(m_value, m_more);
    QHBoxLayout* columns = bareRow(rare, 24);
    for (QFormLayout* form : {m_file, m_table}) {
        form->setSpacing(8);
        columns->addLayout(form, 1);
    }
    Items encodings{{tr("Bytes, not converted"), u"bytes"_s}};
    for (
        const QString& name :
        u"UTF-8 UTF-16LE UTF-16BE Windows-1250 Windows-1251 Windows-1252 Windows-1253 Windows-1254 Windows-1255 Windows-1256 Windows-1257 Macintosh CP850 Windows-31J GB18030 Big5 EUC-KR"_s
            .split(u' '))
        encodings.emplaceBack(name, name);
    m_format = addChoice(m_file, tr("Format"), u"importFormat"_s,
                         {{tr("JSON lines"), u"jsonl"_s},
                          {tr("CSV"), u"csv"_s},
                          {tr("TSV"), u"tsv"_s},
                          {tr("JSON array of records"), u"json"_s},
                          {tr("JSON map of keys"), u"json-map"_s},
                          {tr("JSON dump of Redis"), u"redis-json"_s}});
    m_encoding = addChoice(m_file, tr("Encoding"), u"importEncoding"_s, encodings);
    m_separator = addChoice(m_file, tr("Separator"), u"importSeparator"_s,
                            {{tr("Comma"), u","_s},
                             {tr("Semicolon"), u";"_s},
                             {tr("Tab"), u"tab"_s},
                             {tr("Vertical bar"), u"|"_s}});
    m_quotes = addChoice(m_file, tr("Quotes"), u"importQuotes"_s,
                         {{tr("Remove them"), u"remove"_s}, {tr("Keep them"), u"keep"_s}});
    m_sheet = addChoice(m_file, tr("Sheet"), u"importSheet"_s);
    m_skipped = new QLineEdit(u"0"_s, this);
    m_skipped->setValidator(new QIntValidator(0, 999, this));
    m_file->addRow(tr("Skip lines"), m_skipped);
    connect(m_skipped, &QLineEdit::textChanged, this, &ImportChoices::changed);
    m_header = addChoice(m_table, tr("First row"), u"importHeader"_s,
                         {{tr("A header"), u"--header"_s}, {tr("A record"), u"--no-header"_s}});
    m_ttl = addChoice(m_table, tr("Expiry"), u"importTtlColumn"_s);
    m_base64 = addChoice(m_table, tr("Base64"), u"importBase64"_s,
                         {{tr("Decode nothing"), u"none"_s},
                          {tr("Decode the values"), u"values"_s},
                          {tr("Decode the keys"), u"keys"_s},
                          {tr("Decode both"), u"both"_s}});
    m_plain = addSwitch(m_file, tr("Detect nothing but the format"), u"importPlain"_s);
    m_counters = addSwitch(m_table, tr("Store the values as counters"), u"importCounters"_s);
}

QCheckBox* ImportChoices::addSwitch(QFormLayout* form, const QString& label, const QString& name)
{
    auto* box = new QCheckBox(label, this);
    box->setObjectName(name);
    form->addRow(box);
    connect(box, &QCheckBox::toggled, this, &ImportChoices::changed);
    return box;
}

QComboBox* ImportChoices::addChoice(QFormLayout* form, const QString& label, const QString& name,
                                    const Items& items)
{
    auto* box = new QComboBox(this);
    box->setObjectName(name);
    box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    offer(box, items);
    form->addRow(label, box);
    connect(box, &QComboBox::currentIndexChanged, this, &ImportChoices::changed);
    return box;
}

// Keeps the user's choice, even if it is no longer among the items.
void ImportChoices::offer(QComboBox* box, const Items& items, const QString& detected)
{
    const QSignalBlocker quiet(box);
    const QString chosen = choiceOf(box);
    box->clear();
    box->addItem(detected.isEmpty() ? tr("Detect") : tr("Detected: %1").arg(detected), QString());
    for (const auto& [label, value] : items)
        box->addItem(label, value);
    if (box->findData(chosen) < 0)
        box->addItem(chosen, chosen);
    box->setCurrentIndex(box->findData(chosen));
}

void ImportChoices::showFindings(const FileFindings& findings)
{
    const bool isWorkbook = findings.format == RecordFormat::Xlsx;
    const bool isText = findings.format == RecordFormat::Csv || findings.format == RecordFormat::Tsv;
    Items columns;
    for (const QByteArray& cell : findings.firstRow.mid(0, mostColumnsOffered)) {
        const QString number = QString::number(columns.size() + 1);
        const QString text = visibleBytes(cell.left(160)).left(40);
        const bool isName =
            findings.hasHeader && !cell.isEmpty() && cell.isValidUtf8() && findings.firstRow.count(cell) == 1;
        columns.emplaceBack(isName ? text : tr("Column %1 (%2)").arg(number, text),
                            isName ? QString::fromUtf8(cell) : number);
    }
    const auto detected = [&](const QComboBox* box, qsizetype column) {
        return choiceOf(box).isEmpty() ? columns.value(column).first : QString();
    };
    offer(m_key, columns, detected(m_key, findings.keyColumns.value(0, -1)));
    offer(m_value, columns + Items{{tr("The whole row, as JSON"), wholeRow}},
          detected(m_value, findings.valueColumn));
    offer(m_ttl, columns + Items{{tr("None"), u"none"_s}});
    if (findings.refusal && !findings.refusal->option.isEmpty())
        m_more->setChecked(true); // the user must choose
    Items sheets;
    for (const QString& sheet : findings.sheets)
        sheets.emplaceBack(visibleText(sheet), sheet);
    offer(m_sheet, sheets);
    for (const auto& [box, applies] : {std::pair{m_format, !isWorkbook},
                                       {m_encoding, !isWorkbook},
                                       {m_separator, isText},
                                       {m_quotes, isText},
                                       {m_sheet, isWorkbook},
                                       {m_header, isText || isWorkbook}})
        (box == m_header ? m_table : m_file)->setRowVisible(box, applies || !choiceOf(box).isEmpty());
}

ReadOptions ImportChoices::options() const
{
    const auto flag = [](const QComboBox* box) {
        return box->currentIndex() == 0 ? std::nullopt : std::optional(box->currentIndex() == 1);
    };
    const QByteArray separator = choiceOf(m_separator).toLatin1().replace("tab", "\t");
    const bool isWholeRow = choiceOf(m_value) == wholeRow;
    return {.fileName = m_path,
            .format = recordFormatNamed(choiceOf(m_format)),
            .encoding = choiceOf(m_encoding),
            .separator = separator.isEmpty() ? std::nullopt : std::optional(separator.front()),
            .hasQuotes = flag(m_quotes),
            .hasHeader = flag(m_header),
            .skippedLines = m_skipped->text().toInt(),
            .sheet = choiceOf(m_sheet),
            .key = choiceOf(m_key),
            .value = isWholeRow ? QString() : choiceOf(m_value),
            .ttl = choiceOf(m_ttl),
            .rowAsJson = isWholeRow,
            .isPlain = m_plain->isChecked(),
            .base64 = base64PartsNamed(choiceOf(m_base64)),
            .asCounters = m_counters->isChecked()};
}

QStringList ImportChoices::arguments() const
{
    QStringList words{m_path};
    for (const auto& [box, option] : {std::pair{m_format, "--format="},
                                      {m_encoding, "--encoding="},
                                      {m_separator, "--separator="},
                                      {m_quotes, "--quotes="},
                                      {m_sheet, "--sheet="},
                                      {m_header, ""},
                                      {m_key, "--key-column="},
                                      {m_value, "--value-column="},
                                      {m_ttl, "--ttl-column="},
                                      {m_base64, "--base64="}}) {
        if (const QString value = choiceOf(box); !value.isEmpty())
            words.append(value == wholeRow ? value : QLatin1StringView(option) + value);
    }
    if (m_skipped->text().toInt() > 0)
        words.append(u"--skip-lines=%1"_s.arg(m_skipped->text().toInt()));
    if (m_plain->isChecked())
        words.append(u"--plain"_s);
    if (m_counters->isChecked())
        words.append(u"--counters"_s);
    return words;
}

} // namespace ringmaster
