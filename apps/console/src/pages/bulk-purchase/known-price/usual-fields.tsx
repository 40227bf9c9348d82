// The nine fields that are always shown in the form for a purchase at a known price. `fields.tsx` has the folded ones.
//
// `earlier` has the values of a purchase that is repeated or corrected, and `last` those of the group's latest
// purchase. `priceAlone` is the shop price that a member would pay without the group.
import { FieldRow, Hidden, Input } from '../../../components';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { SupplierField } from '../../../parts/pickers/typed-supplier';
import { useVisit } from '../../../visit';
import type { Earlier } from './earlier';
import { usualDaysToOrder, type FieldsProps } from './fields';

/**
 * A field asks for confirmation if the typed price is far from the earlier one. `expected: null` turns that off. The
 * question is useless if the earlier price was rejected, or if the price is compared with the price alone anyway.
 */
const omitExpected = ({ isRejected, priceAlone }: Earlier) => (isRejected || priceAlone ? { expected: null } : {});

function Price({ earlier, last, currency }: FieldsProps) {
  const { t, format } = useVisit();
  const { tiers, item, taxRate = last.taxRate } = earlier;
  return (
    <FieldRow>
      <Hidden values={{ 'tiers.0.from': format.typed(tiers?.[0]?.from ?? '0') }} />
      <Input
        name="tiers.0.unitPrice"
        label={t('purchase.known.netPrice', { currency })}
        currency={currency}
        value={tiers?.[0]?.unitPrice}
        {...omitExpected(earlier)}
        required
      />
      <Input name="item.unit" label={t('purchase.open.unit')} value={item?.unit ?? last.unit} />
      {/* The rate is required, unless the purchase was opened without one (`null`). */}
      <Input name="taxRate" label={t('purchase.known.tax')} value={taxRate} required={taxRate !== null} />
    </FieldRow>
  );
}

function ShopPriceAndDeadline({ earlier, currency }: FieldsProps) {
  const { t, format } = useVisit();
  const { commitmentsCloseAt: closesAt = '' } = earlier;
  const deadline = closesAt > format.now ? { value: closesAt } : { text: format.fieldInDays(usualDaysToOrder) };
  return (
    <FieldRow>
      <Input
        name="priceAlone"
        label={t('purchase.known.priceAlone', { currency })}
        currency={currency}
        value={earlier.priceAlone}
        {...omitExpected(earlier)}
      />
      <Input name="commitmentsCloseAt" day="end" label={t('purchase.open.orderUntil')} {...deadline} />
    </FieldRow>
  );
}

export function UsualFields(props: FieldsProps) {
  const { t } = useVisit();
  const { earlier, suppliers } = props;
  return (
    <>
      <FieldRow areWide>
        <Input name="item.name" label={t('purchase.open.item')} value={earlier.item?.name} />
        <SupplierField label={t('common.supplier')} suppliers={suppliers} chosenId={props.supplierId} />
      </FieldRow>
      <Hidden values={{ 'item.specification': earlier.item?.specification ?? undefined }} />
      <Price {...props} />
      <ShopPriceAndDeadline {...props} />
      <FieldRow areWide>
        <EarlierPaper of={earlier.evidence} label={t('purchase.known.offer')} />
        <EarlierPaper name="comparisonEvidence" of={earlier.comparisonEvidence} label={t('purchase.known.receipt')} />
      </FieldRow>
    </>
  );
}
