"""Sphinx's settings for the manual (see `build`). They must work with Sphinx 5.3 of Debian 12 and with later versions."""

import collections
import re
from pathlib import Path

from docutils import nodes

project = "hactl"
root_doc = "README"
language = "en"
extensions = ["myst_parser"]

# The pages are plain CommonMark with tables. link_html() handles their links.
myst_all_links_external = True
myst_disable_syntax = ["myst_block_break", "myst_line_comment", "myst_role", "myst_target"]
smartquotes = False  # it would turn --force into a dash
highlight_language = "none"

html_title = "hactl manual"
html_theme = "theme"
html_theme_path = ["."]
html_copy_source = False
html_use_index = False
html_permalinks_icon = "#"
html_search_scorer = str(Path(__file__).with_name("scorer.js"))


def add_navigation(app, page, source):
    """The index is the navigation: each section is a group, and each of its links to a page is an entry."""
    if page != root_doc:
        return
    seen = set()
    toctrees = ""
    for title, text in re.findall(r"^## ([^\n]*)\n(.*?)(?=^## |\Z)", source[0], re.M | re.S):
        toctrees += f"\n```{{toctree}}\n:hidden:\n:caption: {title}\n\n"
        for label, target in re.findall(r"\[([^][]*)\]\(([^)#]*)\.md\)", text):
            if target not in seen:
                seen.add(target)
                toctrees += f"{label[0].upper()}{' '.join(label.split())[1:]} <{target}>\n"
        toctrees += "```\n"
    source[0] += toctrees


def name_sections(app, doctree):
    """Give each section the anchor that it has in Markdown, as tests/check-docs computes it."""
    earlier = collections.Counter()
    for section in doctree.findall(nodes.section):
        anchor = re.sub(r"[^\w -]", "", section[0].astext().lower()).replace(" ", "-")
        section["ids"] = [f"{anchor}-{earlier[anchor]}" if earlier[anchor] else anchor]
        earlier[anchor] += 1


def link_html(app, doctree):
    for link in doctree.findall(nodes.reference):
        if "refuri" in link:
            link["refuri"] = re.sub(r"^([^:#]*)\.md(?=#|$)", r"\1.html", link["refuri"])


def setup(app):
    app.connect("source-read", add_navigation)
    app.connect("doctree-read", name_sections, priority=100)  # before Sphinx collects the tables of contents
    app.connect("doctree-read", link_html)
