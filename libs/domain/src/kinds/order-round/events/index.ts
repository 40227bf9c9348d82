import type { EventOf } from '@jointly/kernel';
import type { TitleCorrected } from '../../../parties/entry/events';
import type { PoolProgressTold } from '../../../parts/progress';
import * as billing from './billing';
import * as ordering from './ordering';

export const roundEvents = [
  ordering.OrderRoundOpened,
  ordering.RoundDeadlineChanged,
  ordering.BasketSet,
  ordering.BasketDropped,
  ordering.BasketsClosed,
  ordering.BasketLeftOut,
  ordering.RoundOrderPlaced,
  ordering.ArticleAllotted,
  ordering.OrderRoundCancelled,
  ordering.OrderRoundFailed,
  billing.RoundReceiptRecorded,
  billing.RoundGoodsHandedOut,
  billing.RoundInvoiceRecorded,
  billing.RoundInvoiceApproved,
  billing.RoundInvoiceVoided,
  billing.RoundBilled,
  billing.RoundMemberBilled,
  billing.RoundBillingFinished,
];
export type RoundEvent = EventOf<typeof roundEvents> | EventOf<typeof PoolProgressTold | typeof TitleCorrected>;

/** The data of the event of this type. */
export type RoundData<Type extends RoundEvent['type']> = Extract<RoundEvent, { type: Type }>['data'];
