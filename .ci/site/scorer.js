// Adapts Sphinx's search to the manual.

// The manual has British spelling. A query in American spelling is translated.
const BRITISH_SPELLINGS = {
  aging: "ageing",
  defense: "defence",
  neighbor: "neighbour",
  polarization: "polarisation",
};

// Many pages use these options. The page that teaches one comes first.
const PAGES_OF_OPTIONS = {
  "--set": "sim/docs/parameters",
  "--vary": "sim/docs/sweeps",
};

// Sphinx ranks a page with a matching title no higher than one with a matching heading. "sweep" should find "Sweeps".
const MAIN_PAGE_BONUS = 20;

function normaliseQuery(query) {
  let text = query.trim().toLowerCase();
  for (const [american, british] of Object.entries(BRITISH_SPELLINGS)) {
    text = text.replaceAll(new RegExp(`\\b${american}`, "g"), british);
  }
  return text;
}

const runQuery = Search.query;
Search.query = (query) => runQuery(normaliseQuery(query));

Scorer.score = ([page, title, , , score]) => {
  const query = normaliseQuery(new URLSearchParams(location.search).get("q"));
  const option = query.replace(/^-*/, "--");
  const isMainPage = title.toLowerCase().startsWith(query) || PAGES_OF_OPTIONS[option] === page;
  return isMainPage ? score + MAIN_PAGE_BONUS : score;
};
