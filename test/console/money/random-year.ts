// What two treasurers may do on any day. Random numbers choose the step, its party, its amount and its date.
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, evidence, type Village } from '../../support/scenes/village';

export interface Books {
  readonly server: SpawnedServer;
  readonly village: Village;
  readonly mediators: readonly [Client, Client];
  readonly purchaseId: string;
}

/** One day's choices. */
interface Turn extends Books {
  readonly now: string;
  /** A new random whole number below the limit. */
  readonly below: (limit: number) => number;
}

interface Item {
  readonly id: string;
  readonly inFavourOf: string;
  readonly kind: string;
  readonly categoryAccount: string | null;
  readonly open: { readonly amount: string };
  readonly party: { readonly id: string } | null;
  readonly batch: { readonly id: string } | null;
}

export const daysAfter = (at: string, days: number): string =>
  new Date(Date.parse(at) + days * 86_400_000).toISOString();
export const endOf = (year: number): string => `${year}-12-31T21:00:00.000Z`;

const oneOf = <Choice>({ below }: Turn, choices: readonly Choice[]): Choice => choices[below(choices.length)]!;
const someMoney = ({ below }: Turn) => birr((100 + below(30_000)) / 100);
/** Today, or up to five weeks ago. */
const someDay = (turn: Turn): string => daysAfter(turn.now, -oneOf(turn, [0, 0, 3, 35]));
const someMember = (turn: Turn) => ({ kind: 'MEMBER', id: oneOf(turn, turn.village.members).enterpriseId });
const someTill = (turn: Turn) => oneOf(turn, ['BANK', 'CASH']);
export const ownCategory = 'expense:own_garden';
const reason = 'As agreed.';

const partyOf = ({ party }: Item) =>
  party
    ? { kind: party.id.startsWith('supplier_') ? 'SUPPLIER' : 'MEMBER', id: party.id }
    : { kind: 'BOOK', id: 'association' };

/** One treasurer enters it, and the other approves. False if the rules refuse it. */
export async function approved({ server, village: { by } }: Books, mutation: string, input: object): Promise<boolean> {
  const entered = await by.treasurer.say(mutation, input, proposals);
  if (entered.userErrors.length > 0) return false;
  const { userErrors } = await by.cashier.say('decide', verdict(entered));
  if (userErrors.length > 0) await by.cashier.does('decide', verdict(entered, 'AGAINST', 'Not possible.'));
  await caughtUp(server);
  return userErrors.length === 0;
}

/** Something that the treasurers try on one day. It resolves to whether it took effect. */
type Step = (turn: Turn) => Promise<boolean>;

/** Builds a step that acts on a random one of the latest items that pass a filter of `accountItems`. */
function onItem(filter: string, act: (turn: Turn, item: Item) => Promise<boolean>): Step {
  return async (turn) => {
    const fields = 'id inFavourOf kind categoryAccount open { amount } party { id } batch { id }';
    const query = `{ accountItems(last: 12, status: POSTED, ${filter}) { nodes { ${fields} } } }`;
    const items: Item[] = (await turn.village.by.treasurer.ask(query)).accountItems.nodes;
    return items.length > 0 && act(turn, oneOf(turn, items));
  };
}

function pays(turn: Turn, payment: object): Promise<boolean> {
  const usual = { direction: 'IN', amount: someMoney(turn), paidAt: someDay(turn), through: someTill(turn) };
  return approved(turn, 'enterPayments', { payments: [{ ...usual, reference: `No. ${turn.below(1e6)}`, ...payment }] });
}

/** Pays an item in full, in part, or a little too low or too high. */
function settles(turn: Turn, item: Item): Promise<boolean> {
  const amount = Number(item.open.amount) - oneOf(turn, [0, 0, 0.3, -0.3, Math.floor(Number(item.open.amount) / 2)]);
  const direction = item.inFavourOf === 'PARTY' ? 'OUT' : 'IN';
  return pays(turn, { party: partyOf(item), direction, amount: birr(amount.toFixed(2)), obligationId: item.id });
}

/** Builds a step that enters an income or an expense in one of these categories. */
function incomeOrExpense(mutation: string, categories: readonly string[]): Step {
  return (turn) => {
    const paid = { amount: someMoney(turn), paidAt: someDay(turn), through: someTill(turn) };
    return approved(turn, mutation, { category: oneOf(turn, categories), ...paid, reason, evidence });
  };
}

/** This quarter or one of the next two, which may lie in the next year. */
function someQuarter(turn: Turn) {
  const today = new Date(turn.now);
  const month = today.getUTCMonth() - (today.getUTCMonth() % 3) + 3 * turn.below(3);
  // A month begins at midnight in Addis Ababa, which is three hours before midnight in UTC.
  const [periodStartsAt, periodEndsAt] = [month, month + 3].map((monthIndex) =>
    new Date(Date.UTC(today.getUTCFullYear(), monthIndex, 1, -3)).toISOString(),
  );
  return { periodStartsAt, periodEndsAt, dueAt: periodEndsAt };
}

const chargesDues = (turn: Turn) =>
  approved(turn, 'proposeDues', {
    title: 'Dues',
    ...someQuarter(turn),
    rates: [{ amount: birr(100 + turn.below(200)) }],
  });

