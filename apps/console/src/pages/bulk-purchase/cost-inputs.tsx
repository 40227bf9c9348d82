import { Hidden, Input } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { withoutSign } from '../../parts/money/amounts';
import { useVisit, type Visit } from '../../visit';

type CostKind = 'GOODS' | 'FREIGHT' | 'DUTY' | 'INSURANCE' | 'FEE' | 'OTHER';

export interface Cost {
  readonly kind: CostKind;
  readonly amount?: { readonly amount: string; readonly currency: string };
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
}

function buildLabel({ t }: Visit, kind: CostKind, currency: string): string {
  if (kind === 'GOODS') return t('purchase.fields.goods', { currency });
  if (kind === 'FREIGHT') return t('purchase.fields.freight', { currency });
  if (kind === 'OTHER') return t('tender.bid.otherCharges', { currency });
  return `${t(`saving.costKinds.${kind}`)} (${currency})`;
}

/**
 * The fields for the charges of an offer, or for the lines of an invoice. A recorded line keeps its description and its
 * rate of tax. `RecordedFigure` hides a charge's recorded amount in the form, so that a change has to be confirmed.
 */
export function CostInputs({ list, kinds, costs = [], currency }: CostInputsProps) {
  const visit = useVisit();
  const standardRows = kinds.map((kind): Cost => costs.find((cost) => cost.kind === kind) ?? { kind });
  const furtherRows = costs.filter((cost) => !standardRows.includes(cost));
  const rows = [...standardRows, ...furtherRows];
  return rows.map(({ kind, amount, description, taxRate }, row) => (
    <>
      <Hidden values={{ [`${list}.${row}.kind`]: kind, [`${list}.${row}.description`]: description ?? undefined }} />
      <Input
        name={`${list}.${row}.amount`}
        label={buildLabel(visit, kind, currency)}
        currency={currency}
        value={amount && withoutSign(amount)}
        expected={null}
      />
      {list === 'charges' && amount && (
        <RecordedFigure path={`charges.${row}.amount.amount`} of={amount} currency={currency} />
      )}
      {taxRate && (
        <Input name={`${list}.${row}.taxRate`} label={visit.t('common.taxPercent')} value={taxRate} size={4} />
      )}
    </>
  ));
}
