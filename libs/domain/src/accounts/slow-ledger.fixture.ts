import { sortBy } from 'es-toolkit';

/**
 * A second, simple implementation of an account. Tests compare the account with it. It stores no sums: each value is
 * computed from the items whenever it is read.
 */
export class SlowLedger {
  readonly items: SlowItem[] = [];

  constructor(private readonly today: () => string) {}

  /** The items that can be open: neither reversals nor write-offs. */
  get roots(): SlowItem[] {
    return this.items.filter(({ kind, undoes }) => !undoes && kind !== 'WRITE_OFF');
  }

  find(id: string): SlowItem {
    return this.items.find((item) => item.id === id)!;
  }

  post(item: Pick<SlowItem, 'id' | 'kind' | 'amount'> & Partial<SlowItem>, { meantFor, erred }: How = {}): void {
    const settled = this.roots.filter((root) => root.open === 0 && !root.wasSettledLate(item.undoes));
    const posted = new SlowItem(item, this.today());
    this.items.push(posted);
    if (posted.undoes) this.undo(posted, posted.undoes);
    if (meantFor) this.matchNamed(posted, this.find(meantFor));
    if (posted.kind === 'PAYMENT' && posted.amount < 0 && !posted.undoes && !posted.bound) this.matchPayment(posted);
    this.matchFree(posted);
    for (const other of this.roots) this.date(other, posted, { settled, erred });
  }

  /** Ends the binding of a joint action's advances. Debts that this leaves are due at `dueAt`. */
  free(action: string, dueAt: string): void {
    for (const item of this.items) if (item.action === action) item.bound = false;
    this.matchFree();
    for (const item of this.roots) if (item.isOpenDebt && !item.due) item.dues.push({ by: item, date: dueAt });
  }

  /**
   * Reverses the changes that the item had made. Then the original item loses the matches that exceed its remaining
   * amount: first what was written off, then the latest match.
   */
  private undo(posted: SlowItem, undone: SlowItem): void {
    undone.opposites.push(posted);
    for (const { match, by } of [...undone.changes].reverse()) this.change(match, -by, posted);
    const { root } = undone;
    const isLoss = ({ pair }: SlowMatch): boolean => pair.some(({ kind }) => kind === 'WRITE_OFF');
    const removalOrder = [...root.matches].reverse().sort((a, b) => Number(isLoss(b)) - Number(isLoss(a)));
    for (const match of removalOrder) if (root.open < 0) this.change(match, root.open, posted);
  }

  private match(first: SlowItem, second: SlowItem): void {
    const amount = Math.min(first.open, second.open);
    if (amount <= 0) return;
    const match = { pair: [first, second] as const, amount };
    first.matches.push(match);
    second.matches.push(match);
  }

  /** Matches an item with the one that it is for. A payment also replaces what was written off of that one. */
  private matchNamed(item: SlowItem, namedItem: SlowItem): void {
    this.match(item, namedItem);
    const writtenOff = namedItem.matches.filter(({ pair }) => pair.some(({ kind }) => kind === 'WRITE_OFF'));
    for (const match of item.kind === 'PAYMENT' ? writtenOff.reverse() : []) {
      this.change(match, -Math.min(item.open, match.amount), item);
      this.match(item, namedItem);
    }
  }

  /** A member's payment settles its open debts, and then what was written off, the earliest first. */
  private matchPayment(payment: SlowItem): void {
    const debts = sortBy(
      this.roots.filter(({ amount, bound }) => amount > 0 && !bound),
      ['place'],
    );
    for (const debt of debts) this.match(debt, payment);
    for (const debt of debts) this.matchNamed(payment, debt);
  }

  /**
   * Matches all open debts with all open credits, the earliest first. Advances are matched before other items. If the
   * posted item is a payment to the party, it comes first.
   */
  private matchFree(posted?: SlowItem): void {
    const isPaidOut = (item: SlowItem): boolean => item === posted && item.kind === 'PAYMENT' && item.amount > 0;
    const compare = (first: SlowItem, second: SlowItem): number =>
      Number(isPaidOut(second)) - Number(isPaidOut(first)) ||
      (first.place < second.place ? -1 : first.place > second.place ? 1 : 0);
    for (const bound of [true, false])
      for (const debt of this.roots.filter(({ amount }) => amount > 0).sort(compare))
        for (const credit of this.roots.filter(({ amount }) => amount < 0).sort(compare))
          if (bound === (debt.bound || credit.bound) && (!bound || debt.action === credit.action))
            this.match(debt, credit);
  }

