// The tolerant search of `cases/engine/matching.py`, for a device that is offline. One table of examples tests both.
"use strict";
const caseMatching = (() => {
  const TITLES = new Set(`m mr monsieur dhr meneer herr mme madame mlle melle mademoiselle veuve vve mrs ms mevr mevrouw frau
    famille family mm mmes et`.split(/\s+/));
  const LEADING_TITLES = new Set(["dr", "docteur", "docteure", "maitre"]);
  const LETTERS = { œ: "oe", æ: "ae", ß: "ss", ł: "l", ø: "o", đ: "d", ı: "i" };
  const MIN_PHONE_DIGITS = 6, PHONE_END = 9, MIN_MISSPELT_LETTERS = 5;
  const isNumber = word => /^\d+$/.test(word);

  function tokenize(value) {
    const folded = value.toLowerCase().normalize("NFKD").replace(/\p{M}/gu, "").replace(/[œæßłøđı]/g, letter => LETTERS[letter]);
    return folded.match(/[\p{L}\p{N}_]+/gu) || [];
  }

  function listWords(value) {
    const words = tokenize(value), untitled = words.filter(word => !TITLES.has(word));
    if (untitled.length > 1 && LEADING_TITLES.has(untitled[0])) return untitled.slice(1);
    return untitled.length ? untitled : words;
  }

  // One letter more, one less, one wrong, or two swapped.
  function isOneLetterOff(one, other) {
    let at = 0;
    while (at < one.length && one[at] === other[at]) at++;
    const endsAlike = (skipped, otherSkipped) => one.slice(at + skipped) === other.slice(at + otherSkipped);
    const isSwap = one[at] === other[at + 1] && one[at + 1] === other[at] && endsAlike(2, 2);
    return isSwap || endsAlike(1, 1) || endsAlike(1, 0) || endsAlike(0, 1);
  }

  function parse(typed) {
    const digits = typed.replace(/\D/g, "").replace(/^0+/, "").slice(-PHONE_END);
    return { words: listWords(typed), digits: digits.length >= MIN_PHONE_DIGITS ? digits : "" };
  }

  function finds({ words, digits }, name, address, phones) {
    if (digits && phones.replace(/[^\d\n]/g, "").includes(digits)) return true;
    const own = listWords(name), place = tokenize(address), joined = `${own.join("")} ${place.join("")}`;
    const hasNumber = number => [...own, ...place].some(word => word.replace(/[abcdeirst]+$/, "") === number);
    const isMisspelt = word => word.length >= MIN_MISSPELT_LETTERS && own.some(each => isOneLetterOff(word, each));
    return words.length > 0 && words.every(word => isNumber(word) ? hasNumber(word) : joined.includes(word) || isMisspelt(word));
  }

  function countHits(queries, name, aliases, address, phones) {
    const own = listWords(name), found = queries.filter(query => finds(query, `${name} ${aliases}`, address, phones));
    return 2 * found.length + queries.some(query => own.length > 0 && own.every(word => query.words.includes(word)));
  }

  return { parse, finds, countHits };
})();
