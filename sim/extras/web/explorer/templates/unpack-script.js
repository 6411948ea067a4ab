/** Decompress and run the page's script, which is stored at a third of its size. `page.py` compresses it. */

/**
 * Decode base 85, as `scripts/data.js` does. That module is part of what must be decoded here.
 * @param {string} text
 */
function decodeBase85(text) {
  const words = new DataView(new ArrayBuffer(4 * Math.ceil(text.length / 5)));
  for (let start = 0; start < text.length; start += 5) {
    let word = 0;
    for (let index = start; index < start + 5; index++) {
      // A short last group is padded with the highest digit.
      const code = index < text.length ? text.charCodeAt(index) : 126;
      const digit = code - 40 - Number(code > 60) - Number(code > 62);
      word = 85 * word + digit;
    }
    words.setUint32((4 * start) / 5, word);
  }
  return new Uint8Array(words.buffer, 0, Math.floor((4 * text.length) / 5));
}

const bytes = decodeBase85(document.getElementById("script")?.textContent ?? "");
const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));

const script = document.createElement("script");
script.type = "module";
script.textContent = await new Response(stream).text();
document.body.append(script);
