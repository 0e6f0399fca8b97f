// Web worker that solves an ALTCHA proof of work: it finds the number whose SHA-256, with the salt, matches.
// SHA-256 (FIPS 180-4) is implemented here because `crypto.subtle` is not available over plain HTTP.
'use strict';
const PRIMES = [];
for (let n = 2; PRIMES.length < 64; n += 1) if (PRIMES.every(prime => n % prime)) PRIMES.push(n);
const fraction = root => (root % 1) * 2 ** 32 | 0;
const INITIAL = PRIMES.slice(0, 8).map(prime => fraction(Math.sqrt(prime)));
const K = Int32Array.from(PRIMES, prime => fraction(Math.cbrt(prime)));
const w = new Int32Array(64);
const rotate = (word, bits) => word >>> bits | word << 32 - bits;

// The digest of an ASCII text, as eight signed words.
function sha256(text) {
  const words = new Array(((text.length + 8 >> 6) + 1) * 16).fill(0);
  for (let i = 0; i <= text.length; i += 1) words[i >> 2] |= (i < text.length ? text.charCodeAt(i) : 0x80) << 24 - i % 4 * 8;
  words[words.length - 1] = text.length * 8;
  let hash = INITIAL;
  for (let block = 0; block < words.length; block += 16) {
    let [a, b, c, d, e, f, g, h] = hash;
    for (let i = 0; i < 64; i += 1) {
      if (i < 16) w[i] = words[block + i];
      else {
        const x = w[i - 15], y = w[i - 2];
        w[i] = w[i - 16] + (rotate(x, 7) ^ rotate(x, 18) ^ x >>> 3) + w[i - 7] + (rotate(y, 17) ^ rotate(y, 19) ^ y >>> 10);
      }
      const t1 = h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + (e & f ^ ~e & g) + K[i] + w[i] | 0;
      const t2 = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
      h = g; g = f; f = e; e = d + t1 | 0; d = c; c = b; b = a; a = t1 + t2 | 0;
    }
    hash = [a, b, c, d, e, f, g, h].map((word, i) => word + hash[i] | 0);
  }
  return hash;
}

onmessage = ({ data: { algorithm, challenge, maxNumber, salt, signature } }) => {
  const target = challenge.match(/.{8}/g).map(hex => parseInt(hex, 16) | 0);
  for (let number = 0; number <= maxNumber; number += 1) {
    if (sha256(salt + number).every((word, i) => word === target[i])) {
      return postMessage(btoa(JSON.stringify({ algorithm, challenge, number, salt, signature })));
    }
  }
  return postMessage('');
};
