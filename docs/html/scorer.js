/* The order of search results. Sphinx scores a page by its best word alone, so many pages tie. Here a matching section
 * comes first, then pages with the words in their title. The pages for developers and the changelog come last. */
var Scorer = {
    score([page, title, section, , score]) {
        const words = new URLSearchParams(location.search).get("q").toLowerCase().match(/\w{4,}/g) ?? [];
        const bonus = (section ? 100 : 0) + 20 * words.filter(word => title.toLowerCase().includes(word)).length;
        return (score + bonus) / (/^(internals\/|releases$)/.test(page) ? 1000 : 1);
    },
    objNameMatch: 11,
    objPartialMatch: 6,
    objPrio: {},
    objPrioDefault: 0,
    title: 15,
    partialTitle: 7,
    term: 5,
    partialTerm: 2,
};
