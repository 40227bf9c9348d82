// The supplies that the shoemakers order from a wholesaler's price list. Prices are in francs, without tax.

export const wholesaler = 'Comptoir du Cuir';

/** The list as the coordinator pastes it from a spreadsheet. */
export const priceList = `Code;Name;Unit;Case;Price;VAT;Shop price
Soles and heels;;;;;;
S1;Rubber soles;pair;12;900;18%;1100
S2;Leather soles;pair;12;2200;18%;2600
S3;Foam insoles;pair;24;250;18%;325
S4;Heels;pair;12;400;18%;500
Thread and glue;;;;;;
T1;Waxed thread, black;roll;6;1500;18%;1900
T2;Waxed thread, brown;roll;6;1500;18%;1900
T3;Contact glue;tin;4;4200;18%;5000
T4;Shoe tacks;box;1;1800;18%;2100
Finishing;;;;;;
F1;Brass buckles;piece;50;120;18%;175
F2;Leather dye, tan;bottle;6;2400;18%;2900
F3;Shoe polish;tin;12;650;18%;800
F4;Shoe boxes;piece;50;150;18%;200`;

export const terms = {
  freight: { amount: '6000', currency: 'XOF' },
  minimumOrder: { amount: '50000', currency: 'XOF' },
  ceiling: { amount: '900000', currency: 'XOF' },
};

export const pickUp = 'At the association’s office';

/** The quantities by article, for the first six members. Together they fill whole cases. */
export const baskets: readonly Readonly<Record<string, number>>[] = [
  { S1: 18, T1: 2, T3: 1 },
  { S1: 12, S2: 6, T3: 2, F1: 30 },
  { S1: 6, T1: 4, F1: 20, F4: 50 },
  { S2: 6, S3: 24, T3: 1 },
  { S1: 12, T4: 2, F3: 8 },
  { S4: 12, T4: 1, F3: 4 },
];
