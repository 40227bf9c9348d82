// Tells from their names whether two purchases are about the same goods.

/** Matches the number of a lot, such as "lot 2" or "part B", in English, French or Spanish. */
const lot = /\b(lot|lote|part|partie|parte|batch|order|tranche|phase|no)\.? ?(\d{1,3}|[a-z]|[ivx]+)\b/g;

const accents = /[\u0300-\u036f]/g;
const wordOrNumber = /[\p{L}\p{M}]+|\p{N}+/gu;

/** Matches a final "s" after at least three letters. */
const pluralEnding = /(?<=\p{L}{3})s$/u;

/** Matches a word that tells only a size or a variant: a number, a single letter, "kg", "ml", "ii" or "iii". */
const sizeOrVariant = /^(\p{N}+|[a-z]|kg|ml|i{2,3})$/u;

/** The words of a name in alphabetical order, without case, accents, the ending of a plural, or the number of a lot. */
function normalizedWords(name: string): string[] {
  const plain = name.normalize('NFKD').replace(accents, '').toLowerCase().replace(lot, ' ');
  const words = plain.match(wordOrNumber) ?? [name];
  return words.map((word) => word.replace(pluralEnding, '')).sort();
}

/** A key that is equal for "DAP fertiliser" and "Fertiliser DAP, lot 2". Sizes count, since prices depend on them. */
export const toSameGoodsKey = (name: string): string => normalizedWords(name).join(' ');

/** A looser key, which is also equal for "Water tank 500 l" and "Water tanks 1000 l", and for "Seed A" and "Seed B". */
export function toLikeGoodsKey(name: string): string {
  const words = normalizedWords(name).filter((word) => !sizeOrVariant.test(word));
  return words.join(' ') || toSameGoodsKey(name);
}
