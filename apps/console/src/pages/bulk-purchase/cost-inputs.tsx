import { difference } from 'es-toolkit';
import { FieldGroup, Hidden, Input } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { withoutSign } from '../../parts/money/amounts';
import { useVisit, type Visit } from '../../visit';
import type { TaxRates } from './terms-fields';
import type { Money } from '../../texts/formatter';

type CostKind = 'GOODS' | 'FREIGHT' | 'DUTY' | 'INSURANCE' | 'FEE' | 'OTHER';

export interface Cost {
  readonly kind: CostKind;
  readonly amount?: Money;
  readonly description?: string | null;
  readonly taxRate?: string | null;
}

interface CostInputsProps {
  /** The list in the mutation's input. */
  readonly list: 'charges' | 'lines' | 'invoice.lines';
  /** The kinds that always have a field. */
  readonly kinds: readonly CostKind[];
  /** The costs to begin with. */
  readonly costs?: readonly Cost[] | undefined;
  readonly currency: string;
  /** The rates of tax with which the lines of a new invoice begin. */
  readonly rates?: TaxRates;
  readonly isCredit?: boolean;
}

function buildLabel({ t }: Visit, kind: CostKind, currency: string): string {
  if (kind === 'GOODS') return t('purchase.fields.goods', { currency });
  if (kind === 'FREIGHT') return t('purchase.fields.freight', { currency });
  if (kind === 'OTHER') return t('tender.bid.otherCharges', { currency });
  return `${t(`saving.costKinds.${kind}`)} (${currency})`;
}

const buildTaxLabel = ({ t }: Visit, kind: CostKind): string =>
  t(kind === 'GOODS' || kind === 'FREIGHT' ? `purchase.tax.${kind}` : 'common.taxPercent');

/**
 * The fields for the charges of an offer, or for the lines of an invoice. A recorded line keeps its description and its
 * rate of tax. `RecordedFigure` hides a charge's recorded amount in the form, so that a change has to be confirmed.
 */
export function CostInputs({ list, kinds, costs = [], currency, rates = {}, isCredit }: CostInputsProps) {
  const visit = useVisit();
  const standardRows = kinds.map((kind): Cost => costs.find((cost) => cost.kind === kind) ?? { kind });
  const furtherRows = difference(costs, standardRows);
  const rows = [...standardRows, ...furtherRows];
  const agreedRate = (kind: CostKind) => (kind === 'GOODS' ? rates.taxRate : (rates.freightTaxRate ?? rates.taxRate));
  const fields = rows.map(({ kind, amount, description, taxRate = agreedRate(kind) }, row) => (
    <>
      <Hidden values={{ [`${list}.${row}.kind`]: kind, [`${list}.${row}.description`]: description ?? undefined }} />
      <Input
        name={`${list}.${row}.amount`}
        label={buildLabel(visit, kind, currency)}
        currency={currency}
        value={amount && withoutSign(amount)}
        expected={null}
      />
      {list === 'charges' ? (
        amount && <RecordedFigure path={`charges.${row}.amount.amount`} of={amount} currency={currency} />
      ) : (
        <Input name={`${list}.${row}.taxRate`} label={buildTaxLabel(visit, kind)} value={taxRate} size={4} />
      )}
    </>
  ));
  if (list === 'charges') return fields;
  const total = { label: visit.t('round.invoice.total', { currency }), hint: visit.t('purchase.tax.totalHint') };
  return (
    <>
      <FieldGroup label={visit.t(isCredit ? 'purchase.fields.credited' : 'purchase.known.netAmounts')}>
        <div class="pair">{fields}</div>
      </FieldGroup>
      <Input name={list.replace('lines', 'total')} {...total} currency={currency} />
    </>
  );
}
