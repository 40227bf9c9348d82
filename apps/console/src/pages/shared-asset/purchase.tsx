// The price of an asset, when it is recorded and when it is corrected.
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

/** People type the invoice's total. The API takes the price without what grants paid, which is at most that total. */
export const takeGrantsOffTotal: Check = (form, { format }) => {
  const read = (name: string) => format.read(readText(form, name), { currency: readText(form, 'price.currency') });
  const total = read('price.amount');
  const grants = read('granted.amount');
  if (!form.has('isTotal') || typeof total !== 'string' || typeof grants !== 'string' || !total || !grants) return form;
  const sent = toForm([...form]);
  const granted = Decimal.min(total, grants);
  sent.set('granted.amount', format.typed(granted.toFixed()));
  sent.set('price.amount', format.typed(new Decimal(total).minus(granted).toFixed()));
  return sent;
};

interface PurchaseProps extends AssetProps {
  readonly suppliers: Suppliers | undefined;
  /** The purchase that is corrected. */
  readonly wrong?: Acquisition;
}

/** A purchase begins with the money that was raised for it. */
export function PurchaseFields({ asset: { currency, fundings }, suppliers, wrong }: PurchaseProps) {
  const { t } = useVisit();
  const reached = fundings.filter(({ outcome }) => outcome === 'REACHED');
  const planned = sum(reached.map(({ target }) => target));
  const grants = sum(reached.map(({ granted }) => granted));
  const granted = wrong ? wrong.granted : grants;
  const price = { name: 'price', label: t('equipment.purchasePrice', { currency }), currency };
  return (
    <>
      {wrong ? (
        <CorrectedInput {...price} value={invoiceTotal(wrong)} follows={t('funding.follows.price')} />
      ) : (
        [
          <Input {...price} hint={t('equipment.priceHelp')} value={planned} />,
          planned && <Planned name="price" amount={planned} />,
        ]
      )}
      <Hidden values={{ isTotal: 'true' }} />
      {(isAboveZero(granted) || isAboveZero(grants)) && (
        <Input
          name="granted"
          label={t('equipment.paidByGrants', { currency })}
          currency={currency}
          value={granted}
          expected={grants ?? null}
        />
      )}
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
