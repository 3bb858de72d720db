// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/ssh_banner_dialog.h"

#include "ui/flows/servers/long_text.h"
#include "ui/flows/servers/ssh_question_dialog.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QApplication>
#include <QLabel>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int sshBannerWidth = 660; // for 80 columns
constexpr int mostSshBannerHeight = 320;

SshBannerDialog* shownBannerDialog()
{
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (auto* dialog = qobject_cast<SshBannerDialog*>(window); dialog != nullptr && dialog->isVisible())
            return dialog;
    }
    QWidget* window = windowInFront();
    // A question closes when it is answered, and would take the banner with it.
    if (qobject_cast<SshQuestionDialog*>(window) != nullptr)
        window = window->parentWidget();
    return new SshBannerDialog(window);
}

} // namespace

SshBannerDialog::SshBannerDialog(QWidget* parent)
    : QDialog(parent)
    , m_view(new LongText("sshBanners", mostSshBannerHeight, this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_ShowWithoutActivating); // the user may be typing a password
    setWindowTitle(tr("Messages at the login"));
    m_view->setFixedWidth(sshBannerWidth);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(windowTitle(), u"headline"_s, this));
    layout->addWidget(m_view);
    layout->addLayout(new DialogButtons(this, tr("Close")));
}

void SshBannerDialog::add(const SshNotice& notice)
{
    const QString words = notice.isOfJumpHost ? tr("The jump host of %1 says:\n%2") : tr("%1 says:\n%2");
    m_banners.append(words.arg(notice.server, notice.text));
    m_view->setText(m_banners.join(u"\n\n"_s), u"mono"_s);
    show();
}

SshTeller tellInDialog()
{
    return [](const SshNotice& notice) {
        if (notice.kind == SshNotice::Kind::Banner)
            QMetaObject::invokeMethod(
                qApp, [notice] { shownBannerDialog()->add(notice); }, Qt::QueuedConnection);
    };
}

} // namespace ringmaster