  /** Changes the amount of a match. If it grows, later matches of the same items shrink to make room. */
  private change(match: SlowMatch, by: number, cause: SlowItem): void {
    if (by > 0)
      for (const item of match.pair)
        for (const later of item.matches.slice(item.matches.indexOf(match) + 1).reverse())
          if (item.open < by) this.change(later, item.open - by, cause);
    const possible = by > 0 ? Math.min(by, ...match.pair.map(({ open }) => open)) : Math.max(by, -match.amount);
    match.amount += possible;
    cause.changes.push({ match, by: possible });
  }

  /**
   * Sets the due date of an open debt that has none, or that was settled and is open again by the association's
   * mistake.
   */
  private date(item: SlowItem, by: SlowItem, { settled, erred }: { settled: SlowItem[]; erred: string | undefined }) {
    if (!item.isOpenDebt || (item.due && !(erred && settled.includes(item)))) return;
    const date = erred ?? this.today();
    item.dues.push({ by, date: item.due && item.due > date ? item.due : date });
  }
}

interface How {
  /** The id of the item that a payment or a write-off is for. */
  readonly meantFor?: string | undefined;
  /** Set if the association reverses its own mistake: the new due date of items that had been settled. */
  readonly erred?: string | undefined;
}

interface SlowMatch {
  readonly pair: readonly [SlowItem, SlowItem];
  amount: number;
}

export class SlowItem {
  readonly id!: string;
  readonly kind!: 'OBLIGATION' | 'PAYMENT' | 'WRITE_OFF';
  readonly amount!: number;
  readonly undoes?: SlowItem;
  readonly action?: string;
  /** Whether it is an advance, which is matched only with items of its own joint action. */
  bound = false;
  /** Its reversals. */
  readonly opposites: SlowItem[] = [];
  readonly matches: SlowMatch[] = [];
  /** The changes that its posting made to earlier matches. */
  readonly changes: { readonly match: SlowMatch; readonly by: number }[] = [];
  readonly dues: { readonly by: SlowItem; readonly date: string }[] = [];

  constructor(
    item: Partial<SlowItem> & { readonly dueAt?: string },
    private readonly on: string,
  ) {
    const { dueAt, ...fields } = item;
    Object.assign(this, fields);
    if (dueAt) this.dues.push({ by: this, date: dueAt });
  }

  get root(): SlowItem {
    return this.undoes?.root ?? this;
  }

  /** The part of its amount that was not reversed. */
  get left(): number {
    return this.opposites.reduce((left, opposite) => left - opposite.left, Math.abs(this.amount));
  }

  /** The part that can be reversed. For a reversal, it is limited to what the original item can take back. */
  get undoable(): number {
    return this.undoes?.undoes ? Math.min(this.left, this.undoes.undoes.undoable) : this.left;
  }

  get open(): number {
    return this.undoes ? 0 : this.matches.reduce((open, { amount }) => open - amount, this.left);
  }

  /** Due dates that a reversed item had set do not count. */
  get due(): string | undefined {
    return this.dues.filter(({ by }) => by === this || by.left > 0).at(-1)?.date;
  }

  /** The date by which items are matched, the earliest first: the due date, or the day when it was posted. */
  get place(): string {
    return this.due ?? this.on;
  }

  /** Whether it is a bill that was overdue when the reversed item, or one that settles it, was posted. */
  wasSettledLate(reversed: SlowItem | undefined): boolean {
    if (this.kind !== 'OBLIGATION' || !reversed) return false;
    const matched = this.matches.filter(({ amount }) => amount > 0).flatMap(({ pair }) => pair);
    return [reversed, ...matched].some((item) => item !== this && item.on > this.place);
  }

  get isOpenDebt(): boolean {
    return this.open > 0 && this.amount > 0 && !this.bound;
  }
}
