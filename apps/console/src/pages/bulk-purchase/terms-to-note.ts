import { present } from '../../components';
import type { Visit } from '../../visit';
import type { MyPurchase } from './member/member.query';
import type { StaffPurchase } from './staff/data';

/** The terms that only some purchases have: whole packs, and a payment before the order. */
export const listSpecialTerms = (
  { t, format }: Visit,
  { item, packSize, terms: { prepayment } }: MyPurchase | StaffPurchase,
): string[] =>
  present([
    packSize !== null && t('purchase.answer.packSize', { size: format.quantity({ value: packSize, unit: item.unit }) }),
    prepayment &&
      t('purchase.prepayment.forOfficers', {
        share: format.percent(prepayment.share),
        day: format.lastDay(prepayment.dueAt),
      }),
    prepayment?.waivedForGoodRecord && t('purchase.prepayment.waivedForGoodRecord'),
  ]);
