const toAmounts = (names: string, given: Readonly<Record<string, number>>) =>
  Object.fromEntries(
    names.split(' ').map((name) => [name, { amount: (given[name] ?? 0).toFixed(2), currency: 'ETB' }]),
  );

/** A row of results as the API gives it. Amounts that are not named are zero. */
export const resultRow = (title: string, kind: string, amounts: Readonly<Record<string, number>>) => ({
  kind,
  action: { __typename: 'OrderRound', id: title, title },
  enterprise: { id: title, name: title },
  actions: 1,
  participants: { k: 2, n: 8 },
  kept: { k: 3, n: 4 },
  ...toAmounts('saved membersSaved borneByAssociation uncounted uncompared gained softSaved reportedSales', amounts),
  ...toAmounts('costAlone costTogether subsidy incomeAlone incomeTogether', amounts),
  account: toAmounts('billed earned invested dividends dues unpaid writtenOff paidOutside earnedOutside', amounts),
});
