// SPDX-License-Identifier: GPL-3.0-or-later
// The dock with the Write and Read forms side by side. When closed, it is a line with the names of the forms
// and the last result.
#pragma once

#include "ui/widgets/forms/read_form.h"
#include "ui/widgets/forms/write_form.h"

class QPushButton;

namespace ringmaster {

class ElidedLabel;

class DataDock : public QWidget {
    Q_OBJECT
public:
    static constexpr int closedHeight = 36;

    // port and theme: must outlive the dock.
    DataDock(KeyValuePort& port, const Theme& theme, QWidget* parent = nullptr);

    WriteForm* writeForm() const { return m_write; }
    ReadForm* readForm() const { return m_read; }
    void setFacts(const ClusterFacts& facts);
    void setKey(const QString& key);

    bool isOpen() const { return m_open; }
    void setOpen(bool open);

Q_SIGNALS:
    // A request has returned the content of a key.
    void keyShown(const ringmaster::Key& key, const ringmaster::ClientValue& value);
    // The user wants to open or close the forms. The owner calls setOpen().
    void openAsked(bool open);

private:
    QWidget* makeBar();
    QWidget* makeBody();
    void showLast(const QString& outcome);

    WriteForm* m_write;
    ReadForm* m_read;
    QPushButton* m_toggle;
    ElidedLabel* m_last;
    QWidget* m_body;
    bool m_open = true;
};

} // namespace ringmaster
