import * as fc from 'fast-check';
import { days, later, money, type AnyCommandDefinition, type RecordedEvent, type PersonId } from '@jointly/kernel';
import {
  ApproveInvoice,
  AbsorbExcessCost,
  CancelBulkPurchase,
  checkEvent,
  ConfirmItem,
  DeclareDeliveryComplete,
  InspectDelivery,
  derivePurchasePhase,
  RecordAssetCost,
  RecordDelivery,
  RecordInvoice,
  RejectItem,
  emptyCheck,
  VoidAssetCost,
  VoidInvoice,
  WithdrawInspection,
  type AccountEvent,
  type CostKind,
} from '@jointly/domain';
import {
  AssetStory,
  inspector,
  memberId,
  paper,
  PurchaseStory,
  secondTreasurer,
  supplierId,
  treasurer,
  type PlainAccount,
} from '@jointly/domain/testing';
import { isLongRun } from '../../support/harness/long-run';

const runs = isLongRun ? 250 : 40;

/** What a story's `does` says of a refusal: it is part of the play. Whatever else is thrown is a fault. */
const refusal = /^\w+: [A-Z_]+ /;

/** Picks one of the candidates. A number beyond their count wraps around. */
const pick = <Item>(candidates: Iterable<Item>, which: number): Item | undefined => {
  const items = [...candidates];
  return items[which % Math.max(1, items.length)];
};

/** The same members buy twice and share a press, with one supplier, while treasurers err and correct themselves. */
class Season {
  private readonly first = new PurchaseStory().order();
  readonly purchases = [this.first, new PurchaseStory({}, this.first.world).order(undefined, ['90', '91', '1000'])];
  readonly press = new AssetStory({}, this.first.world);
  readonly parties = [supplierId, ...this.first.members];
  private papers = 0;

  /** Whatever somebody tries, sensible or not. */
  tries(name: keyof typeof steps, which: number, size: number): void {
    try {
      steps[name](this, which, size);
    } catch (error) {
      if (!(error instanceof Error && refusal.test(error.message))) throw error;
    }
  }

  purchase(which: number): PurchaseStory {
    return this.purchases[which % 2]!;
  }

  invoice(story: PurchaseStory, kind: CostKind, minor: number, credits?: string): void {
    const lines = [{ kind, amount: money(minor, 'ETB') }];
    const invoice = { supplierId, number: `P-${++this.papers}`, lines, evidence: paper, ...(credits && { credits }) };
    story.tries(RecordInvoice, invoice, treasurer);
  }

  account(party: string): PlainAccount | { readonly status: 'ABSENT' } {
    return this.first.account(party);
  }
}

const amounts = [1, 9_000_00, 18_000_00, 27_000_00, 54_000_00, 60_000_00, 100_000_00];
const amountOf = (size: number): number => amounts[size % amounts.length]!;
const itemsOf = (season: Season, party: string) => {
  const account = season.account(party);
  return account.status === 'OPEN' ? [...account.items.keys()] : [];
};

