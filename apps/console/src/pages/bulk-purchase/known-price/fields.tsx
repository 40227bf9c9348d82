// The fields of a purchase at a known price. Those that most purchases don't need are folded.
// `earlier` has the values of the purchase that is repeated or corrected. It is empty for a new purchase.
import { range } from 'es-toolkit';
import { Checkbox, FieldGroup, Hidden, Input, Stack } from '../../../components';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { quantitySteps } from '../../../parts/joint-actions/item-fields';
import type { Named } from '../../../parts/pickers/parties';
import { useMemberVisit, useVisit } from '../../../visit';
import { CostInputs } from '../cost-inputs';
import { TaxRateFields } from '../terms-fields';
import type { Earlier } from './earlier';
import { findAddedSupplier } from '../add-supplier';
import { beforeTax, isRegistered } from '../../../parts/money/registered';
import { Cluster } from '../../../parts/pickers/clusters';

interface FieldsProps {
  readonly earlier: Earlier;
  readonly currency: string;
  readonly suppliers: readonly Named[];
  readonly members: readonly Named[];
  readonly clusters: readonly Named[];
}

export function Goods({ earlier: { item, supplier }, suppliers }: FieldsProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const decimals = item?.unitDecimals ?? 0;
  const steps = { ...quantitySteps(format), [decimals]: format.number((10 ** -decimals).toFixed(decimals)) };
  return (
    <>
      <Input
        name="supplierId"
        options={suppliers}
        value={findAddedSupplier(visit, suppliers) ?? supplier?.id}
        blank=""
        required
      />
      <Input name="item.name" label={t('purchase.open.item')} value={item?.name} />
      <Hidden values={{ 'item.specification': item?.specification ?? undefined }} />
      <FieldGroup label={t('purchase.open.measure')}>
        <Input name="item.unit" label={t('purchase.open.unit')} value={item?.unit} />
        <Input name="item.unitDecimals" label={t('purchase.open.quantityStep')} options={steps} value={`${decimals}`} />
      </FieldGroup>
    </>
  );
}

/**
 * A field asks for confirmation if the typed price is far from the earlier one. `expected: null` turns that off. The
 * question is useless if the earlier price was rejected, or if the price is compared with the price alone anyway.
 */
const omitExpected = ({ isRejected, priceAlone }: Earlier) => (isRejected || priceAlone ? { expected: null } : {});

export function Price({ earlier, currency }: FieldsProps) {
  const { t, format } = useVisit();
  const { tiers, charges, evidence } = earlier;
  return (
    <>
      <FieldGroup label={t('purchase.known.together')}>
        <Hidden values={{ 'tiers.0.from': format.typed(tiers?.[0]?.from ?? '0') }} />
        <Input
          name="tiers.0.unitPrice"
          label={t('purchase.known.price', { currency })}
          currency={currency}
          value={tiers?.[0]?.unitPrice}
          {...omitExpected(earlier)}
          required
        />
        <CostInputs list="charges" kinds={['FREIGHT']} costs={charges} currency={currency} />
      </FieldGroup>
      <TaxRateFields rates={earlier} />
      <EarlierPaper of={evidence} label={t('purchase.known.offer')} />
    </>
  );
}

export function Tiers({ earlier: { tiers = [] }, currency }: FieldsProps) {
  const { t, refused } = useVisit();
  return (
    <details open={tiers.length > 1 || Boolean(refused?.form.get('tiers.1.from'))}>
      <summary>{t('purchase.known.tiers')}</summary>
      <Stack>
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
      </Stack>
    </details>
  );
}

export function Comparison({ earlier, currency }: FieldsProps) {
  const { t } = useVisit();
  return (
    <>
      <FieldGroup label={t('purchase.known.alone')}>
        <Input
          name="priceAlone"
          label={t('purchase.known.priceAlone', { currency })}
          currency={currency}
          value={earlier.priceAlone}
          {...omitExpected(earlier)}
        />
        <Input
          name="comparedAt"
          day="start"
          label={t('purchase.fields.quotedOn')}
          hint={t('purchase.known.dateHint')}
          value={earlier.comparedAt}
        />
      </FieldGroup>
      <EarlierPaper name="comparisonEvidence" of={earlier.comparisonEvidence} label={t('purchase.known.receipt')} />
      <small>{t('purchase.known.proof')}</small>
    </>
  );
}

const usualDaysToOrder = 7;
const usualDaysToPrepay = 3;

export function Orders({ earlier, currency }: FieldsProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const { commitmentsCloseAt: closesAt = '' } = earlier;
  const deadline = closesAt > format.now ? { value: closesAt } : { text: format.fieldInDays(usualDaysToOrder) };
  return (
    <>
      <FieldGroup label={t('purchase.known.quantity')}>
        <Input
          name="minimumQuantity"
          label={t('purchase.known.least')}
          value={earlier.minimumQuantity}
          unitFrom="item.unit"
          expected={null}
        />
        <Input
          name="maximumQuantity"
          label={t('purchase.known.most')}
          value={earlier.maximumQuantity}
          unitFrom="item.unit"
          expected={null}
        />
      </FieldGroup>
      {/* A correction keeps the purchase's own `salesTax`. A new purchase follows the association's present rule. */}
      <Input
        name="maximumUnitPrice"
        label={beforeTax(
          visit,
          'salesTax' in earlier ? earlier : { isBeforeTax: isRegistered(visit) },
          t('purchase.known.maximum', { currency }),
        )}
        hint={t('purchase.known.maximumHint')}
        currency={currency}
        value={earlier.maximumUnitPrice}
      />
      <Input name="commitmentsCloseAt" day="end" label={t('purchase.open.orderUntil')} {...deadline} />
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

export function RareFields({ earlier, members, clusters }: FieldsProps) {
  const { t, refused } = useVisit();
  const { title, minimumMembers, packSize, prepaymentShare, supplierMemberId } = earlier;
  const paymentTimes = t.labels('tender.bid.paymentTerms', [
    'ON_DELIVERY',
    'BEFORE_LOADING',
    'IN_30_DAYS',
    'IN_60_DAYS',
  ]);
  return (
    <details open={[refused, title, minimumMembers, packSize, prepaymentShare, supplierMemberId].some(Boolean)}>
      <summary>{t('purchase.known.more')}</summary>
      <Stack>
        <Input name="title" value={title} />
        <Cluster label={t('purchase.open.cluster')} of={clusters} value={earlier.clusterId} />
        <Input name="supplierMemberId" options={members} value={supplierMemberId} blank="" />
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
      </Stack>
    </details>
  );
}
