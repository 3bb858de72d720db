# HOT is what runs for each frame of the live picture.
ringmaster_library(ringmaster_ui FOLDER . HEADERS window USES ringmaster_lab Qt6::Widgets Qt6::Charts
    HOT widgets/ring+theme widgets/scene
    COLD .+flows/restart flows pages+pages/servers+flows/servers+session/servers
         pages/dashboard+pages/plan+pages/replicas
         pages/keys+pages/conflicts+pages/live+widgets/slides+flows/present+pages/stories widgets)
target_link_libraries(ringmaster_ui INTERFACE $<LINK_ONLY:qt6keychain>) # without the definitions of Qt D-Bus

set(manual "${CMAKE_SOURCE_DIR}/resources/manual")
file(GLOB_RECURSE chapters CONFIGURE_DEPENDS RELATIVE "${manual}" "${manual}/*.md")
list(TRANSFORM chapters REPLACE "^(.+)$" "<file alias=\"\\1\">${manual}/\\1</file>")
list(JOIN chapters "\n" chapters)
file(CONFIGURE OUTPUT manual.qrc
    CONTENT "<RCC><qresource prefix=\"/ringmaster/manual\">\n@chapters@\n</qresource></RCC>" @ONLY)

# packaging/story-pictures makes these.
set(story_pictures "${CMAKE_SOURCE_DIR}/resources/images/story_pictures")
file(GLOB pictures CONFIGURE_DEPENDS RELATIVE "${story_pictures}" "${story_pictures}/*.png")
list(TRANSFORM pictures REPLACE "^(.+)$" "<file alias=\"\\1\">${story_pictures}/\\1</file>")
list(JOIN pictures "\n" pictures)
file(CONFIGURE OUTPUT story_pictures.qrc
    CONTENT "<RCC><qresource prefix=\"/ringmaster/story_pictures\">\n@pictures@\n</qresource></RCC>" @ONLY)

ringmaster_add_resources(ringmaster_ui ../resources/images/resources.qrc ../resources/present/present.qrc
    "${CMAKE_CURRENT_BINARY_DIR}/manual.qrc" "${CMAKE_CURRENT_BINARY_DIR}/story_pictures.qrc")
