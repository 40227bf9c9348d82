import { createReturnFinder } from './returned-payments';

const findPayment = createReturnFinder([
  { id: 'old', day: '2026-01-05', minor: 120_00, partyIds: ['alder'] },
  { id: 'new', day: '2026-02-05', minor: 120_00, partyIds: ['alder'] },
  { id: 'other', day: '2026-02-06', minor: 120_00, partyIds: ['cedar'] },
  { id: 'single', day: '2026-02-06', minor: 75_00, partyIds: ['cedar'] },
]);

it.each([
  ['returns the latest payment of its party', '2026-02-09', -120_00, ['alder'], 'new'],
  ['returns no later payment', '2026-01-09', -120_00, ['alder'], 'old'],
  ['returns no payment of another party', '2026-02-09', -75_00, ['alder'], undefined],
  ['without a name returns the only payment of its amount', '2026-02-09', -75_00, [], 'single'],
  ['without a name returns none of several', '2026-02-09', -120_00, [], undefined],
  ['returns nothing after three months', '2026-05-09', -120_00, ['alder'], undefined],
  ['returns nothing if money comes in', '2026-02-09', 120_00, ['alder'], undefined],
])('A row %s', (_title, day, minor, partyIds, paymentId) => {
  expect(findPayment({ day, minor, partyIds })?.id).toBe(paymentId);
});
