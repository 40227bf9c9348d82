// Recomputes what each party owed at the end of a year. An item is an entry on a party's account, such as a bill. Each
// change of its open amount is kept with its date. A bill of 100 in December, paid in January, has the changes +100 and
// -100. A cut at New Year selects only the first, so the debt is 100.
import { dateOpenAmounts, getAccountingDate, paymentOfDifference, redateOpenAmounts } from '@jointly/domain';
import type { AccountEvent, DatedItem, MatchingEvent, OpenLedger, RecordedAccountEvent } from '@jointly/domain';
import { addTo, getOrAdd, orThrow, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import { isBeforeCut, type Cut } from './signed';

interface Item extends DatedItem {
  readonly account: string;
  /** 1 if the party owes it, and -1 if it is in the party's favour. */
  readonly sign: number;
}

/** Follows what is open of each item in one book. An account counts until the first of its events is hidden. */
export class Debts {
  private readonly items = new Map<string, Item>();
  private readonly changes = new Map<string, { minor: number; date: Instant; sequence: number }[]>();
  private readonly nextRevisions = new Map<string, number>();

  take(event: RecordedEvent<AccountEvent>, sequence: number): void {
    // A gap in the revisions means that the export hides an event of this account.
    if (event.revision !== (this.nextRevisions.get(event.stream) ?? 0)) return;
    this.nextRevisions.set(event.stream, event.revision + 1);
    if (event.type === 'ItemEntered' || event.type === 'ItemPosted') this.noteItem(event);
    if (event.type === 'ItemRedated') this.noteNewDate(event, sequence);
    // `standing` lists the items that the event affects, with their new open amounts.
    if ('standing' in event.data) this.noteOpenAmounts(event as MatchingEvent, sequence);
  }

  /** Adds up what each party owes at a cut, by the party's account. */
  sumAt(cut: Cut): Map<string, number> {
    const debts = new Map<string, number>();
    for (const [id, changes] of this.changes) {
      const open = sumMinor(changes.filter((change) => isBeforeCut(change, cut)));
      const { account, sign } = this.getItem(id);
      if (sign * open > 0) addTo(debts, account, sign * open);
    }
    return debts;
  }

  private getItem(id: string): Item {
    return orThrow(this.items.get(id), `the item ${id}`);
  }

  private noteItem(event: RecordedAccountEvent<'ItemEntered' | 'ItemPosted'>): void {
    const { itemId: id, party, amount, action, kind, undoes } = event.data;
    const ownDate = getAccountingDate(event);
    const isSmallDifference = Boolean(paymentOfDifference(id)) && kind !== 'PAYMENT';
    const item = this.items.get(id) ?? {
      id,
      account: `party:${party.id}`,
      sign: amount.minor > 0 ? 1 : -1,
      actionId: action?.id ?? null,
      isWriteOff: undoes === undefined && (kind === 'WRITE_OFF' || isSmallDifference),
      openMinor: 0,
      openedAt: ownDate,
    };
    this.items.set(id, { ...item, ownDate });
  }

  private noteOpenAmounts(event: MatchingEvent, sequence: number): void {
    dateOpenAmounts(event, this.openLedger(sequence));
    for (const { itemId, open } of event.data.standing) this.updateItem(itemId, { openMinor: open });
  }

  private noteNewDate(event: RecordedAccountEvent<'ItemRedated'>, sequence: number): void {
    this.updateItem(event.data.itemId, { ownDate: event.data.datedAt });
    redateOpenAmounts(event, this.openLedger(sequence));
  }

  private updateItem(id: string, change: Partial<Item>): void {
    this.items.set(id, { ...this.getItem(id), ...change });
  }

  /** Gives the domain's functions access to the items. They call `addChange` for each change of an open amount. */
  private openLedger(sequence: number): OpenLedger {
    return {
      getItem: (id) => this.getItem(id),
      updateItem: (id, dates) => this.updateItem(id, dates),
      addChange: (id, minor, date) => getOrAdd(this.changes, id, () => []).push({ minor, date, sequence }),
      listChanges: (id) => this.changes.get(id) ?? [],
    };
  }
}
