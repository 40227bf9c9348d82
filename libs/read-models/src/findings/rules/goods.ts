// Tells from their names whether two purchases are about the same goods.

/** Such as "lot 2" or "part B". */
const lot = /\b(lot|lote|part|partie|parte|batch|order|tranche|phase|no)\.? ?(\d{1,3}|[a-z]|[ivx]+)\b/g;

/** The words of a name in alphabetical order, without case, accents, the ending of a plural, or the number of a lot. */
function normalizedWords(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .replace(lot, ' ');
  const words = plain.match(/[\p{L}\p{M}]+|\p{N}+/gu) ?? [name];
  return words.map((word) => word.replace(/(?<=\p{L}{3})s$/u, '')).sort();
}

/** Equal for "DAP fertiliser" and "Fertiliser DAP, lot 2". Sizes count, since prices depend on them. */
export const sameGoods = (name: string): string => normalizedWords(name).join(' ');

/** Also equal for "Water tank 500 l" and "Water tanks 1000 l", and for "Seed A" and "Seed B". */
export function likeGoods(name: string): string {
  const words = normalizedWords(name).filter((word) => !/^(\p{N}+|[a-z]|kg|ml|i{2,3})$/u.test(word));
  return words.join(' ') || sameGoods(name);
}
