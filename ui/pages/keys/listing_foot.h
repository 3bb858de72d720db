// SPDX-License-Identifier: GPL-3.0-or-later
// The line below the table of keys: how far the search is, how to stop or repeat it, and the acts on several
// selected keys. Its height never changes.
#pragma once

#include "ui/pages/keys/listing_status.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace ringmaster {

class ElidedLabel;

class ListingFoot : public QWidget {
    Q_OBJECT
public:
    // command: the link to the ringctl command; the foot takes it.
    ListingFoot(QWidget* command, QWidget* parent);

    void setStatus(const ListingStatus& status);
    // whyNotDelete: empty if the user may delete them.
    void setChosen(int count, const QString& whyNotDelete);

Q_SIGNALS:
    void offerTaken(ringmaster::ListingStatus::Offer offer);
    void selectAllAsked();
    void deleteAsked();

private:
    QPushButton* newButton(const QString& text, const char* name, const char* kind);

    ElidedLabel* m_note;
    QProgressBar* m_progress;
    QLabel* m_chosen;
    QPushButton* m_offerButton;
    QPushButton* m_all;
    QPushButton* m_delete;
    ListingStatus::Offer m_offer = ListingStatus::Offer::Refresh;
};

} // namespace ringmaster
