// The joint sale of the cocoa families.
export type Grade = 'fermented' | 'ordinary';

export const saleTerms = {
  item: { name: 'Cocoa beans, dried', unit: 'kg', unitDecimals: 1 },
  terms: {
    target: { value: '3500', unit: 'kg' },
    grades: ['fermented', 'ordinary'],
    priceAlone: 'The mean of what two named traders pay in Bonanza in the week, noted by the verifier.',
    // The share of the price that a family gets when it hands over its cocoa.
    advance: '0.6',
  },
};

/** Families, by their places in the association's list of members, with the kilograms that each promises. */
const families = (...places: readonly number[]) =>
  places.map((place) => ({ place, promised: { fermented: 300 + 20 * place, ordinary: 100 + 10 * place } }));

/** The two networks of families that sell. */
export const harvest: readonly {
  readonly name: string;
  readonly families: ReturnType<typeof families>;
  /** The share of the promised cocoa that the families deliver. */
  readonly part: number;
  /** The grade whose lot the buyer rejects. */
  readonly rejected?: Grade;
}[] = [
  { name: 'Cocoa of Bonanza', families: families(0, 1, 2, 3), part: 1, rejected: 'ordinary' },
  { name: 'Cocoa of Siuna', families: families(4, 5, 6, 7), part: 0.7 },
];