const steps = {
  arrives: (season, which, size) =>
    season.purchase(which).tries(RecordDelivery, { quantity: season.purchase(which).kg((size % 6) * 100 + 100) }),
  inspects: (season, which, size) => {
    const story = season.purchase(which);
    const deliveryId = pick(story.purchase.deliveries.filter(({ inspection }) => !inspection).keys(), size);
    if (deliveryId === undefined) return;
    const { quantity } = story.purchase.deliveries.get(deliveryId)!;
    const rejected = size % 3 === 0 ? Math.min(50, Number(quantity.value)) : 0;
    const found = { accepted: story.kg(Number(quantity.value) - rejected), rejected: story.kg(rejected) };
    story.tries(InspectDelivery, { deliveryId, ...found, rejectionReason: 'QUALITY' }, inspector);
  },
  looksAgain: (season, which) => {
    const story = season.purchase(which);
    const deliveryId = pick(story.purchase.deliveries.keys(), which) ?? 'delivery_none';
    story.tries(WithdrawInspection, { deliveryId, reason: 'A zero was missing.' }, inspector);
  },
  expectsNoMore: (season, which) => season.purchase(which).tries(DeclareDeliveryComplete, {}),
  invoices: (season, which, size) =>
    season.invoice(season.purchase(which), size % 3 === 0 ? 'FREIGHT' : 'GOODS', amountOf(size)),
  credits: (season, which, size) => {
    const story = season.purchase(which);
    season.invoice(story, 'GOODS', amountOf(size), pick(story.purchase.invoices.keys(), size) ?? 'invoice_none');
  },
  approves: (season, which, size) => onInvoice(season.purchase(which), ApproveInvoice, size, secondTreasurer),
  voids: (season, which, size) => onInvoice(season.purchase(which), VoidInvoice, size, treasurer),
  bears: (season, which) => season.purchase(which).tries(AbsorbExcessCost, {}, secondTreasurer),
  cancels: (season, which) => season.purchase(which).tries(CancelBulkPurchase, { reason: 'No more.' }),
  uses: ({ press }, which) => {
    const start = later(press.world.now, days(1));
    press.uses((which % 3) + 1, start, later(start, days(1) / 8));
  },
  repairs: ({ press }, _which, size) =>
    press.tries(RecordAssetCost, {
      category: 'MAINTENANCE' as const,
      variable: false,
      amount: money(amountOf(size), 'ETB'),
      evidence: paper,
      ...(size % 2 === 0 && { supplierId }),
    }),
  regrets: ({ press }, which) => {
    const costId = pick(press.asset.costs.keys(), which) ?? 'cost_none';
    press.tries(VoidAssetCost, { costId, reason: 'It was another machine.' }, treasurer);
  },
  enters: ({ press, parties }, which, size) => {
    const party = parties[which % parties.length]!;
    press.enter(party, amountOf(size), size % 5 === 0 ? { direction: party === supplierId ? 'IN' : 'OUT' } : {});
  },
  paysUp: ({ press, parties }) => {
    for (const party of parties) {
      const owed = press.owes(party) * (party === supplierId ? -1 : 1);
      const entered = owed > 0 && press.enter(party, owed);
      if (entered && !entered.refusal) press.confirm(entered);
    }
  },
  advances: ({ purchases, press }, which, size) => {
    const advanceFor = { kind: 'bulkPurchase', id: purchases[which % 2]!.id } as const;
    press.enter(which % 3 === 0 ? supplierId : memberId((which % 3) + 1), amountOf(size), { advanceFor });
  },
  takesBack: (season, which, size) => {
    const party = season.parties[which % season.parties.length]!;
    season.press.entersReversal(party, pick(itemsOf(season, party), size) ?? 'item_none');
  },
  givesUp: (season, which, size) => {
    const party = season.parties[which % season.parties.length]!;
    season.press.entersWriteOff(party, pick(itemsOf(season, party), size) ?? 'item_none');
  },
  decides: (season, which, size) => {
    const id = season.parties[which % season.parties.length]!;
    const account = season.account(id);
    const itemId = account.status === 'OPEN' ? pick(account.entered.keys(), size) : undefined;
    const party = { kind: id === supplierId ? ('SUPPLIER' as const) : ('MEMBER' as const), id };
    if (itemId === undefined) return;
    if (size % 4 === 0) season.press.tries(RejectItem, { party, itemId, reason: 'Never came.' }, secondTreasurer);
    else season.press.tries(ConfirmItem, { party, itemId }, secondTreasurer);
  },
  waits: ({ press }, which) => {
    press.wait((which % 40) * 24);
    for (const stream of new Set(press.world.log.map((event) => event.stream))) press.world.tick(stream);
  },
} satisfies Record<string, (season: Season, which: number, size: number) => unknown>;

function onInvoice(story: PurchaseStory, command: AnyCommandDefinition, size: number, actor: PersonId): void {
  const invoiceId = pick(story.purchase.invoices.keys(), size) ?? 'invoice_none';
  story.tries(command, { invoiceId, reason: 'On second thoughts.' } as never, actor);
}

/** Adds up what a party was billed for a joint action, paid or not. A sum below zero is owed to the party. */
function obligationsOf(season: Season, party: string, action: string): { all: number; open: number } {
  const account = season.account(party);
  if (account.status === 'ABSENT') return { all: 0, open: 0 };
  const roots = account.items.filter(
    (item) => item.kind === 'OBLIGATION' && item.undoes === undefined && item.action?.id === action,
  );
  const sum = (field: 'left' | 'open'): number =>
    roots.reduce((subtotal, item) => subtotal + Math.sign(item.minor) * item[field], 0);
  return { all: sum('left'), open: roots.reduce((subtotal, { open }) => subtotal + open, 0) };
}

