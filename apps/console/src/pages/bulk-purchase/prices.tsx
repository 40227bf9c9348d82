import { FieldGroup, Input, showsNextRow, type GivenFigure } from '../../components';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useVisit } from '../../visit';

interface PricesProps {
  readonly name: string;
  /** The least number of rows. */
  readonly rows: number;
  readonly currency: string;
  readonly unit: string;
  /** The person is asked to confirm a price that is far from this one. */
  readonly expected?: GivenFigure;
  /** The prices to begin with. */
  readonly tiers?: readonly { readonly from: string; readonly unitPrice: GivenFigure }[] | null | undefined;
}

/**
 * The rows of a price list: each price applies from a quantity on. Empty rows are ignored. The style sheet hides a
 * row while the row before it shows the placeholder `showsNextRow`, so rows appear as they are needed.
 */
export function Prices({ name, rows, currency, unit, expected = null, tiers }: PricesProps) {
  const { t } = useVisit();
  return Array.from({ length: Math.max(rows, tiers?.length ?? 0) }, (_, row) => (
    <FieldGroup label={t(row === 0 ? 'common.price' : 'purchase.fields.furtherTier')}>
      <Input
        name={`${name}.${row}.from`}
        label={t('purchase.fields.fromQuantity', { unit })}
        value={tiers?.[row]?.from ?? (row === 0 ? '0' : undefined)}
        expected={null}
        required={row === 0}
        placeholder={showsNextRow}
      />
      <Input
        name={`${name}.${row}.unitPrice`}
        label={t('common.currencyPerUnit', { currency, unit })}
        currency={currency}
        value={tiers?.[row]?.unitPrice}
        expected={expected}
        required={row === 0}
        placeholder={showsNextRow}
      />
      {tiers?.[row] && (
        <RecordedFigure path={`${name}.${row}.unitPrice.amount`} of={tiers[row].unitPrice} currency={currency} />
      )}
    </FieldGroup>
  ));
}
