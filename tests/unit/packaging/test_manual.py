#!/usr/bin/python3
"""The manual as it is installed (docs/html/build): test_manual.py DOCS BUILT ON|OFF

A link to a section that the source lacks too is left to tests/check-docs, so that it does not stop the build of a package.
"""

import re
import sys
import unittest
from html.parser import HTMLParser
from pathlib import Path

DOCS, BUILT = (Path(path).resolve() for path in sys.argv[1:3])
MARKDOWN, HTML = BUILT / "markdown", BUILT / "html"
PAGES = sorted(page.relative_to(MARKDOWN) for page in MARKDOWN.rglob("*.md"))


def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", (MARKDOWN / page).read_text("utf-8"), flags=re.M | re.S)


def links(page):
    return re.findall(r"\]\((?![a-z]+:)([^)\s]+)\)", re.sub(r"`[^`\n]*`", "code", prose(page)))


def as_html(link):
    return re.sub(r"\.md(?=#|$)", ".html", link)


class Page(HTMLParser):
    def __init__(self, path):
        super().__init__()
        self.area, self.tags = None, []
        self.feed(path.read_text("utf-8"))

    def handle_starttag(self, tag, attrs):
        if tag in ("nav", "main"):
            self.area = dict(attrs)["class"]
        self.tags.append((self.area, tag, dict(attrs)))

    def values(self, area, *names):
        return {attrs[name] for at, _, attrs in self.tags for name in names if at == area and name in attrs}


class Markdown(unittest.TestCase):
    def test_every_page_is_installed(self):
        self.assertLessEqual({page.relative_to(DOCS) for page in DOCS.rglob("*.md")}, set(PAGES))

    def test_no_link_is_dead(self):
        for page in PAGES:
            for link in links(page):
                path = link.split("#")[0]
                target = (MARKDOWN / page.parent / path).resolve()
                self.assertTrue(target.is_relative_to(MARKDOWN) and target.exists(), f"{page}: {link}")


@unittest.skipIf(sys.argv[3] == "OFF", "HACTL_HTML is off")
class Html(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.pages = {path.relative_to(HTML): Page(path) for path in HTML.rglob("*.html")}

    def test_headings_have_their_markdown_anchors_and_are_in_the_contents(self):
        for page in PAGES:
            html = self.pages[page.with_suffix(".html")]
            headings = (re.sub(r"\]\(.*?\)", "", text) for text in re.findall(r"^##+ (.*)", prose(page), re.M))
            anchors = {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}
            self.assertLessEqual(anchors, html.values("body", "id"), page)
            self.assertLessEqual({f"#{anchor}" for anchor in anchors}, html.values("contents", "href"), page)

    def test_links_are_those_of_the_markdown(self):
        for page in PAGES:
            found = self.pages[page.with_suffix(".html")].values("body", "href", "src")
            wanted = {as_html(link) for link in links(page) if not link.endswith((".png", ".svg"))}
            self.assertLessEqual(wanted, found, page)

    def test_the_navigation_has_the_pages_of_the_index(self):
        wanted = {as_html(link) for link in links(Path("README.md")) if link.endswith(".md")}
        self.assertGreater(len(wanted), 30)
        self.assertEqual(self.pages[Path("search.html")].values("pages", "href"), wanted)

    def test_every_file_is_local_and_exists(self):
        for path, page in self.pages.items():
            used = {(tag, attrs.get("src", attrs.get("href", ""))) for _, tag, attrs in page.tags}
            for tag, link in used:
                if not (tag == "a" and re.match(r"[a-z]+:", link)):
                    self.assertTrue((HTML / path.parent / link.split("#")[0]).exists(), f"{path}: {link}")
        self.assertNotRegex((HTML / "_static/manual.css").read_text(), r"@import|url\(")

    def test_nothing_is_inline(self):
        """Cockpit's content security policy refuses inline scripts and styles."""
        for path, page in self.pages.items():
            for _, tag, attrs in page.tags:
                self.assertFalse(tag == "style" or "style" in attrs or (tag == "script" and "src" not in attrs), path)

    def test_the_search_index_has_every_page(self):
        index = (HTML / "searchindex.js").read_text("utf-8")
        for page in PAGES:
            self.assertIn(f'"{page}"', index)


unittest.main(argv=sys.argv[:1])
