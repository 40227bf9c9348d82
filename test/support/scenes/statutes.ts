/** What founders write themselves where the law says nothing: shares of 20,000, a vote each, half of them present. */
const defaultRules = {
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

export const statutes = (overrides: Readonly<Record<string, string>> = {}) =>
  Object.entries({ ...defaultRules, ...overrides }).map(([rule, value], index) => ({
    rule,
    value,
    clause: `art. ${index + 1}`,
  }));
