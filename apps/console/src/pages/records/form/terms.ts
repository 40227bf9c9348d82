// The terms of billing that the form presets, so that a record is billed like an action that is entered step by step.
import type { MemberVisit } from '../../../visit';

export const rateNames = ['purchaseFee', 'salesTax'] as const;
type Rates = Readonly<Record<(typeof rateNames)[number], string | null>>;

interface EarlierTerms extends Rates {
  readonly kind: string;
  readonly settlement: string;
  /** For a campaign or a machine: whether the annual statement shows its total as both income and cost. */
  readonly isTurnover: boolean | null;
}

/** Fills in the association's fee and tax rate. The correction of a billed purchase or machine keeps its rates. */
export function presetTerms({ format, who }: MemberVisit, form: FormData, corrected?: EarlierTerms): void {
  const billed = corrected?.settlement === 'BILLED' ? corrected : undefined;
  const rates = billed?.kind === 'PURCHASE' || billed?.kind === 'MACHINE' ? billed : who.association?.rules;
  for (const name of rateNames) {
    const rate = rates?.[name] ?? '0';
    if (Number(rate) > 0) form.set(`${name}.percent`, format.typedPercent(rate));
  }
  // A record counts as turnover, unless it corrects a billed one that did not.
  if (!billed || billed.isTurnover) form.set('isTurnover', 'true');
}
