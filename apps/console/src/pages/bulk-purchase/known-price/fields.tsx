// The fields of a purchase at a known price that the usual case does not need. They are folded.
// `earlier` has the values of the purchase that is repeated or corrected. It is empty for a new purchase.
import { range } from 'es-toolkit';
import { Checkbox, FieldGroup, FieldRow, FoldedFields, Input, ThirdPersonNotes } from '../../../components';
import { quantitySteps } from '../../../parts/joint-actions/item-fields';
import type { loadSuppliers, Named } from '../../../parts/pickers/parties';
import { useMemberVisit, useVisit } from '../../../visit';
import { CostInputs } from '../cost-inputs';
import type { Earlier } from './earlier';
import { beforeTax, isRegistered } from '../../../parts/money/registered';
import { Cluster } from '../../../parts/pickers/clusters';

export interface FieldsProps {
  readonly earlier: Earlier;
  /** The unit and the rate of tax of the group's last purchase. */
  readonly last: { readonly unit?: string | undefined; readonly taxRate?: string | undefined };
  readonly currency: string;
  readonly suppliers: Awaited<ReturnType<typeof loadSuppliers>>;
  readonly supplierId: string | undefined;
  readonly members: readonly Named[];
  readonly clusters: readonly Named[];
}

export const usualDaysToOrder = 7;
const usualDaysToPrepay = 3;

function Freight({ earlier: { charges, freightTaxRate }, currency }: FieldsProps) {
  const { t } = useVisit();
  return (
    <FieldRow>
      <CostInputs list="charges" kinds={['FREIGHT']} costs={charges} currency={currency} />
      <Input
        name="freightTaxRate"
        label={t('purchase.tax.FREIGHT')}
        hint={t('purchase.tax.freightHint')}
        value={freightTaxRate}
      />
    </FieldRow>
  );
}

function Quantities({ earlier }: FieldsProps) {
  const { t, format } = useVisit();
  const decimals = earlier.item?.unitDecimals ?? 0;
  const steps = { ...quantitySteps(format), [decimals]: format.number((10 ** -decimals).toFixed(decimals)) };
  const quantity = { expected: null, required: false };
  return (
    <>
      <FieldGroup label={t('purchase.known.quantity')}>
        <Input
          name="minimumQuantity"
          unitFrom="item.unit"
          label={t('purchase.known.least')}
          value={earlier.minimumQuantity}
          {...quantity}
        />
        <Input
          name="maximumQuantity"
          unitFrom="item.unit"
          label={t('purchase.known.most')}
          value={earlier.maximumQuantity}
          {...quantity}
        />
        <Input name="item.unitDecimals" label={t('purchase.open.quantityStep')} options={steps} value={`${decimals}`} />
      </FieldGroup>
      <ThirdPersonNotes rule="ABOVE_LIMIT" />
    </>
  );
}

function Tiers({ earlier: { tiers = [] }, currency }: FieldsProps) {
  const { t, refused } = useVisit();
  return (
    <details open={tiers.length > 1 || Boolean(refused?.form.get('tiers.1.from'))}>
      <summary>{t('purchase.known.tiers')}</summary>
      <div class="stack">
        {range(1, Math.max(4, tiers.length)).map((row) => (
          <FieldGroup label={t('purchase.fields.furtherTier')}>
            <Input name={`tiers.${row}.from`} label={t('purchase.known.tierFrom')} value={tiers[row]?.from} />
            <Input
              name={`tiers.${row}.unitPrice`}
              label={t('purchase.known.tierPrice', { currency })}
              currency={currency}
              value={tiers[row]?.unitPrice}
            />
          </FieldGroup>
        ))}
      </div>
    </details>
  );
}

function FurtherPrices({ earlier, currency }: FieldsProps) {
  const visit = useVisit();
  const { t, format } = visit;
  // A correction keeps the purchase's own `salesTax`. A new purchase follows the association's present rule.
  const tax = 'salesTax' in earlier ? earlier : { isBeforeTax: isRegistered(visit) };
  return (
    <>
      {/* A copied shop price is not today's, so its date has to be typed. */}
      <Input
        name="comparedAt"
        day="start"
        label={t('purchase.known.comparedAt')}
        hint={t('purchase.known.proof')}
        value={earlier.priceAlone ? earlier.comparedAt : format.now}
      />
      <Input
        name="maximumUnitPrice"
        label={beforeTax(visit, tax, t('purchase.known.maximum', { currency }))}
        hint={t('purchase.known.maximumHint')}
        currency={currency}
        value={earlier.maximumUnitPrice}
      />
    </>
  );
}

/** If the deadline for orders has passed, the form proposes a new one. The day for prepayments has to follow it. */
function PrepaymentDay({ commitmentsCloseAt = '', prepaymentDueAt, prepaymentShare }: Earlier) {
  const { t, format } = useVisit();
  const needsNewDay = prepaymentShare && commitmentsCloseAt <= format.now;
  const day = needsNewDay
    ? { text: format.fieldInDays(usualDaysToOrder + usualDaysToPrepay) }
    : { value: prepaymentDueAt };
  return <Input name="prepayment.dueAt" day="end" label={t('purchase.open.prepaymentUntil')} {...day} />;
}

function RareTerms({ earlier, members, clusters }: FieldsProps) {
  const { t } = useMemberVisit();
  const { title, minimumMembers, packSize, prepaymentShare, supplierMemberId } = earlier;
  const paymentTimes = t.labels('tender.bid.paymentTerms', [
    'ON_DELIVERY',
    'BEFORE_LOADING',
    'IN_30_DAYS',
    'IN_60_DAYS',
  ]);
  return (
    <FoldedFields
      title={t('purchase.known.more')}
      isOpen={[title, minimumMembers, packSize, prepaymentShare, supplierMemberId].some(Boolean)}
    >
      <Input name="title" value={title} />
      <Cluster label={t('purchase.open.cluster')} of={clusters} value={earlier.clusterId} />
      <Input name="supplierMemberId" options={members} value={supplierMemberId} blank="" />
      <ThirdPersonNotes rule="SUPPLIER" />
      <Input name="payment" options={paymentTimes} value={earlier.payment} blank="" />
      <Input name="minimumMembers" value={minimumMembers} />
      <Input name="packSize" hint={t('purchase.open.packSizeHint')} value={packSize} expected={null} />
      <FieldGroup label={t('purchase.open.prepayment')}>
        <Input name="prepayment.share" label={t('purchase.open.prepaymentShare')} value={prepaymentShare} />
        <PrepaymentDay {...earlier} />
      </FieldGroup>
      <Checkbox name="prepayment.waivedForGoodRecord" checked={earlier.waivedForGoodRecord ?? false}>
        {t('purchase.open.waivedForGoodRecord')}
      </Checkbox>
    </FoldedFields>
  );
}

/** A purchase that is repeated or corrected shows them all, since it has copied their values. */
export function RareFields(props: FieldsProps) {
  const { t, draft } = useVisit();
  const hasCopiedValues = props.earlier.item !== undefined || Boolean(draft?.values.has('minimumQuantity'));
  return (
    <FoldedFields title={t('purchase.known.rare')} isOpen={hasCopiedValues}>
      {[Freight, Quantities, FurtherPrices, Tiers, RareTerms].map((Fields) => (
        <Fields {...props} />
      ))}
    </FoldedFields>
  );
}
