/**
 * Tell the reader if the browser is too old for the page.
 *
 * This is a classic script of its own in conservative syntax, because such a browser cannot parse the main script.
 */

(function checkBrowser() {
  function supportsLookbehind() {
    try {
      return new RegExp("(?<=a)b").test("ab");
    } catch (error) {
      return !(error instanceof SyntaxError);
    }
  }

  if (supportsLookbehind() && "DecompressionStream" in window && "structuredClone" in window) return;

  const note = document.getElementById("old-browser");
  if (!note) return;
  const translations = JSON.parse(note.getAttribute("data-translations") || "{}");
  const linked = /[#&]language=(\w+)/.exec(location.hash);
  const language = linked ? linked[1] : navigator.language.split("-")[0];
  if (translations[language]) {
    note.textContent = translations[language];
    note.lang = language;
  }
  note.hidden = false;
})();
