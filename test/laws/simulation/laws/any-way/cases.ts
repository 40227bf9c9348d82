// The papers of a joint action, which each way enters. Amounts are in minor units, and rates are fractions.
import { sumBy } from 'es-toolkit';
import { municipality, price } from '@jointly/domain/testing';
import { instant, money, type EnterpriseId, type Instant } from '@jointly/kernel';
import { Temporal } from 'temporal-polyfill';
import type { Dice } from '../../dice';
import { members } from '../../founding';
import type { RecordKind } from '../../moves/record-statements';
import type { Play } from '../../play';

export interface Goods {
  readonly unitPrice: number;
  readonly priceAlone: number;
  /** What the supplier adds or, in a sale, what the buyer is charged. */
  readonly taxRate: string;
}

interface Row {
  readonly enterpriseId: EnterpriseId;
  /** Kilograms, hours or stands. */
  readonly quantity: number;
  /** The value of this quantity, or the member's contribution. */
  readonly amount: number;
  /** How much it takes of the second article. */
  readonly secondQuantity?: number;
}

export interface Case extends Goods {
  readonly kind: RecordKind;
  readonly timeZone: string;
  /** The local day on which it happens, such as "2026-12-17". */
  readonly day: string;
  readonly rules: { readonly purchaseFee?: string; readonly salesTax?: string };
  readonly rows: readonly Row[];
  readonly secondArticle?: Goods;
  /** Whether a paper proves the price alone. */
  readonly isProven: boolean;
  readonly freight: number;
  readonly freightTaxRate: string;
  /** What the association keeps of a sale. */
  readonly commission: number;
  readonly grant: number;
  /** What is taken off each unit's price some days after the bills. */
  readonly rebate?: number;
  /** Whether the supplier dates its credit note in the next year. A record has only one day, and can't state that. */
  readonly isCreditedNextYear?: boolean;
  /** If the bills are written off, that is the first member's bill or half of it. The others are paid. */
  readonly bills: 'paid' | 'unpaid' | 'written off' | 'half written off';
  /** What the buyer holds back, without tax, and what becomes of it. */
  readonly shortfall?: { readonly amount: number; readonly rest: 'paid' | 'written off' };
}

/** Enters a case that happens today, up to the bills of the members or the buyer. Nobody pays. */
export type Player = (play: Play, papers: Case) => void;
export type Way = Readonly<Record<RecordKind, Player>>;

/** Transports the goods of a sale. */
export const carrierId = municipality;

export const toMoney = (minor: number) => money(minor, 'ETB');
export const toPrice = (minor: number) => price(String(minor / 100));

/** The local morning of the case's day, or of a later one. */
export function findDay({ day, timeZone }: Case, daysLater = 0): Instant {
  const date = Temporal.PlainDate.from(day).add({ days: daysLater });
  return instant(date.toZonedDateTime({ timeZone, plainTime: '08:00' }).epochMilliseconds);
}

export const sumQuantities = ({ rows }: Pick<Case, 'rows'>): number => sumBy(rows, ({ quantity }) => quantity);

/** What the supplier charges or the buyer pays, without a second article, freight and tax. */
export const sumValue = ({ rows, grant }: Case): number => sumBy(rows, ({ amount }) => amount) + grant;

export function afterRebate({ rebate = 0, ...papers }: Case): Case {
  const rows = papers.rows.map((row) => ({ ...row, amount: row.amount - rebate * row.quantity }));
  return { ...papers, rows, unitPrice: papers.unitPrice - rebate };
}

function anyRows(dice: Dice, kind: RecordKind, unitPrice: number): Row[] {
  const takers = members.toSpliced(dice.below(members.length), dice.below(4));
  const quantityLimit = dice.pick([200, 3]);
  return takers.map((enterpriseId, index) => {
    if (kind === 'CAMPAIGN')
      return { enterpriseId, quantity: index > 1 && dice.oneIn(3) ? 0 : 1, amount: unitPrice + dice.below(500) };
    const quantity = kind === 'MACHINE' ? 1 + dice.below(2) : 20 + dice.below(quantityLimit);
    return { enterpriseId, quantity, amount: quantity * unitPrice };
  });
}

const anyTaxRate = (dice: Dice): string => dice.pick(['0.19', '0', '0.07', '0.23']);

/** The price alone is higher or lower than the joint one, so there are losses too. */
const anyPrices = (dice: Dice, hasOddCents: boolean) => ({
  unitPrice: 100 * (6 + dice.below(8)) + (hasOddCents ? dice.below(100) : 0),
  priceAlone: 1800 - dice.below(1400),
});

const anyRules = (dice: Dice): Case['rules'] => ({
  ...(dice.oneIn(2) && { purchaseFee: dice.pick(['0.05', '0.025']) }),
  ...(dice.oneIn(2) && { salesTax: '0.19' }),
});

const anySecondArticle = (dice: Dice, rows: readonly Row[]) => ({
  secondArticle: { ...anyPrices(dice, true), taxRate: anyTaxRate(dice) },
  rows: rows.map((row, index) => ({ ...row, secondQuantity: index > 0 && dice.oneIn(3) ? 0 : 1 + dice.below(30) })),
});

/** Chooses what only some kinds have. */
function anyExtras(dice: Dice, { kind, rows, rules }: Case, hasOddCents: boolean): Partial<Case> {
  const anyAmount = () => dice.pick([1, 0]) * (hasOddCents ? 1 + dice.below(5000) : 100 * sumQuantities({ rows }));
  switch (kind) {
    case 'PURCHASE':
      return {
        isProven: !dice.oneIn(3),
        taxRate: anyTaxRate(dice),
        freight: anyAmount(),
        freightTaxRate: anyTaxRate(dice),
        ...(dice.oneIn(4) && anySecondArticle(dice, rows)),
      };
    case 'SALE':
      return {
        taxRate: rules.salesTax ? anyTaxRate(dice) : '0',
        freight: anyAmount(),
        commission: anyAmount(),
        ...dice.maybe({ shortfall: { amount: 1 + dice.below(3000), rest: dice.pick(['paid', 'written off']) } }),
      };
    case 'CAMPAIGN':
      return {
        grant: anyAmount(),
        taxRate: anyTaxRate(dice),
        ...(!dice.oneIn(3) && { rows: rows.map((row) => ({ ...row, amount: rows[0]!.amount })) }),
      };
    case 'MACHINE':
      // Without a rate of its own, a tariff passes a bill on to the cent only if an hour's tax is whole cents.
      return { taxRate: hasOddCents && !rules.salesTax ? '0' : anyTaxRate(dice) };
  }
}

export const noExtras = { isProven: true, taxRate: '0', freight: 0, freightTaxRate: '0', commission: 0, grant: 0 };

export function anyCase(dice: Dice, kind: RecordKind, timeZone: string): Case {
  const hasOddCents = dice.oneIn(2);
  const prices = anyPrices(dice, hasOddCents);
  const plain: Case = {
    kind,
    timeZone,
    day: dice.pick(['2026-10-06', '2026-12-17', '2026-12-28']),
    rules: anyRules(dice),
    rows: anyRows(dice, kind, prices.unitPrice),
    bills: dice.pick(['paid', 'unpaid', 'written off', 'half written off']),
    ...prices,
    ...noExtras,
  };
  return { ...plain, ...anyExtras(dice, plain, hasOddCents) };
}
