// The form "Goods went back": the supplier's credit note, with the members that gave the goods back.
import { maySend } from '../../../api/mutations';
import { Hidden, Input, Notice } from '../../../components';
import { formPage } from '../../../parts/page-content';
import { ReturnedRows } from '../../../parts/returns/rows';
import type { Money } from '../../../texts/formatter';
import { useVisit, type MemberVisit } from '../../../visit';
import { loadBarePurchase, type Invoice, type Participant, type StaffPurchase } from '../staff/data';
import { seesCostPage } from '../staff/further-cost';
import { validInvoices } from '../staff/invoices';
import { loadTakers } from '../staff/participants.query';
import { mendingPage } from './form-page';

export const seesReturnPage = (visit: MemberVisit, purchase: StaffPurchase): boolean =>
  purchase.acceptedQuantity !== null && seesCostPage(visit, purchase);

const findGoodsLine = ({ lines }: Invoice) => lines.find(({ kind }) => kind === 'GOODS');

export async function returnGoods(visit: MemberVisit, id: string) {
  const { t, linkTo } = visit;
  const purchase = await loadBarePurchase(visit, id);
  if (!purchase || !seesCostPage(visit, purchase)) return undefined;
  const { currency } = purchase;
  const title = t('returns.title');
  const invoices = validInvoices(purchase).filter((invoice) => !invoice.creditsId && findGoodsLine(invoice));
  const [invoice] = invoices;
  if (!invoice || !maySend(purchase, 'recordInvoice')) {
    const notice = <Notice>{t(invoice ? 'returns.byTreasurer' : 'returns.noInvoice')}</Notice>;
    return formPage({ back: [linkTo('purchases', id), purchase.title], title }, notice);
  }
  const taxRate = findGoodsLine(invoice)?.taxRate;
  const options = invoices.map((listed) => ({ id: listed.id, name: listed.number }));
  const participants = await loadTakers(visit, id);
  return mendingPage(
    visit,
    purchase,
    {
      title,
      note: t('returns.about'),
      mutation: 'recordInvoice',
      submit: t('returns.submit'),
      done: t('returns.done'),
    },
    <>
      <Hidden values={{ supplierId: invoice.supplier?.id }} />
      <ReturnedGoods purchase={{ item: purchase.item, participants }} />
      <Input name="credits" label={t('returns.invoice')} options={options} required />
      <CreditedAmount currency={currency} taxRate={taxRate} />
      <Input name="number" label={t('round.credit.number')} />
      <Input name="invoicedAt" day="start" label={t('common.date')} />
      <Input name="evidence" />
    </>,
  );
}

interface CreditedAmountProps {
  readonly currency: string;
  readonly taxRate: string | null | undefined;
  readonly recorded?: Money;
}

export function CreditedAmount({ currency, taxRate, recorded }: CreditedAmountProps) {
  const { t } = useVisit();
  return (
    <>
      <Hidden values={{ 'lines.0.kind': 'GOODS' }} />
      <Input
        name="lines.0.amount"
        label={t(taxRate ? 'returns.net' : 'returns.amount', { currency })}
        currency={currency}
        value={recorded}
        expected={null}
        required
      />
      {taxRate && <Input name="lines.0.taxRate" label={t('common.taxPercent')} value={taxRate} size={4} />}
    </>
  );
}

interface ReturnedGoodsProps {
  readonly purchase: {
    readonly item: StaffPurchase['item'];
    readonly participants: readonly Pick<Participant, 'enterprise' | 'acceptedQuantity'>[];
  };
  readonly recorded?: Invoice['returned'];
}

export function ReturnedGoods({ purchase, recorded }: ReturnedGoodsProps) {
  const { t, format } = useVisit();
  const { unit } = purchase.item;
  const members = purchase.participants.flatMap(({ enterprise, acceptedQuantity }) =>
    enterprise && acceptedQuantity
      ? { id: enterprise.id, name: `${format.name(enterprise)} (${format.quantity(acceptedQuantity)})` }
      : [],
  );
  const label = `${t('common.quantity')} (${unit})`;
  return (
    <ReturnedRows
      members={members}
      recorded={recorded ?? []}
      fields={(path, row) => (
        <Input name={`${path}.quantity`} label={label} unit={unit} value={row?.quantity} expected={null} />
      )}
    />
  );
}
