/** The language in which something is written, as a tag such as "fr" or "am-ET"; undefined if it is unknown. */
export type Language = string | undefined;

/** How the writers of a language mark figures. */
interface Marks {
  /** Each mark that can stand before decimals. Countries with one language can differ, as Mexico and Spain do. */
  readonly decimal: readonly string[];
  /** Whether groups of digits are separated by blanks, so that a comma has no other use. */
  readonly hasBlanks: boolean;
}

const unknown: Marks = { decimal: ['.', ','], hasBlanks: false };
const marksByLanguage = new Map<string, Marks>();

function findMark(tag: string, type: 'decimal' | 'group'): string {
  const parts = new Intl.NumberFormat(tag, { numberingSystem: 'latn' }).formatToParts(1_234_567.5);
  return parts.find((part) => part.type === type)?.value ?? '';
}

function askIntl(language: string): Marks {
  // For a language that it does not know, Intl would answer with the marks of this machine's language.
  if (Intl.NumberFormat.supportedLocalesOf(language).length === 0) return unknown;
  const tags = [language, new Intl.Locale(language).language];
  return {
    decimal: tags.map((tag) => findMark(tag, 'decimal')),
    hasBlanks: tags.every((tag) => /\s/.test(findMark(tag, 'group'))),
  };
}

export function lookUpMarks(language: Language): Marks {
  if (!language) return unknown;
  const marks = marksByLanguage.get(language) ?? askIntl(language);
  marksByLanguage.set(language, marks);
  return marks;
}
