import { DateField, Field, NumberField, DateTimeField, Checkbox } from '../../forms';
import { useVisit } from '../../visit';

interface InviteProps {
  readonly data: {
    readonly purchase: { readonly currency: string };
    readonly suppliers: readonly { readonly id: string; readonly name: string | null }[];
  };
}

/** The fields of an invitation to sealed bids. */
export function Invite({ data: { purchase, suppliers } }: InviteProps) {
  const { t } = useVisit();
  return (
    <>
      <div class="wide">
        {suppliers.map(({ id, name }) => (
          <p>
            <Checkbox name="supplierIds" value={id}>
              {name ?? t('common.erasedName')}
            </Checkbox>
          </p>
        ))}
      </div>
      <Field name="specification" label={t('tender.invite.specification')} size={32} />
      <Field name="delivery" label={t('tender.invite.delivery')} size={32} required />
      <DateTimeField name="closesAt" label={t('tender.invite.closesAt')} required />
      {/* Whether all invited suppliers are told the winning price. */}
      <span class="wide">
        <Checkbox name="tellsPrice">{t('tender.invite.tellsPrice')}</Checkbox>
      </span>
      <details class="wide">
        <summary>{t('tender.invite.allowCurrency')}</summary>
        <div class="line">
          <Field name="currencies.0.currency" label={t('tender.invite.currencyCode')} size={4} />
          <NumberField
            name="currencies.0.rate"
            label={t('tender.invite.exchangeRate', { currency: purchase.currency })}
          />
          <Field name="currencies.0.source" label={t('purchase.exchange.source')} size={24} />
          <DateField name="currencies.0.publishedAt" sentMoment="start" label={t('purchase.exchange.date')} />
        </div>
      </details>
    </>
  );
}
