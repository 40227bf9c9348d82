import { partition } from 'es-toolkit';
import { EnterPayment } from '@jointly/domain';
import type { Money } from '@jointly/kernel';
import { listDebts, type AccountItem } from '../books';
import type { Course } from '../moves/course';
import { pay } from '../moves/payments';
import type { Play } from '../play';

export const reason = 'Nobody needs it any more.';

/** How people bring a kind of joint action to its end, wherever it stands. */
export interface Ending {
  readonly course: Course;
  /** @returns what is still going on, or undefined if the joint action is over */
  readonly findUnfinished: (play: Play, actionId: string) => string | undefined;
  /** Takes the steps that are due now. */
  readonly proceed: (play: Play, actionId: string) => unknown;
  readonly callOff: (play: Play, actionId: string) => unknown;
}

const isBuyersBill = ({ whose, action, minor }: AccountItem): boolean =>
  minor > 0 && whose.party.kind === 'SUPPLIER' && action?.kind === 'jointSale';

/**
 * Money is received before it is paid out. Buyers pay first, since their payments bring proceeds that settle members'
 * bills. A payment can settle other debts too, so each is looked up again.
 */
export function payDebts(play: Play): void {
  const debts = listDebts(play.world).toSorted((left, right) => right.minor - left.minor);
  for (const { itemId, whose } of partition(debts, isBuyersBill).flat()) {
    const debt = listDebts(play.world).find((item) => item.itemId === itemId && item.whose.party.id === whose.party.id);
    if (debt) payAsFarAsAllowed(play, debt);
  }
}

/** A payout that waits for its approval reserves a part of the party's credit. Only the rest can be paid. */
function payAsFarAsAllowed(play: Play, debt: AccountItem): void {
  if (!pay(play, debt).refusal) return;
  const { code, values } = play.refusals.get(EnterPayment.type) ?? {};
  const amount = values?.['credit'] as Money | undefined;
  if (code === 'ABOVE_CREDIT' && amount?.minor) pay(play, debt, { amount });
}
