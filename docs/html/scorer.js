/* The order of search results. Sphinx scores a page by its best word alone, so many pages tie. Here a page counts by
 * its heading that has most of the words, rare ones above all, and the result leads to that heading. The pages for
 * developers and the changelog come last. */
var Scorer = {
    stems: text => new Set(splitQuery(text.toLowerCase()).filter(word => !stopwords.includes(word)).map(word => new Stemmer().stemWord(word))),

    /* Of each page, by its name: the heading that fits the query best. */
    bestHeadings() {
        const { alltitles, docnames } = Search._index, best = new Map();
        const headings = Object.entries(alltitles).map(([text, places]) => ({ text, places, stems: Scorer.stems(text) }));
        const rarity = stem => Math.log(headings.length / headings.filter(({ stems }) => stems.has(stem)).length);
        const words = [...Scorer.stems(new URLSearchParams(location.search).get("q"))].map(stem => [stem, rarity(stem)]);
        for (const { text, places, stems } of headings) {
            const weight = words.reduce((sum, [stem, rare]) => sum + (stems.has(stem) ? rare : 0), 0);
            for (const [file, id] of places)
                if (weight > (best.get(docnames[file])?.weight ?? 0))
                    best.set(docnames[file], { text, id, weight });
        }
        return best;
    },

    score(result) {
        const [page, title, section, , score] = result, heading = (Scorer.best ??= Scorer.bestHeadings()).get(page);
        if (!section && heading?.id && heading.text !== title)
            result.splice(1, 2, `${title} > ${heading.text}`, `#${heading.id}`);
        return (score + (section ? 100 : 0) + 20 * (heading?.weight ?? 0)) / (/^(internals\/|releases$)/.test(page) ? 1000 : 1);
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
