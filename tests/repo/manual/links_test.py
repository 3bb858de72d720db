# SPDX-License-Identifier: GPL-3.0-or-later
"""The references of all Markdown files lead somewhere, in the repository and in the installed manual."""

import subprocess
import tempfile
import unittest
from pathlib import Path

import links

SOURCE = Path(__file__).resolve().parents[3]
MANUAL = SOURCE / "resources/manual"


class Case(unittest.TestCase):
    def folder_with(self, files: dict[str, str]) -> Path:
        root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text, encoding="utf-8")
        return root

    def assert_none(self, problems: list[str]) -> None:
        self.assertTrue(not problems, "\n" + "\n".join(problems))


class Repository(Case):
    def test_links_pictures_and_anchors_resolve(self) -> None:
        self.assert_none(links.broken_links(SOURCE))

    def test_the_index_leads_to_every_page_of_the_manual(self) -> None:
        self.assert_none(links.unreachable_pages(MANUAL / "README.md"))

    def test_paths_in_backticks_exist(self) -> None:
        self.assert_none(links.missing_paths(SOURCE))

    def test_the_tests_behind_the_guarantees_exist(self) -> None:
        self.assert_none(links.missing_tests(MANUAL / "internals/promises.md", SOURCE / "tests"))


class InstalledManual(Case):
    def install(self, resources: Path) -> Path:
        target = self.folder_with({})
        subprocess.run(["cmake", f"-Dresources={resources}", f"-Ddestination={target}", "-P",
                        SOURCE / "packaging/install_manual.cmake"], check=True, stdout=subprocess.DEVNULL)
        return target

    def test_has_all_pages_and_no_broken_link(self) -> None:
        target = self.install(SOURCE / "resources")
        self.assertEqual([page.relative_to(target / "manual") for page in links.pages_in(target / "manual")],
                         [page.relative_to(MANUAL) for page in links.pages_in(MANUAL)])
        self.assert_none(links.broken_links(target))

    def test_links_into_the_source_become_text(self) -> None:
        page = "[a](../a.md); [`b.h`](../../../app/b.h), [the rules](../../../app/c.md#x) [d](../../stories/d.ring)\n"
        target = self.install(self.folder_with({"manual/deep/page.md": page}))
        self.assertEqual((target / "manual/deep/page.md").read_text(),
                         "[a](../a.md); `b.h`, the rules (`app/c.md` in the source) [d](../../stories/d.ring)\n")


class Checker(Case):
    def test_finds_a_missing_file_picture_and_heading(self) -> None:
        root = self.folder_with({"a.md": "# A\n[x](gone.md)\n![x](gone.png)\n[x](#b)\n[`x`](b.md#a)\n[x](..)", "b.md": "# B"})
        self.assertEqual(links.broken_links(root), [
            "a.md:2: no such file: gone.md", "a.md:3: no such file: gone.png", "a.md:4: no such heading: #b",
            "a.md:5: no such heading: b.md#a", "a.md:6: no such file: .."])

    def test_accepts_sound_links_and_ignores_code_and_builds(self) -> None:
        root = self.folder_with({
            "a.md": "[x](d/b.md#n-r-and-w) [x](d/b.md#use-1) [x](d) [x](https://example.org) `[x](y)`\n```\n[x](y)\n```",
            "d/b.md": "## N, R and `W`\n## Use\n## Use\n[x](../a.md)",
            "build/c.md": "[x](gone.md)"})
        self.assertEqual(links.broken_links(root), [])

    def test_a_comment_in_code_is_no_heading(self) -> None:
        root = self.folder_with({"a.md": "```sh\n# b\n```\n[x](#b)"})
        self.assertEqual(links.broken_links(root), ["a.md:4: no such heading: #b"])

    def test_finds_pages_that_only_link_to_each_other(self) -> None:
        root = self.folder_with({"README.md": "[x](a.md)", "a.md": "[x](d/b.md#b)", "d/b.md": "",
                                 "y.md": "[x](z.md)", "z.md": "[x](y.md)"})
        self.assertEqual(links.unreachable_pages(root / "README.md"), ["y.md", "z.md"])

    def test_finds_a_missing_path(self) -> None:
        root = self.folder_with({"a.md": "`app/gone.h`\n`./packaging/gone --all`\n`ui/gone/<name>/`", "app/b.h": ""})
        self.assertEqual(links.missing_paths(root), [
            "a.md:1: no such path: app/gone.h", "a.md:2: no such path: packaging/gone",
            "a.md:3: no such path: ui/gone/<name>/"])

    def test_accepts_wildcards_placeholders_and_foreign_paths(self) -> None:
        root = self.folder_with({"a.md": "`app/` `app/b` `app/*.h` `app/<name>/c` `app/NAME/c` `/srv/app/c`", "app/b.h": ""})
        self.assertEqual(links.missing_paths(root), [])

    def test_finds_a_missing_test(self) -> None:
        root = self.folder_with({"a.md": "`b_test`, `gone_test`", "tests/unit/b_test.cpp": ""})
        self.assertEqual(links.missing_tests(root / "a.md", root / "tests"), ["gone_test"])


if __name__ == "__main__":
    unittest.main()
