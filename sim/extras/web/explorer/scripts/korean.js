/** Choose Korean particles, whose form depends on the last sound of the preceding word. */

/**
 * The form after a consonant and after a vowel, by the placeholder that translators write.
 * @type {Record<string, [string, string]>}
 */
const PARTICLE_FORMS = {
  "은(는)": ["은", "는"],
  "이(가)": ["이", "가"],
  "을(를)": ["을", "를"],
  "과(와)": ["과", "와"],
  "(으)로": ["으로", "로"],
};

/** The last character of a word, an optional remark in parentheses and closing marks, and a placeholder. */
const PLACEHOLDER = /([가-힣\w%])((?:\([^()]*\))?[^\w가-힣%]{0,2})(은\(는\)|이\(가\)|을\(를\)|과\(와\)|\(으\)로)/g;

// Unicode orders Hangul syllables in blocks of 28, one for each final consonant. The first has none.
const FIRST_SYLLABLE = 0xac00;
const FINALS_PER_BLOCK = 28;
const FINAL_RIEUL = 8;

/**
 * Classify the last sound of a character. Digits and Latin letters are classified as they are read in Korean.
 * @param {string} character
 * @returns {"vowel" | "rieul" | "consonant"}
 */
function getFinalSound(character) {
  const offset = character.charCodeAt(0) - FIRST_SYLLABLE;
  if (offset >= 0) {
    const final = offset % FINALS_PER_BLOCK;
    if (final === 0) return "vowel";
    return final === FINAL_RIEUL ? "rieul" : "consonant";
  }
  if ("178lr".includes(character.toLowerCase())) return "rieul";
  return "036mn".includes(character.toLowerCase()) ? "consonant" : "vowel";
}

/**
 * Replace each placeholder such as 은(는) with the form that fits the word before it.
 * @param {string} text
 */
export function resolveParticles(text) {
  return text.replace(PLACEHOLDER, (_, character, mark, placeholder) => {
    const [afterConsonant, afterVowel] = PARTICLE_FORMS[placeholder];
    const sound = getFinalSound(character);
    // 로 also follows the consonant ㄹ.
    const takesVowelForm = sound === "vowel" || (sound === "rieul" && placeholder === "(으)로");
    return character + mark + (takesVowelForm ? afterVowel : afterConsonant);
  });
}
