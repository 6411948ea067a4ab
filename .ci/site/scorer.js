// Sphinx ranks a page with a matching title no higher than one with a matching heading. "sweep" should find "Sweeps".
const TITLE_BONUS = 20;

Scorer.score = ([, title, , , score]) => {
  const query = new URLSearchParams(location.search).get("q").trim().toLowerCase();
  return title.toLowerCase().startsWith(query) ? score + TITLE_BONUS : score;
};
