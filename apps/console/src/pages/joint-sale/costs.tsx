// The costs of a joint sale, such as transport, with the forms that record, correct and withdraw them.
import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { Hidden, Input, MenuForm, Notice, present, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { CostDay } from '../../parts/funding/cost-day';
import { useMemberVisit, useVisit } from '../../visit';
import { sumValues, writeValue } from '../../components/table/columns';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { onlyActive } from '../../parts/pickers/parties';
import type { StaffData, StaffSale } from './staff.query';

type CostProps = Pick<StaffData, 'sale' | 'suppliers'> & { readonly cost: NonNullable<StaffSale['costs']>[number] };

export function Costs({ sale, suppliers }: StaffData) {
  const { t, format } = useVisit();
  const costs = sale.costs ?? [];
  return (
    <Table
      id="costs"
      title={t('sale.costs')}
      outcome={writeValue(sumValues(costs.map(({ amount }) => amount)), format)}
      rows={costs}
      empty={false}
      columns={{
        what: { label: t('sale.fields.costPurpose'), value: 'what', note: ({ supplier }) => supplier?.name },
        amount: { label: t('sale.cost'), value: 'amount', total: true, place: 'key' },
      }}
      menu={maySend(sale, 'recordSaleCost') && ((cost) => <MendCost sale={sale} suppliers={suppliers} cost={cost} />)}
    />
  );
}

/**
 * The fields of a cost. In a correction, `cost` is the recorded one. A cost without a supplier is owed to the
 * association, or to the consortium (`book`) that runs the sale.
 */
export function CostFields({ sale, suppliers, cost }: Omit<CostProps, 'cost'> & Partial<CostProps>) {
  const { t, book } = useMemberVisit();
  // The cost's own supplier stays in the list, even if it is not among the active ones.
  const creditors = uniqBy(present([cost?.supplier, ...onlyActive(suppliers?.nodes)]), ({ id }) => id);
  const isWeighed = !['OPEN', 'CONTRACTED'].includes(sale.phase);
  const hasBuyerPaid = ['PAID', 'PAID_OUT', 'CLOSED'].includes(sale.phase);
  return (
    <>
      {hasBuyerPaid && <Notice>{t('sale.lateCost')}</Notice>}
      <Input name="what" label={t('sale.fields.costPurpose')} value={cost?.what} />
      {cost ? (
        <CorrectedInput
          name="amount"
          currency={sale.currency}
          value={cost.amount}
          follows={t('sale.correct.costHelp')}
        />
      ) : (
        <Input name="amount" currency={sale.currency} />
      )}
      <Input
        name="supplierId"
        label={t('sale.fields.creditor')}
        hint={t('sale.fields.commissionHint', { name: book?.title ?? t('sale.fields.owedToUs') })}
        options={creditors}
        blank={book?.title ?? t('sale.fields.owedToUs')}
        value={cost?.supplier?.id ?? ''}
      />
      <Input
        name="borneBy"
        label={t('sale.fields.bearer')}
        options={t.labels('sale.bearers', ['ALL', 'SHORT'])}
        value={cost?.borneBy}
      />
      <CostDay hint={cost ? t('common.keepsDay') : isWeighed && t('sale.fields.costDayHint')} />
      <Input name="evidence" />
    </>
  );
}

/** The forms that correct and withdraw a cost. */
function MendCost({ sale, suppliers, cost }: CostProps) {
  const { t, format } = useVisit();
  const { id, what, amount, borneBy, supplier } = cost;
  // A cost is withdrawn by recording it again with an amount of zero.
  const zeroAmount = { 'amount.amount': '0', 'amount.currency': sale.currency };
  return (
    <>
      <WithSupplierSearch of={suppliers}>
        <MenuForm
          mutation="recordSaleCost"
          title={t('mend.correct')}
          values={{ saleId: sale.id, corrects: id }}
          submit={t('mend.saveCorrection')}
        >
          <CostFields sale={sale} suppliers={suppliers} cost={cost} />
        </MenuForm>
      </WithSupplierSearch>
      <MenuForm
        mutation="recordSaleCost"
        title={t('mend.withdraw')}
        isDangerous
        values={{ saleId: sale.id, corrects: id, ...zeroAmount }}
        submit={t('sale.withdraw.cost', { amount: format.money(amount) })}
        done={t('sale.withdraw.costDone')}
      >
        {/* Among `values`, these would make the draft of a correction open this form. */}
        <Hidden values={{ what, borneBy, supplierId: supplier?.id }} />
      </MenuForm>
    </>
  );
}
