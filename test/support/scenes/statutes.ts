/** What founders write themselves where the law says nothing: shares of 20,000, a vote each, half of them present. */
const usual = {
  FEWEST_MEMBERS: '2',
  SHARE_PRICE: '20000',
  VOTES_BY_SHARES: '0',
  NOTICE_DAYS: '7',
  QUORUM: '1/2',
  SECOND_QUORUM: '0',
  MAJORITY: '1/2',
  PROXIES: '2',
  EXIT_NOTICE_DAYS: '90',
  EXIT_PAID_DAYS: '180',
};

export const statutes = (own: Readonly<Record<string, string>> = {}) =>
  Object.entries({ ...usual, ...own }).map(([rule, value], place) => ({ rule, value, clause: `art. ${place + 1}` }));
