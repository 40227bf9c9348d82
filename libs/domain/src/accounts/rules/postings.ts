// Builds and posts the items of one command.
import { ifSet, money, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { AccountEvent, NewItem } from '../events';
import { withPosting, reversibleAmount, type Match, type OpenAccount } from '../state/account';
import { computePosting } from './effects';

/** Posts items one after the other. Each finds the account as the earlier ones left it. */
export class Postings {
  readonly events: Extract<AccountEvent, { type: 'ItemPosted' }>[] = [];

  constructor(
    public account: OpenAccount,
    private readonly now: Instant,
    /** Fields that every item gets. An item keeps a document of its own. */
    private readonly details: Partial<NewItem> = {},
  ) {}

  /** @param settlesFirst the ids of the items that it is matched with before all others */
  post(item: NewItem, settlesFirst: readonly string[] = [], reopened: readonly Match[] = []): void {
    const posting = computePosting(
      this.account,
      { ...item, ...this.details, ...ifSet({ document: item.document }) },
      this.now,
      settlesFirst,
      reopened,
    );
    this.account = withPosting(this.account, posting);
    this.events.push({ type: 'ItemPosted', data: posting });
  }

  /** Posts a dispute's reduction again. What it frees goes back to the debts from which this command has taken it, the last first. */
  repeatReduction(reduction: NewItem): void {
    const undone = this.events.flatMap(({ data }) => data.matches).filter(({ minor }) => minor < 0);
    const ofOtherActions = undone.filter(
      ({ debit }) => this.account.items.get(debit)?.action?.id !== reduction.action?.id,
    );
    this.post(
      reduction,
      [],
      ofOtherActions.toReversed().map((match) => ({ ...match, minor: -match.minor })),
    );
  }
}

/** A new item that reverses what is left of the item `undoes`, or `limit` minor units of it at most. */
export function buildReversal(
  { items, currency }: OpenAccount,
  itemId: string,
  undoes: string,
  limit = Infinity,
): NewItem {
  const { kind, minor, action, against, to, counterpart } = getOrThrow(items, undoes);
  const amount = money(-Math.sign(minor) * Math.min(reversibleAmount(items, undoes), limit), currency);
  return { itemId, kind, undoes, amount, ...ifSet({ action, counterpart, against, to }) };
}
