import { Checkbox, CheckboxList, Input, Stack } from '../../../components';
import { useVisit } from '../../../visit';
import type { StaffData } from '../staff/data';

/** The fields of an invitation to sealed bids. */
export function Invite({ purchase, suppliers }: StaffData) {
  const { t, refused } = useVisit();
  return (
    <>
      <CheckboxList name="supplierIds" label={t('tender.invite.suppliers')} options={suppliers} />
      <Input name="specification" label={t('tender.invite.specification')} />
      <Input name="delivery" label={t('tender.invite.delivery')} />
      <Input name="closesAt" label={t('tender.invite.closesAt')} />
      <Checkbox name="tellsPrice">{t('tender.invite.tellsPrice')}</Checkbox>
      <details open={Boolean(refused?.form.get('currencies.0.currency'))}>
        <summary>{t('tender.invite.allowCurrency')}</summary>
        <Stack>
          <Input name="currencies.0.currency" label={t('tender.invite.currencyCode')} />
          <Input name="currencies.0.rate" label={t('tender.invite.exchangeRate', { currency: purchase.currency })} />
          <Input name="currencies.0.source" label={t('purchase.exchange.source')} />
          <Input name="currencies.0.publishedAt" day="start" label={t('purchase.exchange.date')} />
        </Stack>
      </details>
    </>
  );
}
