// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/authority_dialog.h"

#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "ui/flows/servers/long_text.h"
#include "ui/flows/servers/path_field.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QDir>
#include <QLabel>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

AuthorityDialog::AuthorityDialog(const QString& folder, const QString& cluster, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Save the authority"));
    QLabel* words =
        makeParagraph(tr("The authority's key is only on this machine. With a copy, another machine can "
                         "add and retire nodes and renew certificates. Whoever has the copy can make "
                         "an administrator's certificate, so keep it as you keep a password."),
                      u"secondary"_s, this);
    words->setFixedWidth(520);
    auto* path = new PathField(PathField::Kind::Folder, this);
    QLineEdit* line = path->line();
    line->setObjectName(u"authorityFolder"_s);
    line->setAccessibleName(tr("A new or empty folder"));
    line->setText(QDir::home().filePath(cluster + u"-authority"_s));
    auto* problem = new LongText("authorityProblem", 100, this);
    QPushButton* save = makeButton(tr("Save"), this, "saveAuthority");
    const auto command = [folder, line] {
        return shellCommand(
            {u"ringctl"_s, u"cluster"_s, u"save-authority"_s, line->text(), u"--dir"_s, folder});
    };
    auto* buttons = new DialogButtons(this);
    buttons->addAside(new CommandLink(command, this));
    buttons->addMain(save);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(windowTitle(), u"headline"_s, this));
    layout->addWidget(words);
    layout->addWidget(path);
    layout->addWidget(problem);
    layout->addSpacing(8);
    layout->addLayout(buttons);
    connect(line, &QLineEdit::textChanged, save,
            [save](const QString& text) { save->setEnabled(!text.isEmpty()); });
    connect(save, &QPushButton::clicked, this, [this, folder, line, problem] {
        const QString target = QDir::home().absoluteFilePath(line->text());
        if (const Result<void> done = saveAuthority(folder, target); !done)
            return problem->setText(done.error().message, u"bad"_s);
        Q_EMIT saved(target);
        accept();
    });
}

} // namespace ringmaster
