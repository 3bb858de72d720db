file(GLOB_RECURSE sources CONFIGURE_DEPENDS "*.cpp" "*.h")
set(manual "${CMAKE_SOURCE_DIR}/resources/manual")
file(GLOB_RECURSE chapters CONFIGURE_DEPENDS RELATIVE "${manual}" "${manual}/*.md")
list(TRANSFORM chapters REPLACE "^(.+)$" "<file alias=\"\\1\">${manual}/\\1</file>")
list(JOIN chapters "\n" chapters)
file(CONFIGURE OUTPUT manual.qrc
    CONTENT "<RCC><qresource prefix=\"/ringmaster/manual\">\n@chapters@\n</qresource></RCC>" @ONLY)
qt_add_resources(resource_sources "${CMAKE_SOURCE_DIR}/resources/images/resources.qrc"
    "${CMAKE_CURRENT_BINARY_DIR}/manual.qrc")
add_library(ringmaster_ui STATIC ${sources} ${resource_sources})
target_link_libraries(ringmaster_ui PUBLIC ringmaster_lab Qt6::Widgets Qt6::Charts)
target_link_libraries(ringmaster_ui INTERFACE $<LINK_ONLY:qt6keychain>) # without the definitions of Qt D-Bus
ringmaster_quick(ringmaster_ui ${ringmaster_outside_headers}
    <QAction> <QBoxLayout> <QFormLayout> <QGridLayout> <QLabel> <QLineEdit> <QPainter> <QPlainTextEdit> <QPushButton>
    <QScrollArea> <QStyledItemDelegate> <QToolButton> <QTreeView> <QWidget>)
