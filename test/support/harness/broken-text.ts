// Finds what only a fault in the program puts on a page or into a download.
import { readLanguageFile } from '@jointly/languages';

const keys = Object.keys(readLanguageFile('en'));
/** The first two parts of each key, so that a key which lacks its text is found too. */
const keyBeginnings = new Set(keys.map((key) => key.split('.', 2).join('.')));

const brokenValue = /\b(NaN|undefined|Infinity|Invalid Date)\b|\[object \w+\]/;

/** A hash or a token in either spelling of Base64. */
const base64 = /[\w+/]{22,}=|[\w-]{22,}/g;

/** Random letters can spell "NaN". They differ from a long name of a file by their other capitals. */
const withoutChanceWords = (content: string): string =>
  content.includes('NaN')
    ? content.replace(base64, (word) => (/[A-Z]/.test(word.replaceAll('NaN', '')) ? word.replaceAll('NaN', '') : word))
    : content;

/** Two sentences without a space between them, as they are copied or read aloud: "abstained.Votes needed". */
const joinedSentences = /(?<![\w./@-])[a-z]{3,}\.(?:<br ?\/?>)?[A-Z][a-z]+ [a-z]/;

/** The text that people read or hear, without names of fields and addresses. */
const readableText = (content: string): string =>
  content.replace(/<[^>]*>/g, (tag) => ` ${tag.match(/ (aria-label|alt|title|placeholder)="[^"]*"/g)?.join() ?? ''} `);

const withSurroundings = ({ input, index }: RegExpExecArray): string =>
  input.slice(Math.max(0, index - 80), index + 60);

/** The first broken value, missing space or raw key of a text, with the words around it. */
export function findBrokenText(pageOrFile: string): string | undefined {
  const content = withoutChanceWords(pageOrFile.replace(/<(style|script)\b.*?<\/\1>/gs, ''));
  const dottedWords = [...readableText(content).matchAll(/(?<![\w./@-])[a-z]\w*\.\w+/g)];
  const rawKey = dottedWords.find(([word]) => keyBeginnings.has(word));
  const broken = brokenValue.exec(content) ?? joinedSentences.exec(content) ?? rawKey;
  return broken && withSurroundings(broken);
}

/** Two whole numbers, as in "3 of 8". An entry of a day, as in "Entry 45 of 3 March", is no ratio. */
const ratio =
  /(?<![Ee]ntry)\s(\d[\d,]*)\s+of (\d+(?:,\d{3})*)(?![.,/-]?\d|\s(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec))/g;

/** Throws if an English page has a ratio out of nothing, or one whose part exceeds the whole. */
export function requirePossibleRatios(address: string, page: string): void {
  for (const found of readableText(page).matchAll(ratio)) {
    const [part = 0, whole = 0] = found.slice(1).map((figure) => Number(figure.replaceAll(',', '')));
    if (whole === 0 || part > whole) throw new Error(`${address} has an impossible ratio: ${withSurroundings(found)}`);
  }
}

export function requireSoundText(address: string, pageOrFile: string): void {
  const broken = findBrokenText(pageOrFile);
  if (broken) throw new Error(`${address} has a broken value, a missing space or a raw key: ${broken}`);
}
