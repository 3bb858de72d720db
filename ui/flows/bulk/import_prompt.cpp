// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/import_prompt.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFile>
#include <QFileInfo>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr qint64 previewBytes = 256 * 1024;
constexpr qsizetype previewRecords = 5;
constexpr qsizetype shownLetters = 60;

QString cut(const QByteArray& bytes)
{
    const QString text = visibleBytes(bytes.left(shownLetters));
    return bytes.size() > shownLetters ? text + QChar(0x2026) : text;
}

} // namespace

ImportPreview previewOf(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {{}, file.errorString()};
    const QByteArray beginning = file.read(previewBytes);
    std::optional<RecordFormat> format = recordFormatOfFile(path);
    if (!format)
        format = recordFormatOfLine(beginning.left(beginning.indexOf('\n')));
    if (!format)
        return {{}, ImportPrompt::tr("The first line shows no known format.")};
    RecordReader reader(*format);
    reader.feed(beginning);
    if (file.atEnd())
        reader.end();
    ImportPreview preview;
    preview.isReadable = !beginning.isEmpty();
    preview.hasColumns = *format == RecordFormat::Csv || *format == RecordFormat::Tsv;
    while (preview.records.size() < previewRecords) {
        const auto record = reader.next();
        if (!record)
            break;
        if (*record)
            preview.records.append(**record);
        else if (preview.problem.isEmpty())
            preview.problem = ImportPrompt::tr("line %1: %2").arg(reader.line()).arg(record->error().message);
        preview.isReadable = !reader.isUnreadable();
        if (!preview.isReadable)
            break;
    }
    return preview;
}

void ImportPrompt::ask(const QString& path, QWidget* parent,
                       std::function<void(OnConflict, RecordColumns)> import)
{
    auto* prompt = new ImportPrompt(path, previewOf(path), parent);
    connect(prompt, &QDialog::accepted, parent,
            [prompt, import = std::move(import)] { import(prompt->m_onConflict, prompt->m_columns); });
    prompt->open();
}

ImportPrompt::ImportPrompt(const QString& path, const ImportPreview& preview, QWidget* parent)
    : QDialog(parent->window())
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Import keys"));
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(10);
    layout->addWidget(
        makeLabel(tr("Import %1").arg(QFileInfo(path).fileName()), QStringLiteral("title"), this));
    layout->addWidget(makeTable(preview));
    if (!preview.problem.isEmpty()) {
        auto* problem = makeLabel(preview.problem, QStringLiteral("bad"), this);
        problem->setWordWrap(true);
        layout->addWidget(problem);
    }
    if (preview.hasColumns) {
        auto* header = new QCheckBox(tr("The first line names the columns: skip it"), this);
        connect(header, &QCheckBox::toggled, this, [this](bool isOn) { m_columns.header = isOn; });
        header->setChecked(!preview.records.isEmpty() && preview.records.first().key.toLower() == "key");
        layout->addWidget(header);
    }
    layout->addWidget(makeLabel(tr("If a key has a value already:"), QStringLiteral("strong"), this));
    const QList<QPair<OnConflict, QString>> choices{{OnConflict::Replace, tr("Replace it")},
                                                    {OnConflict::Skip, tr("Keep it, and skip the record")},
                                                    {OnConflict::Sibling, tr("Keep both, as siblings")}};
    for (const auto& [choice, text] : choices) {
        auto* button = new QRadioButton(text, this);
        button->setChecked(choice == m_onConflict);
        connect(button, &QRadioButton::toggled, this, [this, chosen = choice](bool on) {
            if (on)
                m_onConflict = chosen;
        });
        layout->addWidget(button);
    }
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* import = buttons->addButton(tr("Import"), QDialogButtonBox::AcceptRole);
    import->setObjectName(QStringLiteral("importNow"));
    import->setProperty("kind", QStringLiteral("primary"));
    import->setEnabled(preview.isReadable);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout->addWidget(buttons);
}

QWidget* ImportPrompt::makeTable(const ImportPreview& preview)
{
    auto* frame = new QFrame(this);
    frame->setProperty("card", QStringLiteral("true"));
    auto* grid = new QGridLayout(frame);
    grid->setHorizontalSpacing(24);
    grid->setColumnStretch(1, 1);
    grid->addWidget(makeLabel(tr("KEY"), QStringLiteral("section"), frame), 0, 0);
    grid->addWidget(makeLabel(tr("VALUE"), QStringLiteral("section"), frame), 0, 1);
    int row = 1;
    for (const Record& record : preview.records) {
        grid->addWidget(makeLabel(cut(record.key), QStringLiteral("mono"), frame), row, 0);
        const QString more =
            record.values.size() > 1 ? tr(" (and %1 siblings)").arg(record.values.size() - 1) : QString();
        grid->addWidget(makeLabel(cut(record.values.first()) + more, QStringLiteral("mono"), frame), row++,
                        1);
    }
    if (preview.records.isEmpty())
        grid->addWidget(makeLabel(preview.isReadable ? tr("The first record is too long to be shown here.")
                                                     : tr("No record can be read."),
                                  QStringLiteral("secondary"), frame),
                        1, 0, 1, 2);
    return frame;
}

} // namespace ringmaster
