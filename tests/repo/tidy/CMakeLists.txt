# The source tree's own test: tree_test looks at the tree, rules_test proves that each rule can fail.
ringmaster_library(ringmaster_tidy FOLDER . EXCLUDE _test.cpp HEADERS network USES Qt6::Network Qt6::Sql COLD .)
ringmaster_suites(tidy FILES *_test.cpp USES ringmaster_tidy LABELS unit)

# It looks at what these programs link, and its rules for includes complete the link check of the layers.
add_dependencies(tidy_tree_test ringnode ringctl layers)
