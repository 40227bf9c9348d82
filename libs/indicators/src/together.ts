import { Decimal, moneyToDecimal, type Currency } from '@jointly/kernel';
import type { Participation } from './participation/participation';
import type { SavingsFigure } from './savings/savings-figures';

/** The figures of some joint actions, such as those of one cluster. */
export interface ActedTogether {
  readonly participation: Participation;
  readonly savings: readonly SavingsFigure[];
}

/** What members did together in these joint actions. Each member is counted once. */
export function actedTogether({ participation, savings }: ActedTogether, currency: Currency) {
  // Of `n` obligations that were due, members met `k`.
  const { members, actions, obligations } = participation;
  // Soft savings do not count, since somebody could have chosen the price that they are compared with.
  const realised = savings
    .filter((one) => one.class === 'HARD' && one.currency === currency)
    .flatMap((one) => one.realised ?? []);
  return {
    TAKING_PART: new Decimal(members.filter(({ tookPart }) => tookPart > 0).length),
    JOINT_ACTIONS: new Decimal(actions),
    SAVED: realised.reduce((total, { saving }) => total.plus(moneyToDecimal(saving)), new Decimal(0)),
    KEPT: obligations.n === 0 ? null : new Decimal(obligations.k).times(100).div(obligations.n).toDecimalPlaces(1),
  };
}
