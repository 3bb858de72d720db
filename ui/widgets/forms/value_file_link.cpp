// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/value_file_link.h"

#include "ui/widgets/forms/value_edit.h"

#include <QFileDialog>

namespace ringmaster {

ValueFileLink::ValueFileLink(ValueEdit* value, QWidget* parent)
    : QPushButton(parent)
    , m_value(value)
{
    setObjectName(QStringLiteral("valueFromFile"));
    setProperty("kind", QStringLiteral("bare"));
    const auto follow = [this] { setText(m_value->holdsBytes() ? tr("type a value") : tr("from a file…")); };
    follow();
    connect(m_value, &ValueEdit::textChanged, this, follow);
    connect(this, &QPushButton::clicked, this, [this] {
        m_value->setFocus();
        if (m_value->holdsBytes())
            m_value->clear();
        else
            askForFile();
    });
}

void ValueFileLink::askForFile()
{
    auto* dialog = new QFileDialog(window(), tr("Take the value from a file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        const Result<void> loaded = m_value->loadFile(path);
        Q_EMIT fileChosen(loaded ? QString() : loaded.error().message);
    });
    dialog->open();
}

} // namespace ringmaster
