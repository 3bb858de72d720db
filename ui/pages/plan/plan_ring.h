// SPDX-License-Identifier: GPL-3.0-or-later
// The ring on which a plan is made, by mouse or keyboard. It only asks for edits; the page answers with a new
// scene.
//
//   add a node       drag the ghost onto the ring        Insert or +
//   take a node off  drag its card or range away         Left and Right choose the node; Delete or -
//   move a token     drag its range along                Up and Down choose the token; Shift+Left,
//   Shift+Right
#pragma once

#include "ui/pages/plan/plan_scene.h"
#include "ui/theme/theme.h"

#include <QPixmap>
#include <QWidget>

namespace ringmaster {

class PlanRing : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    static constexpr int slotsEachKeyPress = 256; // with Ctrl as well: one slot

    // theme must outlive the widget.
    PlanRing(const Theme& theme, QWidget* parent);

    void setScene(const PlanScene& scene);
    const PlanScene& scene() const { return m_scene; }
    void setWords(const PlanSummary& words);
    // A ring that is not editable ignores the mouse and the keyboard.
    void setEditable(bool isEditable);
    void choose(const QString& node); // emits no signal
    // Returns null if no node of the scene is chosen.
    const SceneNode* chosen() const;

    SceneLayout sceneLayout() const { return SceneLayout::fitting(rect(), m_scene.cluster); }

Q_SIGNALS:
    void nodeChosen(const QString& node);
    void addAsked();
    void toggleAsked(const QString& node); // see PlanEditor::toggle()
    void tokenMoveAsked(const QString& node, Slot from, Slot to);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Drag {
        SceneNode node;
        std::optional<Slot> token; // of the range that was picked up; nothing: a card
        QPointF start;
        QPointF pointer;
        bool hasMoved = false; // otherwise it is still a click
    };
    enum class Drop { Nothing, Add, Toggle, MoveToken };

    std::optional<Drag> dragFrom(QPointF point) const;
    Drop dropOf(const Drag& drag) const;
    Slot slotOf(const Drag& drag) const;
    PlanSummary wordsNow() const;
    void paintDrag(QPainter& painter, const Drag& drag) const;
    void setChoice(const SceneChoice& choice);
    void chooseNextNode(int direction);
    void chooseNextToken(int direction);
    void shiftToken(int slots);
    void describe();

    const Theme& m_theme;
    PlanScene m_scene;
    PlanSummary m_words;
    SceneChoice m_choice;
    bool m_isEditable = true;
    std::optional<Drag> m_drag;
    QPixmap m_rings; // null: to be painted again
};

} // namespace ringmaster
