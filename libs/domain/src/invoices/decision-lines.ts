// A mediator lowers an amount with its tax. The document for that states the tax at the rates of the bill.
import type { Map } from 'immutable';
import { sumBy } from 'es-toolkit';
import { allocate, Decimal, ifSet, partId, sumMinor, type Money } from '@jointly/kernel';
import { isPrepayment } from '../accounts/rules/waiver';
import type { AssociationRules } from '../party-states/association/rules';
import { outputTax } from '../parts/tax';
import type { MemberInvoice, TaxedAmount } from './content';

/** What a document charges or credits at each rate, with tax and without sign. */
export type GrossAmounts = readonly TaxedAmount[];

export function grossAmountsOf({ taxes, total }: Pick<MemberInvoice, 'taxes' | 'total'>): GrossAmounts {
  const taxed = taxes.map(({ rate, net, tax }) => ({ taxRate: rate, minor: net + tax }));
  return [...taxed, { minor: total.minor - sumMinor(taxed) }]
    .map((amount) => ({ ...amount, minor: amount.minor * Math.sign(total.minor) }))
    .filter(({ minor }) => minor > 0);
}

/** What the state of a joint action says about the tax on its bills. */
export interface TaxedAction {
  /** Where a bill can have several rates: the documents that state tax, by the ids of their items. */
  readonly taxedItems?: Map<string, GrossAmounts>;
  /** Where each billing has one rate. */
  readonly allocations?: Map<string, { readonly taxRate?: string }>;
  readonly terms?: { readonly buyerOfRecord?: string };
}

/** The amounts by which a change of this item is shared among the rates. Empty if its bill states no tax. */
export function billedAmounts(
  action: TaxedAction,
  { enterpriseId, undoes }: { readonly enterpriseId: string; readonly undoes: string },
  rules: Pick<AssociationRules, 'salesTax'>,
): GrossAmounts {
  const { taxedItems, allocations, terms = {} } = action;
  if (!allocations) return taxedItems?.find((_amounts, itemId) => undoes.startsWith(itemId)) ?? [];
  const billing =
    allocations.find((_billing, id) => undoes.startsWith(partId('charge', id, enterpriseId))) ?? allocations.last();
  // The invoice for a prepayment may still be to come.
  const taxRate = !billing && isPrepayment(undoes) ? outputTax({ terms }, rules) : billing?.taxRate;
  return taxRate === undefined ? [] : [{ minor: 1, taxRate }];
}

/** The lines and taxes of a document for this total. */
export function decisionContent(total: Money, billed: GrossAmounts): Pick<MemberInvoice, 'lines' | 'taxes'> {
  if (sumBy(billed, ({ minor }) => minor) === 0)
    return { lines: [{ kind: 'DECISION', minor: total.minor }], taxes: [] };
  const shares = billed.map(({ minor, taxRate = '' }) => ({ id: taxRate, weight: new Decimal(minor) }));
  const parts = [...allocate(total, shares, { action: 'decision', line: 'tax' })]
    .filter(([, gross]) => gross.minor !== 0)
    .map(([rate, gross]) => {
      // Adding zero turns -0 into 0.
      const net =
        new Decimal(gross.minor)
          .div(Decimal.sum(1, rate || 0))
          .round()
          .toNumber() + 0;
      return { rate, net, tax: gross.minor - net };
    });
  return {
    lines: parts.map(({ rate, net }) => ({ kind: 'DECISION', minor: net, ...ifSet({ taxRate: rate || undefined }) })),
    taxes: parts.filter(({ rate }) => rate !== ''),
  };
}
