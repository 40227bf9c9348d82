// The campaign of the garment makers: a fair that they attend together.
export const dollars = (amount: number) => ({ amount: amount.toFixed(2), currency: 'USD' });

/** The fair is in Quito, where Atuntaqui is not known yet. */
export const fair = {
  title: 'Atuntaqui at the textile fair of Quito',
  purpose: 'To have buyers know the town for its garments.',
  salesRule: 'Ordered at the fair, or within a month by somebody who left an address there.',
};

/** Six stands side by side at 700 each. The posters were planned but never printed. */
export const costs = { stands: dollars(4_200), posters: dollars(200), all: dollars(4_400) };

/** `alone` is what a stand of its own would cost each member. */
export const budget = {
  lines: [
    { name: 'Stands', amount: costs.stands, alone: dollars(900) },
    { name: 'Posters', amount: costs.posters },
  ],
  assetIds: [],
};

/** What each of the six members pays. */
export const pledgePerMember = dollars(300);
/** The municipality grants the rest of the budget. Money that is not spent reduces its grant first. */
export const municipalityGrant = dollars(2_600);
/** What the municipality pays in the end. It is 200 less, since there were no posters. */
export const paidAfterwards = dollars(2_400);

/** The value of the orders that members won at the fair, by the member's index in the association's list. */
export const orders = new Map([
  [0, dollars(4_800)],
  [5, dollars(2_500)],
]);
