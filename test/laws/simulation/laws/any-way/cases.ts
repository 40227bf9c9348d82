// The papers of a joint action, which each way enters. Amounts are in minor units. They divide without a rest, since
// each joint action draws its own lot for an odd cent.
import { sumBy } from 'es-toolkit';
import { municipality, price } from '@jointly/domain/testing';
import { money, type EnterpriseId } from '@jointly/kernel';
import { listDebts } from '../../books';
import type { Dice } from '../../dice';
import { buyerId, members } from '../../founding';
import { pay } from '../../moves/payments';
import type { RecordKind } from '../../moves/record-statements';
import type { Play } from '../../play';

interface Row {
  readonly enterpriseId: EnterpriseId;
  /** Kilograms, hours or stands. */
  readonly quantity: number;
  /** The value of its goods or hours, or its contribution. */
  readonly amount: number;
}

export interface Case {
  readonly kind: RecordKind;
  readonly rows: readonly Row[];
  readonly unitPrice: number;
  readonly priceAlone: number;
  /** Whether a paper proves the price alone. */
  readonly isProven: boolean;
  readonly freight: number;
  readonly taxPercent: number;
  readonly grant: number;
}

/** Enters a case that happens today, up to the members' bills or proceeds. Only a buyer pays. */
export type Way = Readonly<Record<RecordKind, (play: Play, papers: Case) => void>>;

/** Transports the goods of a sale. */
export const carrierId = municipality;

export function buyerPays(play: Play): void {
  for (const debt of listDebts(play.world)) if (debt.whose.party.id === buyerId) pay(play, debt);
}

export const toMoney = (minor: number) => money(minor, 'ETB');
export const toPrice = (minor: number) => price(String(minor / 100));

export const sumQuantities = ({ rows }: Pick<Case, 'rows'>): number => sumBy(rows, ({ quantity }) => quantity);

/** What the supplier charges or the buyer pays, without freight and tax. */
export const sumValue = ({ rows, grant }: Case): number => sumBy(rows, ({ amount }) => amount) + grant;

/** A tax of 5 or 15 % on this is a whole number of cents. */
const priceStep = 20;

function anyRows(dice: Dice, kind: RecordKind, unitPrice: number): Row[] {
  const takers = members.toSpliced(dice.below(members.length), dice.below(4));
  return takers.map((enterpriseId, index) => {
    if (kind === 'CAMPAIGN')
      return { enterpriseId, quantity: index > 1 && dice.oneIn(3) ? 0 : 1, amount: unitPrice + dice.below(500) };
    const quantity = kind === 'MACHINE' ? 1 + dice.below(2) : 20 + dice.below(200);
    return { enterpriseId, quantity, amount: quantity * unitPrice };
  });
}

/** The price alone is higher or lower than the joint one, so there are losses too. */
export function anyCase(dice: Dice, kind: RecordKind): Case {
  const unitPrice = priceStep * (30 + dice.below(40));
  const rows = anyRows(dice, kind, unitPrice);
  const anyExtra = () => priceStep * dice.pick([1, 0, 3]) * sumQuantities({ rows });
  return {
    kind,
    rows,
    unitPrice,
    priceAlone: 1800 - dice.below(1400),
    isProven: kind !== 'PURCHASE' || !dice.oneIn(3),
    freight: kind === 'PURCHASE' || kind === 'SALE' ? anyExtra() : 0,
    taxPercent: kind === 'PURCHASE' ? dice.pick([15, 0, 5]) : 0,
    grant: kind === 'CAMPAIGN' ? anyExtra() : 0,
  };
}
