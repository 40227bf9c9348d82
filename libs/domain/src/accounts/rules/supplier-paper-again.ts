// A "paper" is here a supplier's invoice or credit note. Voiding one frees what had settled it, and that then settles
// other items. If the paper is entered again, it gets those amounts back. Example: invoice A is paid and voided, so its
// payment goes to invoice B. Once A is entered again, A is paid and B is open, as before. B only borrowed that payment,
// so B has no claim on it against A, even if B is voided and entered again too.
//
// A match says how much of one item another settles, and `by` names the posting that made it. An item's `changed` lists
// what its posting did to earlier matches, and `nth` is its place in the order of posting. A voiding `undoes` its
// paper, which then has nothing `left`. A credit note `undoes` a part of its invoice. `open` is the unmatched part.
import { partition, uniq } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import type { Item, Items, Match } from '../state/account';
import { billsOfDebt, findDebtId } from '../state/debts';
import { itemsOfAction } from '../state/items';
import type { Draft } from './draft';
import { spareAmount } from './spare-credit';

/** An amount of an item, such as a payment, that had settled a paper until its voiding. */
interface Freed {
  readonly freedId: string;
  readonly minor: number;
  readonly voiding: Item;
  /** Whether the paper got the amount only because a paper was voided or entered again. */
  readonly wasBorrowed: boolean;
}

/** Settles a supplier's paper that replaces voided ones with what had settled those. */
export function settleLikeVoidedPaper(draft: Draft, paper: Item): void {
  const { items, whose } = draft.account;
  if (whose.party.kind !== 'SUPPLIER' || paper.kind !== 'OBLIGATION' || !paper.action) return;
  const voidedIds = billsOfDebt(items, paper).flatMap(({ itemId, left }) => (left === 0 ? itemId : []));
  const voidings = itemsOfAction(items, paper.action).filter(({ undoes = '' }) => voidedIds.includes(undoes));
  const freed = voidings.flatMap((voiding) => listFreed(items, voiding));
  const [borrowed, own] = partition(freed, ({ wasBorrowed }) => wasBorrowed);
  const lastBorrowed = borrowed.filter(({ voiding }) => voiding === voidings.at(-1));
  const stillOwn = own.map((amount) => ({ ...amount, minor: amount.minor - sumTakenBack(draft, amount, voidedIds) }));
  for (const amount of [...stillOwn, ...lastBorrowed]) regain(draft, paper.itemId, amount);
}

/**
 * How much of a freed amount a later version of the paper had again, and then lost to another paper that was entered
 * again and had the better claim.
 */
function sumTakenBack(draft: Draft, { freedId, voiding }: Freed, versionIds: readonly string[]): number {
  const { items } = draft.account;
  const causes = uniq(draft.getMatches(freedId).map(({ by }) => by)).flatMap((id) => items.get(id) ?? []);
  const changes = causes
    .filter((cause) => cause.nth > voiding.nth && isEnteredAgain(items, cause))
    .flatMap(({ changed }) => changed.filter(({ debit, credit }) => debit === freedId || credit === freedId));
  return -sumMinor(changes.filter((change) => change.minor < 0 && versionIds.includes(findOtherSide(change, freedId))));
}

/**
 * A credit note for a paid invoice frees a payment, which then settles another paper. Voiding the note ends that. If
 * the note is entered again, the payment returns to that paper, even if something else has settled it meanwhile.
 */
export function settleLikeVoidedNote(draft: Draft, note: Item): void {
  const { items, whose } = draft.account;
  if (whose.party.kind !== 'SUPPLIER' || note.kind !== 'OBLIGATION' || !note.action) return;
  const invoiceId = note.undoes;
  const voidsNoteOfInvoice = ({ undoes: voidedId = '' }: Item) => items.get(voidedId)?.undoes === invoiceId;
  const voiding = itemsOfAction(items, note.action).findLast(voidsNoteOfInvoice);
  if (!voiding) return;
  const freedIds = draft.changes.flatMap((change) => (change.minor < 0 ? findOtherSide(change, invoiceId) : []));
  for (const change of voiding.changed.filter(({ minor }) => minor < 0).toReversed()) {
    const paymentId = [change.debit, change.credit].find((id) => freedIds.includes(id));
    const paperId = findOtherSide(change, paymentId);
    if (paymentId && draft.item(paperId).kind === 'OBLIGATION')
      regain(draft, paymentId, { freedId: paperId, minor: -change.minor, voiding, wasBorrowed: false });
  }
}

/** Whether the item is a paper that reverses nothing, and belongs to a debt that an earlier paper began. */
export const isEnteredAgain = (items: Items, item: Item): boolean =>
  item.kind === 'OBLIGATION' && item.undoes === undefined && findDebtId(items, item) !== item.itemId;

const findOtherSide = ({ debit, credit }: Match, itemId: string | undefined): string =>
  debit === itemId ? credit : debit;

/** Lists the matches of a paper that its voiding undid, the oldest first. A write-off follows its debt by itself. */
function listFreed(items: Items, voiding: Item): Freed[] {
  const undone = voiding.changed.filter(
    ({ debit, credit, minor }) => minor < 0 && (debit === voiding.undoes || credit === voiding.undoes),
  );
  return undone.toReversed().flatMap((match) => {
    const freedId = findOtherSide(match, voiding.undoes);
    if (items.get(freedId)?.kind === 'WRITE_OFF') return [];
    const cause = items.get(match.by);
    const wasBorrowed = cause?.kind === 'OBLIGATION' && (cause.undoes !== undefined || isEnteredAgain(items, cause));
    return { freedId, minor: -match.minor, voiding, wasBorrowed };
  });
}

/**
 * Matches a freed amount with the paper. If need be, it is taken from the papers and write-offs that have had it since.
 *
 * `regainCredit` in taken-back.ts does the like for a bill, with other rules. It only moves credits, and leaves them
 * with a member's bill that fell due meanwhile. Here the freed item can have either direction, and only a refund that
 * was paid meanwhile, or a paper with a better claim, keeps it.
 */
function regain(draft: Draft, paperId: string, { freedId, minor, voiding, wasBorrowed }: Freed): void {
  const { items } = draft.account;
  const needed = Math.min(minor, draft.item(paperId).open);
  const findSpare = () =>
    draft.item(freedId).minor < 0 ? spareAmount(draft.account, freedId) : draft.item(freedId).open;
  for (const match of draft.getMatches(freedId).toReversed()) {
    const settled = draft.item(findOtherSide(match, freedId));
    const isSinceVoiding = (items.get(match.by)?.nth ?? -1) >= voiding.nth;
    const hasBetterClaim = settled.itemId === paperId || (wasBorrowed && isEnteredAgain(items, settled));
    const isRefundSince = settled.kind === 'PAYMENT' && settled.nth > voiding.nth;
    if (isSinceVoiding && !isRefundSince && !hasBetterClaim) draft.reduce(match, needed - findSpare());
  }
  draft.matchPair(paperId, freedId, Math.min(needed, findSpare()));
}
