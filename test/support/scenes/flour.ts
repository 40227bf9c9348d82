// A purchase of flour that three members of the village made last year, as input of `recordJointAction`.
import { birr, evidence, type Village } from './village';

/** One row for each of the first members, with these quantities. */
export const recordRows = ({ members }: Village, ...quantities: number[]) =>
  members
    .slice(0, quantities.length)
    .map(({ enterpriseId }, index) => ({ enterpriseId, quantity: String(quantities[index]) }));

/** 600 kg cost 480 and 30 of freight. Alone, they would have cost 660. */
export const flour = (village: Village, changes: object = {}) => ({
  kind: 'PURCHASE',
  title: 'Flour',
  happenedAt: '2025-11-14T09:00:00Z',
  supplierId: village.supplierId,
  unit: 'kg',
  amount: birr(480),
  costs: birr(30),
  priceAlone: birr('1.10'),
  comparedAt: '2025-11-02T09:00:00Z',
  settlement: 'OUTSIDE',
  rows: recordRows(village, 300, 200, 100),
  evidence: { ...evidence, sha256: 'b'.repeat(64) },
  comparisonEvidence: { uri: 'file:receipt.jpg', sha256: 'c'.repeat(64) },
  ...changes,
});

/** A numbered purchase without papers, as an import enters it. Each number has another total. */
export const importedFlour = (village: Village, number: number) =>
  flour(village, {
    title: `Flour ${number}`,
    amount: birr(400 + number),
    evidence: undefined,
    comparisonEvidence: undefined,
  });
