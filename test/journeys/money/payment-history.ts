// Nine members with the payment histories of the examples in docs/reference/indicators.md, one year later, made over HTTP.
import { eventually, moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { agreed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, found, type Village } from '../../support/scenes/village';

const prices = [
  'Code\tName\tUnit\tCase\tPrice\tVAT',
  'SMALL\tSalt\tpiece\t1\t11.44\t0%',
  'ONE\tMatches\tpiece\t1\t1.00\t0%',
  'BIG\tFlour\tbag\t1\t1000.00\t0%',
].join('\n');

export const names = [
  'small',
  'slipping',
  'tiny',
  'oneBill',
  'split',
  'backdated',
  'steady',
  'usualDefault',
  'largeDefault',
] as const;
type Name = (typeof names)[number];
type Amounts = Partial<Record<Name, number>>;

const sameAmountFor = (amount: number, ...members: readonly Name[]): Amounts =>
  Object.fromEntries(members.map((name) => [name, amount]));
const inArrears = ['slipping', 'tiny', 'oneBill', 'split', 'backdated'] as const;
const builtUp = ['steady', 'usualDefault', 'largeDefault'] as const;

/** The 15th of a month at 00:00 UTC, or some days from it: 1 is January 2027, and 0 is December 2026. */
export const fifteenth = (month: number, days = 0): string =>
  new Date(Date.UTC(2027, month - 1, 15 + days)).toISOString();

export let server: SpawnedServer;
export let village: Village;
let agreementId: string;
let number = 0;

export const idOf = (name: Name): string => village.members[names.indexOf(name)]!.enterpriseId;
export const delegateOf = (name: Name): Client => village.members[names.indexOf(name)]!.by;

export async function agree(expiresAt: string, terms: object = {}): Promise<void> {
  ({ agreementId } = await agreed(village, prices, { freight: birr(0), expiresAt, ...terms }));
}

/** A basket line that costs exactly this amount. */
function lineFor(amount: number) {
  if (amount === 11.44) return { article: 'SMALL', quantity: '1' };
  if (amount < 1000) return { article: 'ONE', quantity: `${amount}` };
  return { article: 'BIG', quantity: `${amount / 1000}` };
}

/** Opens a round in which each of these members fills a basket for its amount. Returns the id of the round. */
export async function filled(amounts: Amounts, closesAt: string): Promise<string> {
  const round = { agreementId, number: ++number, clusterId: village.clusterId, closesAt };
  const { roundId } = await village.by.coordinator.does('openOrderRound', round, 'roundId');
  for (const [name, amount] of Object.entries(amounts) as [Name, number][])
    await delegateOf(name).does('setBasket', { roundId, enterpriseId: idOf(name), lines: [lineFor(amount)] });
  return roundId;
}

/** Plays an order round whose bills are due on the 15th of the month. */
async function billRound(month: number, amounts: Amounts): Promise<void> {
  const { coordinator, inspector, treasurer } = village.by;
  await moveClock(server, fifteenth(month, -30));
  const roundId = await filled(amounts, fifteenth(month, -25));
  await coordinator.does('changeRoundDeadline', { roundId });
  await coordinator.does('placeRoundOrder', { roundId });
  await inspector.does('recordRoundReceipt', { roundId, lines: [] });
  const total = birr(
    Object.values(amounts)
      .reduce((sum, amount) => sum + amount)
      .toFixed(2),
  );
  await treasurer.does('recordRoundInvoice', { roundId, number: `A-${number}`, total, evidence });
  await treasurer.does('billRound', { roundId });
}

export const openBills = async (name: Name): Promise<{ id: string }[]> =>
  (await delegateOf(name).ask('{ myObligations { id } }')).myObligations;

/** Pays the latest bills of these members. */
export async function paid(amounts: Amounts, paidAt: string, otherInput: object = {}): Promise<void> {
  const payments = [];
  for (const [name, amount] of Object.entries(amounts) as [Name, number][]) {
    const bills = await eventually(
      () => openBills(name),
      (unpaid) => unpaid.length > 0,
    );
    const party = { kind: 'MEMBER', id: idOf(name) };
    payments.push({
      party,
      direction: 'IN',
      amount: birr(amount),
      paidAt,
      reference: name,
      obligationId: bills.at(-1)!.id,
    });
  }
  const entered = await village.by.treasurer.does('enterPayments', { payments, ...otherInput }, proposals);
  await village.by.cashier.does('decide', verdict(entered));
}

export async function latestPayment(name: Name): Promise<string> {
  const query = 'query ($id: ID!) { accountItems(first: 50, partyId: $id, kinds: [PAYMENT_IN]) { nodes { id } } }';
  return (await village.by.treasurer.ask(query, { id: idOf(name) })).accountItems.nodes.at(-1).id;
}

/** Bills these amounts for a month. The amounts in `paying` are paid at once, and the rest stays open. */
async function month(nth: number, amounts: Amounts, paying = amounts): Promise<void> {
  await billRound(nth, amounts);
  await paid(paying, fifteenth(nth, -30));
}

export const firstOfMay = '2027-05-01T00:00:00Z';

export async function reliability(name: Name, fields = 'expected', asOf = firstOfMay) {
  const query = `query ($id: ID!, $asOf: DateTime) { reliability(enterpriseId: $id, asOf: $asOf) { ${fields} } }`;
  return (await village.by.coordinator.ask(query, { id: idOf(name), asOf })).reliability;
}
export const expected = async (name: Name, asOf?: string): Promise<string> =>
  (await reliability(name, 'expected', asOf)).expected;

async function playHistory(): Promise<void> {
  await agree('2026-12-31T00:00:00Z');
  for (let nth = -9; nth <= 0; nth++) await month(nth, sameAmountFor(20_000, ...builtUp));
  await agree('2027-11-01T00:00:00Z');
  const usual = { small: 11.44, ...sameAmountFor(40_000, ...inArrears) };
  await month(1, { ...usual, ...sameAmountFor(20_000, ...builtUp) });
  await month(
    2,
    { ...usual, ...sameAmountFor(20_000, ...builtUp) },
    { small: 11.44, ...sameAmountFor(20_000, ...builtUp) },
  );
  await month(3, { ...usual, usualDefault: 20_000, largeDefault: 2_000_000 }, { small: 11.44 });
  await moveClock(server, fifteenth(2, 15));
  await payFebruaryLate();
  await month(4, { tiny: 1, oneBill: 40_000, split: 2_000 });
  for (let bill = 2; bill <= 20; bill++) await month(4, { tiny: 1, split: 2_000 });
  await moveClock(server, firstOfMay);
  await eventually(
    () => expected('largeDefault'),
    (figure) => Number(figure) < 0.9,
  );
}

/** Without an item, a payment settles the bill that is due first. */
async function payFebruaryLate(): Promise<void> {
  const payments = inArrears.map((name) => ({
    party: { kind: 'MEMBER', id: idOf(name) },
    direction: 'IN',
    amount: birr(40_000),
    paidAt: fifteenth(2, 15),
    reference: name,
  }));
  await village.by.cashier.does(
    'decide',
    verdict(await village.by.treasurer.does('enterPayments', { payments }, proposals)),
  );
}

/** Starts a server, and plays fourteen months of bills and payments until 1 May 2027. */
export async function start(): Promise<void> {
  server = await SpawnedServer.here();
  village = await found(server, 'village', names.length, [
    'coordinator',
    'approver',
    'treasurer',
    'cashier',
    'inspector',
    'verifier',
  ]);
  const minimum = await village.by.coordinator.does('changeRules', { reliabilityMinimumMonths: 3 }, proposals);
  await village.by.treasurer.does('decide', verdict(minimum));
  await playHistory();
}
