// What was sent to the buyer, and what selling cost.
import { maySend } from '../../api/mutations';
import { FoldedForm, Form, Input, Table } from '../../components';
import { useVisit } from '../../visit';
import { sumQuantities } from './members';
import type { OfSale, StaffSale } from './staff.query';

export function Lots({ sale }: OfSale) {
  const { t } = useVisit();
  const { id: saleId, lots, item } = sale;
  return (
    <Table
      id="lots"
      title={t('sale.lots')}
      rows={lots}
      empty={false}
      columns={{
        lot: { label: t('sale.fields.lot'), value: 'reference', note: ({ grade }) => grade },
        sent: { label: t('sale.sent'), value: ({ deliveries }) => sumQuantities(deliveries, item.unit), total: true },
        accepted: { label: t('purchase.figures.accepted'), value: ({ result }) => result?.accepted, total: true },
        amount: { label: t('sale.sold'), value: ({ result }) => result?.amount, total: true },
        // A lot without deliveries is dissolved. Its deliveries can then be corrected and sent again.
        undo: maySend(sale, 'sendSaleLot') && {
          label: t('sale.undoLot'),
          cell: ({ id: lotId, reference, result }) =>
            !result && (
              <Form
                mutation="sendSaleLot"
                values={{ saleId, lotId, reference }}
                submit={t('sale.undoLot')}
                done={t('sale.lotUndone')}
                look="plain"
              />
            ),
          place: 'end',
        },
      }}
    />
  );
}

export function Costs({ sale }: OfSale) {
  const { t } = useVisit();
  return (
    <Table
      id="costs"
      title={t('sale.costs')}
      rows={sale.costs ?? []}
      empty={false}
      columns={{
        what: { label: t('sale.fields.costPurpose'), value: ({ what }) => what },
        correct: maySend(sale, 'recordSaleCost') && {
          label: t('sale.correctCosts.title'),
          cell: (cost) => <Correct sale={sale} cost={cost} />,
          place: 'end',
        },
        amount: { label: t('sale.cost'), value: 'amount', total: true, place: 'key' },
      }}
    />
  );
}

/**
 * A corrected cost still has the same creditor and is borne by the same members. What members were credited changes when
 * somebody shares the proceeds again.
 */
function Correct({ sale, cost }: OfSale & { readonly cost: NonNullable<StaffSale['costs']>[number] }) {
  const { t } = useVisit();
  const { id: saleId, currency } = sale;
  const { id: costId, what, amount, borneBy, supplier } = cost;
  return (
    <FoldedForm
      title={t('sale.correctCosts.title')}
      mutation="recordSaleCost"
      values={{ saleId, costId, borneBy, supplierId: supplier?.id }}
      submit={t('sale.correctCosts.submit')}
      look="plain"
    >
      <Input name="what" label={t('sale.fields.costPurpose')} value={what} />
      <Input name="amount" hint={t('sale.correctCosts.help')} currency={currency} value={amount} expected={null} />
      <Input name="evidence" />
    </FoldedForm>
  );
}
