// Random histories of one account.
import * as fc from 'fast-check';
import {
  days,
  later,
  money,
  systemActor,
  type ActionRef,
  type RecordedEvent,
  type Instant,
  type NewFact,
} from '@jointly/kernel';
import { campaignStream } from '../framework/streams';
import { campaignOpened, idIn, memberId, testAssociation, Story, treasurer } from '../testing';
import type { Answer, PlainAccount, World } from '../testing';
import { checkEvent, EnterPayment, FreeAdvances, PostObligation, emptyCheck, type AccountEvent } from '.';
import { SlowLedger } from './slow-ledger.fixture';
import { currentDueDate } from './state/account';

const actions = ['seed', 'press'].map((id): ActionRef => ({ kind: 'campaign', id }));

/** An account that gets any commands in any order, and a reference ledger that gets the accepted ones. */
export class Histories {
  readonly story: Story;
  readonly slow = new SlowLedger(() => this.story.world.now);
  private readonly member = memberId(1);
  private readonly party = { kind: 'MEMBER' as const, id: this.member };
  private ids = 0;

  constructor(world?: World) {
    this.story = new Story({ members: 1 }, world);
    for (const { id } of actions) this.story.world.tell(campaignStream(testAssociation, id), campaignOpened(id));
  }

  /** Of all that was posted. */
  get count(): number {
    return this.slow.items.length;
  }

  get account(): PlainAccount {
    return this.story.account(this.member);
  }

  owe(minor: number, action: number, dueIn: number): void {
    const item = { itemId: `item_${++this.ids}`, action: actions[action]!, amount: money(minor, 'ETB') };
    const dueAt = later(this.story.world.now, days(dueIn));
    this.story.does(PostObligation, { party: this.party, ...item, dueAt }, systemActor);
    const { itemId: id, action: of } = item;
    this.slow.post({ id, kind: 'OBLIGATION', amount: minor, action: of.id, dueAt } as never);
  }

  correct(which: number, minor: number): void {
    const undoes = this.pick(which, ({ kind, undoes }) => kind === 'OBLIGATION' && !undoes);
    if (!undoes) return;
    const size = Math.min(minor, undoes.undoable);
    const amount = money(-Math.sign(undoes.amount) * size, 'ETB');
    const correction = { itemId: `item_${++this.ids}`, undoes: undoes.id, amount };
    const action = { kind: 'campaign', id: undoes.action! } as const;
    const { events } = this.story.does(PostObligation, { party: this.party, action, ...correction }, systemActor);
    if (events.length > 0) this.tellOpposite(correction.itemId, undoes.id, size);
  }

  /** Also taken back are corrections. */
  restore(which: number): void {
    const undoes = this.pick(which, (item) => item.kind === 'OBLIGATION' && item.undoes !== undefined);
    if (!undoes) return;
    const itemId = `item_${++this.ids}`;
    const action = { kind: 'campaign', id: undoes.action! } as const;
    const correction = { party: this.party, itemId, undoes: undoes.id, action };
    const { undoable: left } = undoes;
    const { events } = this.story.does(PostObligation, correction, systemActor);
    if (events.length > 0) this.tellOpposite(itemId, undoes.id, left);
  }

  pay(minor: number, which: number | null, advance: number | null): void {
    const meantFor =
      which === null ? undefined : this.pick(which, ({ kind, undoes }) => kind === 'OBLIGATION' && !undoes);
    const advanceFor = advance === null ? undefined : actions[advance]!;
    const payment = {
      party: this.party,
      amount: money(Math.abs(minor), 'ETB'),
      paidAt: this.story.world.now,
      reference: 'Cash',
      direction: minor < 0 ? ('IN' as const) : ('OUT' as const),
      ...(meantFor && { obligationId: meantFor.id }),
      ...(advanceFor && { advanceFor }),
    };
    const id = this.confirmed(this.story.tries(EnterPayment, payment, treasurer));
    const more = advanceFor && { action: advanceFor.id, bound: true };
    if (id) this.slow.post({ id, kind: 'PAYMENT', amount: minor, ...more }, { meantFor: meantFor?.id });
  }

  reverse(which: number, dueIn: number | null): void {
    const undoes = this.pick(which, ({ kind }) => kind !== 'OBLIGATION');
    if (!undoes) return;
    const { undoable: left } = undoes;
    const dueAt = dueIn === null ? undefined : later(this.story.world.now, days(dueIn));
    const id = this.confirmed(this.story.entersReversal(this.member, undoes.id, dueAt));
    if (id) this.tellOpposite(id, undoes.id, left, dueAt);
  }

