// Law 1 for the association: the cost that the results show as borne by it must agree with its books.
import { clamp, sumBy } from 'es-toolkit';
import type { ResultLine } from '@jointly/indicators';
import { sumAmounts, sumMinor, type ActionRef } from '@jointly/kernel';
import { sumChargedItems, listPostings, sumPayable, type AccountItem } from '../books';
import { addUpResultLines } from '../figures';
import { purchaseOf } from '../moves/purchase-settling';
import type { Play } from '../play';
import { requireSame } from './law';

/** The association bears what it pays for a joint action and gets back from nobody, apart from a machine's price. */
export function checkAssociation(
  play: Play,
  action: ActionRef,
  lines: readonly ResultLine[],
  items: readonly AccountItem[],
): void {
  // Exception: a consortium's own business changes the value of its shares, and no saving.
  if (action.kind === 'consortium') return;
  const entries = listPostings(play.world)
    .filter((posting) => posting.action?.id === action.id && posting.kind !== 'PAYMENT')
    .flatMap((posting) => posting.lines);
  // These accounts hold tax that comes back, and costs that nobody was billed for yet.
  const held = sumMinor(entries.filter(({ account }) => /^(tax|action:)/.test(account)));
  const isInvestment = ({ against = '' }: AccountItem) =>
    action.kind === 'sharedAsset' && ['asset', 'capital', 'grant', 'surplus'].includes(against);
  // Suppliers' bills count below zero and members' bills above, so a net sum below zero is the association's cost.
  const netPaid = -sumPayable(items);
  const invested = -sumChargedItems(items.filter(isInvestment));
  const outOfPocket = netPaid - invested - held - sumForgivenPrepayments(play, action);
  const borne = addUpResultLines(lines).borneByAssociation.minor;
  requireSame(`The association in ${action.id}`, { borne }, { borne: Math.max(0, outOfPocket) });
}

/** The rest of a prepayment is held for its member, except for what mediators have already given back. */
function sumForgivenPrepayments(play: Play, { kind, id }: ActionRef): number {
  if (kind !== 'bulkPurchase') return 0;
  const decided = listPostings(play.world).filter(({ action, byDispute }) => action?.id === id && byDispute);
  return sumBy([...purchaseOf(play, id).prepayments], ([member, rest]) => {
    const givenBack = -sumAmounts(decided.filter(({ party }) => party.id === member));
    return clamp(givenBack, 0, rest);
  });
}
