// A supplier's invoice or credit note that is voided frees what had settled it, and that then settles other items. If
// the paper is entered again, it gets those amounts back. Example: invoice A is paid and voided, so its payment goes to
// invoice B. Once A is entered again, A is paid and B is open, as before.
//
// An item's `changed` lists what its posting did to earlier matches, and `nth` is its place in the order of posting.
import { minBy } from 'es-toolkit';
import type { Item, Match } from '../state/account';
import { billsOfDebt } from '../state/debts';
import { itemsOfAction } from '../state/items';
import type { Draft } from './draft';
import { spareAmount } from './taken-back';

/** Settles a supplier's paper that replaces a voided one with what had settled that one. */
export function settleLikeVoidedPaper(draft: Draft, paper: Item): void {
  const { items, whose } = draft.account;
  if (whose.party.kind !== 'SUPPLIER' || paper.kind !== 'OBLIGATION' || !paper.action) return;
  const voidedIds = billsOfDebt(items, paper).flatMap(({ itemId, left }) => (left === 0 ? itemId : []));
  const voidings = itemsOfAction(items, paper.action).filter(({ undoes = '' }) => voidedIds.includes(undoes));
  const firstVoiding = minBy(voidings, ({ nth }) => nth);
  const lastVoiding = voidings.at(-1);
  if (!firstVoiding || !lastVoiding?.undoes) return;
  for (const change of lastVoiding.changed.toReversed()) {
    const freedId = findOtherSide(change, lastVoiding.undoes);
    if (freedId === undefined || change.minor > 0 || draft.item(freedId).kind === 'WRITE_OFF') continue;
    regain(draft, paper.itemId, freedId, -change.minor, firstVoiding);
  }
}

function findOtherSide({ debit, credit }: Match, itemId: string): string | undefined {
  if (debit === itemId) return credit;
  return credit === itemId ? debit : undefined;
}

/** Matches up to `minor` of a freed item with the paper. If need be, that is taken from what it has settled since. */
function regain(draft: Draft, paperId: string, freedId: string, minor: number, firstVoiding: Item): void {
  const needed = Math.min(minor, draft.item(paperId).open);
  const findSpare = () =>
    draft.item(freedId).minor < 0 ? spareAmount(draft.account, freedId) : draft.item(freedId).open;
  for (const match of draft.getMatches(freedId).toReversed()) {
    const settled = draft.item(match.debit === freedId ? match.credit : match.debit);
    const isSinceVoiding = (draft.account.items.get(match.by)?.nth ?? -1) >= firstVoiding.nth;
    if (isSinceVoiding && settled.kind === 'OBLIGATION' && settled.itemId !== paperId)
      draft.reduce(match, needed - findSpare());
  }
  draft.matchPair(paperId, freedId, Math.min(needed, findSpare()));
}
