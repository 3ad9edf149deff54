/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The list of pages is longer than the window: keep the current page in view. */
{
    const pages = document.querySelector("nav.pages"), current = pages.querySelector("a.current");
    if (current)
        pages.scrollTop = current.offsetTop - pages.clientHeight / 2;
}
/* Browsers do not let a local page read other files, from which Sphinx takes the excerpts of search results. */
if (location.protocol === "file:")
    DOCUMENTATION_OPTIONS.SHOW_SEARCH_SUMMARY = false;
