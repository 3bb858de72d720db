// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/script_dialog.h"

#include "ui/flows/scenarios/run_words.h"

namespace ringmaster {

void chooseScriptFile(QWidget* parent, QFileDialog::AcceptMode mode,
                      const std::function<void(const QString& path)>& chosen, const QString& offered)
{
    const bool opens = mode == QFileDialog::AcceptOpen;
    auto* dialog = new QFileDialog(
        parent->window(), opens ? RunWords::tr("Open a scenario") : RunWords::tr("Save the scenario"), {},
        RunWords::tr("Scenarios (*.ring);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(mode);
    dialog->setFileMode(opens ? QFileDialog::ExistingFile : QFileDialog::AnyFile);
    if (!opens)
        dialog->setDefaultSuffix(QStringLiteral("ring"));
    if (!offered.isEmpty())
        dialog->selectFile(offered);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, chosen);
    dialog->open();
}

} // namespace ringmaster
