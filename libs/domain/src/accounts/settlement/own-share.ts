// The association's own part in a purchase: what it bears, the tax that it owes, and its fee.
import { sortBy } from 'es-toolkit';
import { money, sumMinor, type Instant, type Money } from '@jointly/kernel';
import type { Action } from '../events';
import { postTransfer } from './postings';
import type { Reaction } from '../../framework/process-manager';
import { ownDayId } from '../state/item-ids';

/** How leftovers and deposits on empties are booked. `OwnShare` explains the three amounts. */
const storeTransfers = {
  leftovers: { idSuffix: 'shelf', sign: 1, against: 'action', to: 'loss' },
  deposits: { idSuffix: 'deposits', sign: 1, against: 'action', to: 'empties' },
  regained: { idSuffix: 'regained', sign: -1, against: 'empties', to: 'loss' },
};

/** A part of such an amount that has its own day, such as that of a supplier's credit note. */
export interface DatedPart {
  readonly kind: keyof typeof storeTransfers;
  readonly datedAt: Instant;
  readonly minor: number;
}

interface OwnShare {
  /** The cost that the association bears itself, and does not charge to members. */
  readonly borne: Money;
  /** The part of `borne` that the reserve covers. The rest is a loss. */
  readonly fromReserve?: Money | undefined;
  /** The part of that loss which is for leftovers. A sale from the shelf takes it back. */
  readonly leftovers?: Money | undefined;
  /** What is added to the deposits that suppliers owe for empties. */
  readonly deposits?: Money | undefined;
  /** The deposits that had been given up, and came back. */
  readonly regained?: Money | undefined;
  /** The parts of the last three amounts that don't count on the day of the trade. */
  readonly otherDays?: readonly DatedPart[] | undefined;
  readonly tax?: Money | undefined;
  readonly fee?: Money | undefined;
}

/** Posts one of these amounts: each dated part on its own day, and the rest on the day of the trade. */
function postByDay(action: Action, id: string, share: OwnShare, kind: DatedPart['kind']): Reaction[] {
  const { idSuffix, sign, against, to } = storeTransfers[kind];
  const parts = (share.otherDays ?? [])
    .filter((part) => part.kind === kind)
    .map(({ minor, datedAt }, index) => ({ itemId: `${ownDayId(id, index)}_${idSuffix}`, minor, datedAt }));
  const rest = { itemId: `${id}_${idSuffix}`, minor: (share[kind]?.minor ?? 0) - sumMinor(parts) };
  // Additions come first, since no more can be taken back than was written off.
  return sortBy([rest, ...parts], [({ minor }) => -minor]).flatMap(({ minor, ...part }) =>
    minor === 0
      ? []
      : postTransfer({ ...part, action, amount: money(sign * minor, share.borne.currency), against, to }),
  );
}

/**
 * Builds the commands that book the association's own share as transfers between ledger accounts. The ledger account
 * `action` has the costs of the joint action that were not charged to members yet.
 * @param id the id of the decision that the transfers follow from. The id of each transfer begins with it.
 */
export function postOwnShare(action: Action, id: string, share: OwnShare): Reaction[] {
  const { borne, fromReserve, leftovers, tax, fee } = share;
  const otherLoss = money(borne.minor - (fromReserve?.minor ?? 0) - (leftovers?.minor ?? 0), borne.currency);
  // A transfer credits the ledger account `against` and debits the ledger account `to`.
  const transfer = (idSuffix: string, amount: Money | undefined, against: string, to: string): Reaction[] =>
    amount ? postTransfer({ itemId: `${id}_${idSuffix}`, action, amount, against, to }) : [];
  return [
    ...transfer('excess', fromReserve, 'action', 'reserve'),
    ...transfer('loss', otherLoss, 'action', 'loss'),
    ...postByDay(action, id, share, 'leftovers'),
    ...postByDay(action, id, share, 'deposits'),
    ...postByDay(action, id, share, 'regained'),
    ...transfer('tax', tax, 'tax', 'action'),
    ...transfer('fee', fee, 'reserve', 'action'),
  ];
}
