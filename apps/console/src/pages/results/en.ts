/** The English texts of the page about what joint actions saved. */
export const results = {
  title: 'Results',
  saved: 'Saved by acting together',
  action: 'Joint action',
  alone: 'Alone',
  together: 'Together',
  saving: 'Saved',
  savingOrGain: 'Saved or gained',
  open: 'Not paid yet',
  all: 'All',
  currency: 'Currency',
  basis: 'Comparison',
  bases: {
    STANDALONE: 'Compared with buying alone',
    LAST_PAID: 'Compared with the last price paid',
    WEIGHTED_AVG: 'Compared with the average price paid in a year',
    HIRE_RATE: 'Compared with hiring elsewhere',
    GATE_PRICE: 'Compared with what traders pay at the gate',
  },
  apart: 'Each comparison and each currency has its own total.',
  sale: {
    saved: 'Gained by selling together',
    alone: 'Income alone',
    together: 'Income together',
    saving: 'Extra income',
  },
};
