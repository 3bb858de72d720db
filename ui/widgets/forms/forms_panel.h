// SPDX-License-Identifier: GPL-3.0-or-later
// The Write, Read and Update forms as tabs, with the choice of the node that takes their requests, above
// another widget such as the inspector. If the panel is too low for both, that widget becomes a tab too.
#pragma once

#include "ui/widgets/forms/read_form.h"
#include "ui/widgets/forms/update_form.h"
#include "ui/widgets/forms/write_form.h"

class QFrame;

namespace ringmaster {

class Session;
class TabButton;
class ThroughButton;

class FormsPanel : public QWidget {
    Q_OBJECT
public:
    enum class Tab { Write, Read, Update, Inspector };

    // port and theme: must outlive the panel. Takes ownership of `inspector`.
    FormsPanel(KeyValuePort& port, const Theme& theme, QWidget* inspector, QWidget* parent = nullptr);

    WriteForm* writeForm() const { return m_write; }
    ReadForm* readForm() const { return m_read; }
    UpdateForm* updateForm() const { return m_update; }
    // through: the node that takes the requests of the port; empty for any node.
    void setFacts(const ClusterFacts& facts, const QString& through = {});
    // Tells the forms the user's rights and what the selected key holds. session: must outlive the panel.
    void follow(Session& session);
    void setKey(const QString& key);
    // Shows the key in the form that suits its kind, with the cursor in the value.
    void beginChange(const QString& key);
    // Gives the key to each form that holds nothing that the user has typed and not sent.
    void offerKey(const QString& key);
    // Tab::Inspector does nothing while the inspector stands below the forms.
    void showTab(Tab tab);
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    // A request has returned the content of a key.
    void keyShown(const ringmaster::Key& key, const ringmaster::ClientValue& value);
    void keyMissed(const ringmaster::Key& key); // the cluster could not serve a request for it
    void throughAsked(const QString& node);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeBar(const Theme& theme);
    void connectForms();
    bool isLow() const;
    void arrange();

    WriteForm* m_write;
    ReadForm* m_read;
    UpdateForm* m_update;
    ThroughButton* m_through;
    QFrame* m_rule;
    QWidget* m_inspector;
    QList<TabButton*> m_tabs; // by Tab
    Tab m_tab = Tab::Write;
    bool m_isSplit = false;
};

} // namespace ringmaster
