import { compact, uniq } from 'es-toolkit';
import { moveDays } from '../../../accounts/settlement/moved-days';
import { memberParty, ownAccount } from '../../../accounts/settlement/postings';
import { bookOf } from '../../../framework/streams';
import type { Asset, Booking } from '../state/asset';
import { requireReturnTime } from '../state/usage';

/** Moves the bills of a use to its corrected end. A monthly invoice is one item for many uses, so it stays. */
export function followUse({ assetId: id, owner }: Asset, use: Booking) {
  if (!use.bill || use.isInvoicedMonthly) return undefined;
  const tradedAt = requireReturnTime(use);
  const members = uniq(compact([use.enterpriseId, owner.enterpriseId])).map(memberParty);
  const parties = owner.enterpriseId ? [...members, ownAccount(bookOf(id))] : members;
  const action = { kind: 'sharedAsset', id, part: use.bookingId };
  const { movedDays } = moveDays([{ action, parties, sources: ['charge'], from: use.bill.tradedAt, to: tradedAt }]);
  return movedDays && { tradedAt, movedDays };
}
