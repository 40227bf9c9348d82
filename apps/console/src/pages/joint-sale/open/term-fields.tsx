// The fields of a new sale's goods and terms. Terms without a field have the API's defaults, or those of a copied sale.
import { range } from 'es-toolkit';
import { FieldGroup, FieldRow, Hidden, Input, type WithChildren } from '../../../components';
import { quantitySteps } from '../../../parts/joint-actions/item-fields';
import { Cluster } from '../../../parts/pickers/clusters';
import { useMemberVisit, useVisit } from '../../../visit';
import { TaxNote } from '../tax-note';
import type { Opening } from './query';

/** The form has room for three grades, or for all those of a copied sale. */
export const listGradeIndexes = ({ earlier }: Opening): number[] =>
  range(Math.max(3, earlier?.terms.grades.length ?? 0));

/** The children stand beside the goods. */
export function GoodsFields({ earlier, clusters, children }: Opening & WithChildren) {
  const { t } = useVisit();
  return (
    <>
      <Cluster label={t('purchase.open.cluster')} of={clusters} value={earlier?.cluster?.id} />
      <FieldRow areWide>
        <Input name="item.name" label={t('purchase.open.item')} value={earlier?.item.name} />
        {children}
      </FieldRow>
      <FieldRow>
        <Input
          name="terms.target"
          unitFrom="item.unit"
          label={t('sale.open.target')}
          value={earlier?.terms.target}
          expected={null}
        />
        <Input name="item.unit" label={t('purchase.open.unit')} value={earlier?.item.unit} />
      </FieldRow>
    </>
  );
}

export function GradeName({ earlier, index }: Opening & { readonly index: number }) {
  const { t } = useVisit();
  return (
    <Input
      name={`terms.grades.${index}`}
      label={`${t('sale.fields.grade')} ${index + 1}`}
      required={index === 0}
      value={earlier?.terms.grades[index] ?? (index === 0 ? t('sale.open.usualGrade') : '')}
    />
  );
}

/**
 * A group that is not registered for tax sends the rate 0, so that its buyer gets invoices too. A consortium is always
 * asked, since its registration can differ from the association's.
 */
function useAsksForTax({ earlier, salesTax }: Opening): boolean {
  return Boolean(useMemberVisit().book) || Number(earlier?.terms.taxRate) > 0 || Number(salesTax) > 0;
}

export function TaxRate(opening: Opening) {
  const { earlier, salesTax } = opening;
  const { t, format, book } = useMemberVisit();
  const rate = earlier?.terms.taxRate ?? salesTax;
  if (!useAsksForTax(opening)) return <Hidden values={{ 'terms.taxRate': '0' }} />;
  const isUnusual = !book && Number(rate) !== Number(salesTax);
  const hint = isUnusual ? t('sale.tax.copiedHint', { rate: format.percent(salesTax) }) : t('sale.tax.hint');
  return (
    <>
      <Input name="terms.taxRate" label={t('sale.tax.rate')} hint={hint} value={rate} required />
      <TaxNote name="terms.taxNote" value={earlier?.terms.taxNote} />
    </>
  );
}

interface Defaults {
  readonly unitDecimals: number;
  readonly priceAlone: string;
}

export function FurtherTerms({ usual, ...opening }: Opening & { readonly usual: Defaults }) {
  const { t, format } = useVisit();
  const { item, terms } = opening.earlier ?? {};
  const asksForTax = useAsksForTax(opening);
  const decimals = item?.unitDecimals ?? usual.unitDecimals;
  const steps = {
    ...quantitySteps(format),
    [decimals]: format.number(`${10 ** -decimals}`, { maximumFractionDigits: 6 }),
  };
  return (
    <>
      <Input name="item.unitDecimals" label={t('purchase.open.quantityStep')} options={steps} value={`${decimals}`} />
      {item?.specification && <Input name="item.specification" type="textarea" value={item.specification} />}
      <Input
        name="terms.advance"
        label={t('sale.open.advance')}
        hint={t('sale.open.advanceHint')}
        value={terms?.advance}
      />
      <Input
        name="terms.priceAlone"
        label={t('sale.open.priceAlone')}
        hint={t('sale.open.priceAloneHint')}
        value={terms?.priceAlone ?? usual.priceAlone}
      />
      {!asksForTax && <TaxNote name="terms.taxNote" value={terms?.taxNote} />}
      <Hidden
        values={{
          'terms.advancesFrom': terms?.advancesFrom,
          'terms.overpaid': terms?.overpaid,
          'terms.rejectsBorneBy': terms?.rejectsBorneBy,
          'terms.countedWeight': terms?.countedWeight,
        }}
      />
    </>
  );
}

/** The form of a sale whose buyer is chosen later. */
export function FieldsBeforeOffers(opening: Opening) {
  const { t } = useVisit();
  return (
    <>
      <Input name="title" label={t('common.name')} value={opening.earlier?.item.name} />
      <GoodsFields {...opening} />
      <FieldGroup label={t('sale.open.grades')}>
        {listGradeIndexes(opening).map((index) => (
          <GradeName {...opening} index={index} />
        ))}
      </FieldGroup>
      <TaxRate {...opening} />
      <FurtherTerms {...opening} usual={{ unitDecimals: 0, priceAlone: t('sale.open.usualPriceAlone') }} />
    </>
  );
}
