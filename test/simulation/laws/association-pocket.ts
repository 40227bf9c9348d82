// Law 1 for the association's own line.
import type { ResultLine } from '@jointly/indicators';
import { sumMinor, type ActionRef } from '@jointly/kernel';
import { charged, listPostings, payable, type AccountItem } from '../books';
import { rowOf } from '../figures';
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
  const entries = listPostings(play.world).flatMap((posting) =>
    posting.action?.id === action.id && posting.kind !== 'PAYMENT' ? posting.lines : [],
  );
  // These accounts hold tax that comes back, and costs that nobody was billed for yet.
  const held = sumMinor(entries.filter(({ account }) => /^(tax|action:)/.test(account)));
  const isInvestment = ({ against = '' }: AccountItem) =>
    action.kind === 'sharedAsset' && ['asset', 'capital', 'grant', 'surplus'].includes(against);
  const outOfPocket = charged(items.filter(isInvestment)) - payable(items) - held;
  const borne = rowOf(lines).borneByAssociation.minor;
  requireSame(`The association in ${action.id}`, { borne }, { borne: Math.max(0, outOfPocket) });
}
