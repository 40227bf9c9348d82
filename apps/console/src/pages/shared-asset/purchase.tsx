// The form fields that record and correct the purchase of a shared asset. Grants may have paid a part of the price.
import { Decimal } from '@jointly/kernel';
import { Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';
import { CorrectedInput, Planned } from '../../parts/corrections/compared-figures';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { add, isAboveZero, sum } from '../../parts/money/amounts';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import type { AssetProps } from './asset.query';
import { DayField } from './day-field';
import type { Acquisition } from './ownership.query';

/**
 * Whether `format.read` has read an amount. It returns an empty text for an empty field, and no text at all for an
 * unreadable number.
 */
const isAmount = (value: unknown): value is string => typeof value === 'string' && value !== '';

/**
 * Subtracts the grants from the typed price before the form is sent. People type the invoice's total, but the API takes
 * the price without what grants paid. A total of 1,000 with grants of 300 is sent as a price of 700. Grants count at
 * most up to the total.
 */
export const takeGrantsOffTotal: Check = (form, { format }) => {
  const read = (name: string) => format.read(readText(form, name), { currency: readText(form, 'price.currency') });
  const total = read('price.amount');
  const grants = read('granted.amount');
  if (!form.has('isTotal') || !isAmount(total) || !isAmount(grants)) return form;
  const changedForm = toForm([...form]);
  const grantedAmount = Decimal.min(total, grants);
  changedForm.set('granted.amount', format.typed(grantedAmount.toFixed()));
  changedForm.set('price.amount', format.typed(new Decimal(total).minus(grantedAmount).toFixed()));
  return changedForm;
};

/** Nobody is paid for an asset that was already owned. */
export const leaveOutDebtIfOwned: Check = (form) =>
  form.get('isAlreadyOwned') === 'true'
    ? toForm([...form].filter(([name]) => !/^(supplierId|granted)\b/.test(name)))
    : form;

/** Asks whether the price is owed. The answer is preset only if it is on record, or if money was raised for the price. */
function OriginField({ asset: { owner, fundings }, wrong }: Omit<PurchaseProps, 'suppliers'>) {
  const { t } = useVisit();
  if (owner.kind === 'ENTERPRISE' || owner.kind === 'INSTITUTION') return null;
  const isKnown = wrong !== undefined || fundings.some(({ outcome }) => outcome === 'REACHED');
  const value = isKnown ? String(wrong?.isAlreadyOwned ?? false) : undefined;
  const options = t.labels('equipment.origins', ['true', 'false']);
  return (
    <Input name="isAlreadyOwned" type="radio" label={t('equipment.origin')} options={options} value={value} required />
  );
}

interface PurchaseProps extends AssetProps {
  readonly suppliers: Suppliers | undefined;
  /** The purchase that is corrected. */
  readonly wrong?: Acquisition | undefined;
}

/**
 * The fields of a purchase. For a new purchase, the price is prefilled with the targets of the successful fundings, and
 * the grants with the grants of those fundings.
 */
export function PurchaseFields({ asset, suppliers, wrong }: PurchaseProps) {
  const { currency, fundings } = asset;
  const { t } = useVisit();
  const successfulFundings = fundings.filter(({ outcome }) => outcome === 'REACHED');
  const plannedPrice = sum(successfulFundings.map(({ target }) => target));
  const grants = sum(successfulFundings.map(({ granted }) => granted));
  const grantedAmount = wrong ? wrong.granted : grants;
  const isOwed = !wrong?.isAlreadyOwned && !['ENTERPRISE', 'INSTITUTION'].includes(asset.owner.kind);
  const price = { name: 'price', label: t('equipment.purchasePrice', { currency }), currency };
  return (
    <>
      <OriginField asset={asset} wrong={wrong} />
      {wrong ? (
        <CorrectedInput
          {...price}
          value={invoiceTotal(wrong)}
          follows={t(isOwed ? 'funding.follows.price' : 'funding.follows.value')}
        />
      ) : (
        [
          <Input {...price} hint={t('equipment.priceHelp')} value={plannedPrice} />,
          plannedPrice && <Planned name="price" amount={plannedPrice} />,
        ]
      )}
      <Hidden values={{ isTotal: 'true' }} />
      {(isAboveZero(grantedAmount) || isAboveZero(grants)) && (
        <Input
          name="granted"
          label={t('equipment.paidByGrants', { currency })}
          currency={currency}
          value={grantedAmount}
          expected={grants ?? null}
        />
      )}
      <Input
        name="donated"
        label={t('equipment.donated', { currency })}
        hint={t('equipment.donatedHelp')}
        currency={currency}
        value={wrong?.donated}
        expected={null}
      />
      <DayField recordedAt={wrong?.acquiredAt} />
      <Input name="lifeYears" label={t('equipment.lifeYears')} inputMode="numeric" value={wrong?.lifeYears} />
      <Input
        name="salvage"
        label={t('equipment.salvageValue', { currency })}
        currency={currency}
        value={wrong?.salvage ?? '0'}
        expected={null}
      />
      <CreditorField suppliers={suppliers} recorded={wrong?.supplier} />
      <Input name="evidence" label={t('funding.invoice')} />
    </>
  );
}

/** What the asset cost in all. The API's `price` is only the part that no grant paid. */
export const invoiceTotal = ({ price, granted }: { readonly price: Money; readonly granted: Money | null }): Money =>
  granted ? add(price, granted) : price;