  get last() {
    return this.slow.items.at(-1)!;
  }

  reverseLast(): void {
    this.story.reverse(this.member, this.last.id);
  }

  writeOff(which: number): void {
    const item = this.pick(which, ({ open }) => open > 0);
    if (!item) return;
    const amount = -Math.sign(item.amount) * item.open;
    const id = this.confirmed(this.story.entersWriteOff(this.member, item.id));
    if (id) this.slow.post({ id, kind: 'WRITE_OFF', amount }, { meantFor: item.id });
  }

  free(action: number, dueIn: number): void {
    const dueAt = later(this.story.world.now, days(dueIn));
    this.story.does(FreeAdvances, { party: this.party, action: actions[action]!, dueAt }, systemActor);
    this.slow.free(actions[action]!.id, dueAt);
  }

  /** What is open until when, what is matched, and what the indicators hold of it. */
  get standing(): object {
    const { items, matches } = this.account;
    const recordedFacts: Record<string, NewFact[]> = {};
    for (const { id: _, ...fact } of this.story.world.facts())
      if (fact.fact === 'obligationDue') recordedFacts[fact.obligation] = [fact];
      else if (fact.fact === 'obligationDischarged') recordedFacts[fact.obligation]!.push(fact);
    return {
      told: recordedFacts,
      matched: matches.filter(({ minor }) => minor > 0).toObject(),
      open: items
        .filter(({ open }) => open > 0)
        .map((item) => [item.open, currentDueDate(items, item)])
        .toObject(),
    };
  }

  /** As `jointly audit verify` does: the books say the same as the items at every event. */
  check(): void {
    let account = emptyCheck;
    for (const event of this.story.of(/^account-/)) {
      const { faults, ...next } = checkEvent(account, event as RecordedEvent<AccountEvent>);
      expect(faults).toEqual([]);
      account = next;
    }
  }

  /** Both tell the same of every item. */
  compare(): void {
    const { items } = this.account;
    const fast = [...items.values()].map((item) => ({
      id: item.itemId,
      left: item.left,
      open: item.open,
      due: currentDueDate(items, item),
    }));
    expect(fast).toEqual(this.slow.items.map(({ id, left, open, due }) => ({ id, left, open, due })));
  }

  private pick(which: number, fits: (item: SlowLedger['items'][number]) => boolean) {
    const fitting = this.slow.items.filter(fits);
    return fitting[which % Math.max(1, fitting.length)];
  }

  private confirmed(entered: Answer): string | undefined {
    if (entered.refusal) return undefined;
    const confirmed = this.story.confirm(entered);
    if (!confirmed.refusal) return idIn(confirmed, 'itemId');
    this.story.reject(entered);
    return undefined;
  }

  private tellOpposite(id: string, undone: string, size: number, erred?: Instant): void {
    const undoes = this.slow.find(undone);
    const { kind, amount, action } = undoes;
    this.slow.post({ id, kind, undoes, amount: -Math.sign(amount) * size, ...(action && { action }) }, { erred });
  }
}

const amount = fc.integer({ min: 1, max: 60 }).map((n) => n * 10);
export const which = fc.nat({ max: 30 });
const action = fc.nat({ max: 1 });
export const soon = fc.integer({ min: -20, max: 20 });

type Step = (history: Histories) => void;
export const step: fc.Arbitrary<Step> = fc.oneof(
  fc.tuple(amount, fc.boolean(), action, soon).map(
    ([minor, owes, of, due]): Step =>
      (h) =>
        h.owe(owes ? minor : -minor, of, due),
  ),
  fc.tuple(which, amount).map(
    ([item, minor]): Step =>
      (h) =>
        h.correct(item, minor),
  ),
  which.map(
    (item): Step =>
      (h) =>
        h.restore(item),
  ),
  fc.tuple(amount, fc.boolean(), fc.option(which), fc.option(action, { freq: 2 })).map(
    ([minor, isIn, item, advance]): Step =>
      (h) =>
        h.pay(isIn ? -minor : minor, item, advance),
  ),
  fc.tuple(which, fc.option(soon)).map(
    ([item, due]): Step =>
      (h) =>
        h.reverse(item, due),
  ),
  which.map(
    (item): Step =>
      (h) =>
        h.writeOff(item),
  ),
  fc.tuple(action, soon).map(
    ([of, due]): Step =>
      (h) =>
        h.free(of, due),
  ),
  fc.integer({ min: 1, max: 15 }).map((count): Step => ({ story: { world } }) => {
    world.now = later(world.now, days(count));
  }),
);
