const collator = new Intl.Collator('en', { sensitivity: 'base', ignorePunctuation: true });

/** Whether two names are equal, ignoring case, accents and punctuation. An erased name (null) never matches. */
export const isSameName = (name: string | null | undefined, typed: string): boolean =>
  Boolean(name && collator.compare(name, typed) === 0);