function chargesOrCredits(turn: Turn): Promise<boolean> {
  const terms = {
    title: 'Levy',
    account: 'revenue:dues',
    ...someQuarter(turn),
    amount: someMoney(turn),
    isRepeated: true,
  };
  return approved(turn, 'proposeCharges', {
    ...terms,
    memberIds: [someMember(turn).id],
    isCredit: turn.below(2) === 0,
  });
}

/** The member disputes a bill, and mediators reduce it to 20.00. */
export async function reduces(
  { server, village, mediators }: Books,
  { id: lineId, party }: Pick<Item, 'id' | 'party'>,
) {
  const { by, enterpriseId } = village.members.find((member) => member.enterpriseId === party!.id)!;
  const claim = { enterpriseId, lineId, reason: 'WRONG_FIGURE', statement: 'Too much.' };
  const { disputeId } = await by.say('openDispute', claim, 'disputeId');
  if (!disputeId) return false;
  const outcome = await mediators[0].say(
    'proposeDisputeOutcome',
    { disputeId, amount: birr(20), grounds: reason },
    proposals,
  );
  const isPossible = outcome.userErrors.length === 0;
  await (isPossible ? mediators[1].does('decide', verdict(outcome)) : by.does('withdrawDispute', { disputeId }));
  await caughtUp(server);
  return isPossible;
}

function transfers(turn: Turn): Promise<boolean> {
  const [from, to] = oneOf(turn, ['CASH BANK', 'BANK CASH', 'LOAN BANK', 'BANK LOAN', 'EQUITY BANK']).split(' ');
  return approved(turn, 'enterTransfer', { from, to, amount: someMoney(turn), datedAt: someDay(turn), reason });
}

/** Enters an income or an expense, in a custom or a built-in category. It is paid, not paid yet, or a refund. */
function entersOwn(turn: Turn): Promise<boolean> {
  const unpaid = {
    isUnpaid: true,
    dueAt: daysAfter(turn.now, 10),
    supplierId: oneOf(turn, [undefined, turn.village.supplierId]),
  };
  const entry = {
    account: oneOf(turn, [ownCategory, 'revenue:services']),
    amount: someMoney(turn),
    paidAt: someDay(turn),
  };
  return approved(turn, 'enterIncomeOrExpense', {
    ...entry,
    ...oneOf(turn, [{}, { isRefund: true }, unpaid, unpaid]),
    reason,
    evidence,
  });
}

/** Enters a payment, an expense or an unpaid bill again, with another amount and day. */
function corrects(turn: Turn, item: Item): Promise<boolean> {
  const { id: replaces, kind, categoryAccount: account } = item;
  if (!account) return pays(turn, { party: partyOf(item), direction: kind === 'PAYMENT_OUT' ? 'OUT' : 'IN', replaces });
  const entry = { account, amount: someMoney(turn), paidAt: someDay(turn), isUnpaid: kind === 'ADVANCED' };
  return approved(turn, 'enterIncomeOrExpense', { ...entry, replaces, reason });
}

export const steps: Readonly<Record<string, Step>> = {
  chargesDues,
  chargesOrCredits,
  entersOwn,
  transfers,
  paysBill: onItem('open: true, inFavourOf: ASSOCIATION', settles),
  paysDebt: onItem('open: true, inFavourOf: PARTY, kinds: [INVOICE, OPENING, CREDIT, ADVANCED]', settles),
  paysUnasked: (turn) => pays(turn, { party: oneOf(turn, [someMember(turn), { kind: 'BOOK', id: 'association' }]) }),
  paysDeposit: (turn) =>
    pays(turn, { party: someMember(turn), advanceFor: { kind: 'bulkPurchase', id: turn.purchaseId } }),
  refunds: onItem('open: true, kinds: [PAYMENT_IN]', (turn, item) =>
    pays(turn, { party: partyOf(item), direction: 'OUT', amount: birr(item.open.amount) }),
  ),
  earns: incomeOrExpense('enterIncome', ['DONATIONS', 'OVERAGE']),
  spends: incomeOrExpense('enterExpense', ['RENT', 'SHORTFALL']),
  reverses: onItem(
    'kinds: [PAYMENT_IN, PAYMENT_OUT, WRITE_OFF, INCOME, EXPENSE, EXPENSE_REFUND, ADVANCED, REVERSAL]',
    (turn, { id }) =>
      approved(turn, 'reverseItem', { itemId: id, reason, datedAt: oneOf(turn, [undefined, someDay(turn)]) }),
  ),
  correctsPayment: onItem('kinds: [PAYMENT_IN, PAYMENT_OUT]', corrects),
  correctsOwn: onItem('kinds: [INCOME, EXPENSE, ADVANCED]', corrects),
  writesOff: onItem('open: true', (turn, { id }) =>
    approved(turn, 'writeOff', { itemId: id, reason, beforeDue: true }),
  ),
  takesDuesBack: onItem('kinds: [DUES]', (turn, { batch, party }) =>
    approved(turn, 'reverseBatch', { batchId: batch!.id, partyId: party!.id, reason }),
  ),
  reducesDues: onItem('kinds: [DUES]', reduces),
};
