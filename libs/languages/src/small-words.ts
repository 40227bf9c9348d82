// Some small words change with the sound that follows. A message can't know that sound, since it is in a value.

interface Rule {
  /** Finds the word with its space, and the placeholder after it. */
  readonly word: RegExp;
  readonly nextSound: RegExp;
  readonly change: (word: string) => string;
}

/** Matches one of these words before a placeholder, as in "de {name}" or "de <b>{name}</b>". */
const beforePlaceholder = (words: string): RegExp =>
  new RegExp(String.raw`(?<![\p{L}’])(${words}) (?=(?:<\w+>)?\{(\w+)\})`, 'giu');

const rulesByLanguage: Readonly<Record<string, readonly Rule[]>> = {
  // « de Anna » becomes « d’Anna ». A name with H keeps « de », which is never wrong.
  fr: [
    {
      word: beforePlaceholder('de|que|lorsque|puisque'),
      nextSound: /^[aeiouœæ]/i,
      change: (word) => `${word.slice(0, -1)}’`,
    },
  ],
  // "y Inés" becomes "e Inés", and "o Omar" becomes "u Omar".
  es: [
    { word: beforePlaceholder('y'), nextSound: /^h?i(?![aeo])/i, change: () => 'e ' },
    { word: beforePlaceholder('o'), nextSound: /^h?o/i, change: () => 'u ' },
  ],
};

/** The message with its small words fitted to the values that follow them. The values themselves stay as they are. */
export function fitSmallWords(message: string, language: string, values: object): string {
  const fit = (text: string, { word, nextSound, change }: Rule) =>
    text.replace(word, (whole, smallWord: string, name: string) => {
      const value: unknown = Reflect.get(values, name);
      if (typeof value !== 'string') return whole;
      // The form NFD puts an accent behind its letter, so that "É" begins with "E".
      const beginsWithSound = nextSound.test(value.normalize('NFD'));
      return beginsWithSound ? change(smallWord) : whole;
    });
  return rulesByLanguage[language]?.reduce(fit, message) ?? message;
}
