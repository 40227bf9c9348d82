// What the garment makers agreed on the phone, and recorded afterwards. `quantities` are in the order of the members.
import { dollars } from './fair';

/** A shop's receipt proves the price alone. The saving is 204. */
export const thread = {
  daysAgo: 40,
  quantities: [120, 100, 40, 60, 30, 50],
  kind: 'PURCHASE',
  title: 'Sewing thread',
  partyName: 'Hilos de Ibarra',
  reference: 'H-2291',
  unit: 'cones',
  amount: dollars(720),
  costs: dollars(36),
  priceAlone: dollars(2.4),
  settlement: 'OUTSIDE',
};

/** The traders' price is from memory, so the gain of 105 is an estimate. */
export const offcuts = {
  daysAgo: 75,
  quantities: [300, 250, 80, 120],
  kind: 'SALE',
  title: 'Cotton offcuts',
  partyName: 'Fibras de Otavalo',
  unit: 'kg',
  amount: dollars(375),
  costs: dollars(45),
  priceAlone: dollars(0.3),
  settlement: 'OUTSIDE',
};

/** The chamber of commerce billed the association, which bills the members. */
export const embroidery = {
  daysAgo: 12,
  quantities: [14, 10, 6],
  kind: 'MACHINE',
  title: 'Hired embroidery machine',
  reference: 'CC-118',
  unit: 'h',
  amount: dollars(180),
  priceAlone: dollars(9),
  settlement: 'BILLED',
};
