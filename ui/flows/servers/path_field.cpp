// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/path_field.h"

#include "ui/theme/layouts.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

PathField::PathField(Kind kind, QWidget* parent)
    : QWidget(parent)
    , m_line(new QLineEdit(this))
{
    auto* choose = new QPushButton(tr("Choose…"), this);
    choose->setAutoDefault(false);
    QHBoxLayout* row = bareRow(this, 8);
    row->addWidget(m_line, 1);
    row->addWidget(choose);
    connect(choose, &QPushButton::clicked, this, [this, kind] {
        auto* dialog = new QFileDialog(this, m_line->accessibleName(), m_line->text());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(kind == Kind::Folder ? QFileDialog::Directory : QFileDialog::ExistingFile);
        connect(dialog, &QFileDialog::fileSelected, m_line, &QLineEdit::setText);
        dialog->open();
    });
}

} // namespace ringmaster
