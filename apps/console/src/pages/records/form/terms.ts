// The terms of billing that the form presets, so that a record is billed like an action that is entered step by step.
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query RecordTerms {
    association {
      rules {
        purchaseFee
        salesTax
      }
    }
  }
`);

export const rateNames = ['purchaseFee', 'salesTax'] as const;
export type Rates = Readonly<Record<(typeof rateNames)[number], string | null>>;

export async function loadUsualRates(visit: MemberVisit): Promise<Rates> {
  const { purchaseFee = null, salesTax = null } = (await visit.query(document)).association?.rules ?? {};
  return { purchaseFee, salesTax };
}

interface EarlierTerms extends Rates {
  readonly kind: string;
  readonly settlement: string;
  readonly isTurnover: boolean | null;
}

/** A record that is billed already keeps its terms. */
export function presetTerms({ format }: MemberVisit, form: FormData, usual: Rates, corrected?: EarlierTerms): void {
  const billed = corrected?.settlement === 'BILLED' ? corrected : undefined;
  const rates = billed?.kind === 'PURCHASE' ? billed : usual;
  for (const name of rateNames) {
    const rate = rates[name] ?? '0';
    if (Number(rate) > 0) form.set(`${name}.percent`, format.typedPercent(rate));
  }
  if (!billed || billed.isTurnover) form.set('isTurnover', 'true');
}
