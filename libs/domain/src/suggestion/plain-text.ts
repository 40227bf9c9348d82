// No officer checks a suggestion before all members read it. So its text must not lead elsewhere, or hide anything.

/** Persian and Indic scripts need the two joiners, and emoji need a joiner and a variation selector. */
const neededJoiners = /([^\p{ASCII}\p{Script=Latin}])(?:\u200c|\u200d|\ufe0f){1,2}/gu;
const hiddenCharacter = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]|\p{M}{5}/u;

/** Some of these end sentences in other scripts, so they count as dots only before Latin letters. */
const dotLookalikes =
  /(?:[\u00b7\u0660\u06d4\u06f0\u0701\u0702\u2022\u2027\u2219\u22c5\u2e31\u2e33\u3002\u30fb\ua4f8\ua60e]|[[(](?:\.|dot)[\])])(?=[a-z])/gi;

/** Units such as "sq.ft", whose endings are no domains, and the double l of Catalan. */
const harmlessDots = /\.(?:ft|oz|yd)\b(?!\.\S)|l\u00b7l/gi;

const linkPatterns = [
  /:\/\/|\bwww\.|\b(?:https?|mailto|tel|sms):\S/i,
  // A domain ends in two letters or more, unlike "2.5 kg", "No.5" and "N.P.K.".
  /[\p{L}\p{M}\p{N}]\.(?:\p{M}*\p{L}){2}/u,
  /\d{1,3}(?:\.\d{1,3}){3}/,
];

/** Whether the text has neither a link nor an invisible character. */
export function isPlainText(text: string): boolean {
  const withoutJoiners = text.replace(neededJoiners, '$1');
  if (hiddenCharacter.test(withoutJoiners)) return false;
  const asRead = withoutJoiners.normalize('NFKC').replace(harmlessDots, 'x').replace(dotLookalikes, '.');
  return !linkPatterns.some((pattern) => pattern.test(asRead));
}