/** No entry is out of balance, nothing is matched twice, and books say what items say, at every event. */
function booksAreRight({ press }: Season): void {
  const accounts = new Map<string, ReturnType<typeof checkEvent> | typeof emptyCheck>();
  for (const event of press.world.log.filter(({ stream }) => stream.startsWith('account-'))) {
    const next = checkEvent(accounts.get(event.stream) ?? emptyCheck, event as RecordedEvent<AccountEvent>);
    expect(next.faults).toEqual([]);
    accounts.set(event.stream, next);
  }
}

/** Members owe what they are charged, the supplier is owed what was invoiced, and both come to what was shared. */
function purchaseIsRight(season: Season, story: PurchaseStory): void {
  const { invoices, memberCosts } = story.purchase;
  const total = (of: typeof invoices): number => of.reduce((sum, invoice) => sum + invoice.total.minor, 0);
  const charged = memberCosts.reduce((sum, cost) => sum + cost.charged.minor, 0);
  const borne = story.events
    .filter(({ type }) => type === 'CostsAllocated')
    .reduce((sum, { data }) => sum + (data['borneByAssociation'] as { minor: number }).minor, 0);
  expect(charged + borne).toBe(total(invoices.filter(({ allocationId }) => allocationId !== undefined)));
  for (const member of story.members)
    expect(obligationsOf(season, member, story.id).all).toBe(memberCosts.get(member)?.charged.minor ?? 0);
  const standing = invoices.filter(({ voided, approval }) => !voided && approval !== 'AWAITED');
  expect(obligationsOf(season, supplierId, story.id).all + total(standing)).toBe(0);
  if (derivePurchasePhase(story.state) === 'CLOSED')
    for (const party of season.parties) expect(obligationsOf(season, party, story.id).open).toBe(0);
}

/** Credit notes first: what they take something off stands until then. What is taken back waits for the inspection. */
function voidEverything(season: Season): void {
  for (const [which, story] of season.purchases.entries()) {
    for (const _ of story.purchase.deliveries) season.tries('inspects', which, 1);
    season.tries('expectsNoMore', which, 0);
    for (const isNote of [true, false])
      for (const [invoiceId, { voided, credits }] of story.purchase.invoices)
        if (!voided && (credits !== undefined) === isNote) {
          story.does(VoidInvoice, { invoiceId, reason: 'The season never was.' }, treasurer);
          story.tries(AbsorbExcessCost, {}, secondTreasurer);
        }
  }
}

type Tried = readonly [name: keyof typeof steps, which: number, size: number];

/** What a good season consists of: all that was ordered arrives, is inspected, invoiced as agreed, and paid. */
const good = [0, 1].flatMap((which): Tried[] => [
  ['arrives', which, 5],
  ['inspects', which, 1],
  ['invoices', which, 4],
  ['paysUp', which, 0],
]);

const names = Object.keys(steps) as (keyof typeof steps)[];
const detours = fc.array(fc.tuple(fc.nat(good.length), fc.tuple(fc.constantFrom(...names), fc.nat(999), fc.nat(999))), {
  maxLength: 40,
});

it('the books stay right and everything can be undone, in any order of purchases, uses, payments and corrections', async () => {
  const reached = { closed: 0, reopened: 0 };
  await fc.assert(
    fc.property(detours, (extra) => {
      const season = new Season();
      const tried = [...good];
      for (const [place, step] of extra) tried.splice(place, 0, step);
      for (const [name, which, size] of tried) season.tries(name, which, size);
      booksAreRight(season);
      for (const story of season.purchases) purchaseIsRight(season, story);
      const types = season.press.world.log.map(({ type }) => type);
      if (types.includes('BulkPurchaseClosed')) reached.closed++;
      if (types.includes('BulkPurchaseReopened')) reached.reopened++;
      voidEverything(season);
      for (const story of season.purchases) {
        purchaseIsRight(season, story);
        expect(story.purchase.memberCosts.every(({ charged }) => charged.minor === 0)).toBe(true);
      }
    }),
    { numRuns: runs },
  );
  expect(Math.min(reached.closed, reached.reopened)).toBeGreaterThan(0);
});
