// The oil pressers' own money: their dues, their expenses and their first closed year. Amounts are in birr.

/** The association's first money covers advances to suppliers, and the bills that members pay late. */
export const startingMoney = {
  from: 'RESERVE',
  to: 'BANK',
  amount: '250000.00',
  reason: 'What the fifty founders paid in, 5,000 birr each',
};

export const cashForTheOffice = { from: 'BANK', to: 'CASH', amount: '5000.00', reason: 'Cash for the office' };

/** The dues of a year, by the size of the member. */
export const duesRates = { MICRO: '600.00', SMALL: '1500.00' };

/**
 * The first dues are paid at once, but entered late and without a paper, which is a finding for the auditor. Those of
 * the second year are not due yet.
 */
export const dues = [
  { year: 2025, chargedOn: '2025-05-13', enteredOn: '2025-05-30' },
  { year: 2026, chargedOn: '2026-04-06' },
];

const rent = { account: 'expense:rent', amount: '9000.00', through: 'BANK' };

/** The second rent has the receipt of the first by mistake, which an auditor can find. */
export const expenses = [
  { ...rent, paidOn: '2025-07-01', reason: 'Rent of the store, July to September', receipt: 'Receipt 0117' },
  { ...rent, paidOn: '2025-10-01', reason: 'Rent of the store, October to December', receipt: 'Receipt 0117' },
  {
    account: 'expense:meetings',
    amount: '3200.00',
    through: 'CASH',
    paidOn: '2025-12-01',
    reason: 'Hall and coffee for the general meeting',
    receipt: 'Receipt 2204',
  },
  { ...rent, paidOn: '2026-02-02', reason: 'Rent of the store, January to March', receipt: 'Receipt 0163' },
];

export const closing = { year: 2025, closedOn: '2026-02-02', cashCounted: '1800.00' };
