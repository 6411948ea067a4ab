/** Decompress and run the page's script, which is stored at a third of its size. `page.py` compresses it. */

const packed = atob(document.getElementById("script")?.textContent ?? "");
const bytes = Uint8Array.from(packed, (character) => character.charCodeAt(0));
const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));

const script = document.createElement("script");
script.type = "module";
script.textContent = await new Response(stream).text();
document.body.append(script);
