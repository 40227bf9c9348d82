// Lists the running costs of a shared asset, with the forms that record, correct and withdraw a cost. A row links to
// its forms, and `OpenedForm` shows the form that the page's address names.
import { maySend } from '../../api/mutations';
import { EmptyState, FoldedForm, Input, Table, type Some } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { isOpened, linksColumn, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { costColumns, withdrawalForm, withoutReplaced } from '../../parts/funding/cost-columns';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { useVisit } from '../../visit';
import type { AssetProps } from './asset.query';
import { DayField } from './day-field';
import type { Cost } from './finances.query';

interface CostProps extends AssetProps {
  readonly suppliers: Suppliers | undefined;
}

export function getCostStatus({ voidedAt, awaitsApproval }: Pick<Cost, 'voidedAt' | 'awaitsApproval'>) {
  if (voidedAt) return 'VOIDED';
  return awaitsApproval ? 'WAITING' : 'COUNTED';
}

export function Costs({ asset, costs, suppliers }: CostProps & { readonly costs: readonly Cost[] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const rows = withoutReplaced(costs.map((cost) => ({ ...cost, status: getCostStatus(cost) }) as const));
  const listCostForms = (cost: Cost): Some<RowForm> => {
    if (cost.voidedAt || !maySend(asset, 'recordAssetCost')) return [];
    const name = `${t(`equipment.costs.${cost.category}`)}, ${format.money(cost.amount)}`;
    const values = { assetId: asset.id, corrects: cost.id };
    const fields = <CostFields asset={asset} suppliers={suppliers} wrong={cost} />;
    return [
      {
        ...mendingWords(visit, 'correct', name),
        mutation: 'recordAssetCost',
        values,
        fields,
        done: t('funding.costCorrected'),
      },
      withdrawalForm(visit, 'voidAssetCost', cost.id, name),
    ];
  };
  return (
    <>
      <OpenedForm rows={rows} formsOf={listCostForms} />
      <Table
        title={t('equipment.runningCosts')}
        rows={rows}
        hasSearch={rows.length > 10}
        download="costs"
        empty={<EmptyState icon="money" title={t('equipment.noCosts')} />}
        columns={{
          category: {
            label: t('funding.cost'),
            value: ({ category }) => t(`equipment.costs.${category}`),
            note: ({ supplier }) => supplier?.name,
          },
          day: { label: t('common.date'), day: 'incurredAt' },
          ...costColumns(visit),
          actions: linksColumn(visit, rows, listCostForms),
        }}
      />
    </>
  );
}

export function RecordCost({ asset, suppliers }: CostProps) {
  const visit = useVisit();
  const { t } = visit;
  // The form that corrects a cost uses the same mutation. This form is hidden while a correction is open, since a
  // refusal would otherwise show in both forms.
  if (!maySend(asset, 'recordAssetCost') || isOpened(visit, 'recordAssetCost')) return null;
  return (
    <FoldedForm
      title={t('equipment.recordCost')}
      mutation="recordAssetCost"
      values={{ assetId: asset.id }}
      submit={t('step.recordCampaignCost.submit')}
    >
      <CostFields asset={asset} suppliers={suppliers} />
    </FoldedForm>
  );
}

/** The fields of a cost. In a correction, `wrong` is the recorded cost, whose values fill the fields. */
function CostFields({ asset: { currency }, suppliers, wrong }: CostProps & { readonly wrong?: Cost }) {
  const { t } = useVisit();
  const categories = t.labels('equipment.costs', ['ENERGY', 'MAINTENANCE', 'OPERATOR', 'RENT', 'INSURANCE', 'OTHER']);
  return (
    <>
      <Input name="category" label={t('common.type')} options={categories} value={wrong?.category} />
      {wrong ? (
        <CorrectedInput name="amount" currency={currency} value={wrong.amount} follows={t('funding.follows.cost')} />
      ) : (
        <Input name="amount" currency={currency} />
      )}
      <DayField recordedAt={wrong?.incurredAt} />
      <Input
        name="variable"
        type="radio"
        label={t('equipment.variable')}
        value={String(wrong?.variable ?? true)}
        options={{ true: t('equipment.isVariable'), false: t('equipment.isFixed') }}
      />
      <CreditorField suppliers={suppliers} recorded={wrong?.supplier} />
      <Input name="evidence" label={t('funding.invoice')} />
    </>
  );
}
