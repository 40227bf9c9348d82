// Lists the running costs of a shared asset, with the forms that record, correct and withdraw a cost.
import { maySend } from '../../api/mutations';
import { EmptyState, Input, MenuForm, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { costColumns, WithdrawCost, withoutReplaced } from '../../parts/funding/cost-columns';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { isOpen } from '../../parts/funding/steps';
import { isRegistered } from '../../parts/money/registered';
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
  const { t } = visit;
  const rows = withoutReplaced(costs.map((cost) => ({ ...cost, status: getCostStatus(cost) }) as const));
  const mayRecord = maySend(asset, 'recordAssetCost');
  const renderMenu = (cost: Cost) =>
    !cost.voidedAt && (
      <>
        <MenuForm
          title={t('mend.correct')}
          mutation="recordAssetCost"
          row={cost.id}
          values={{ assetId: asset.id, corrects: cost.id }}
          done={t('funding.costCorrected')}
        >
          <CostFields asset={asset} suppliers={suppliers} wrong={cost} />
        </MenuForm>
        <WithdrawCost mutation="voidAssetCost" costId={cost.id} />
      </>
    );
  return (
    <Table
      title={t('equipment.runningCosts')}
      action={mayRecord && <RecordCost asset={asset} suppliers={suppliers} />}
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
      }}
      menu={mayRecord && renderMenu}
    />
  );
}

function RecordCost({ asset, suppliers }: CostProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      button={isOpen(asset) ? 'plain' : 'primary'}
      title={t('equipment.recordCost')}
      mutation="recordAssetCost"
      values={{ assetId: asset.id }}
      submit={t('step.recordCampaignCost.submit')}
    >
      <CostFields asset={asset} suppliers={suppliers} />
    </MenuForm>
  );
}

/** The fields of a cost. In a correction, `wrong` is the recorded cost, whose values fill the fields. */
function CostFields({ asset: { currency }, suppliers, wrong }: CostProps & { readonly wrong?: Cost }) {
  const visit = useVisit();
  const { t } = visit;
  const categories = t.labels('equipment.costs', ['ENERGY', 'MAINTENANCE', 'OPERATOR', 'RENT', 'INSURANCE', 'OTHER']);
  return (
    <>
      <Input name="category" label={t('common.type')} options={categories} value={wrong?.category} />
      {wrong ? (
        <CorrectedInput name="amount" currency={currency} value={wrong.amount} follows={t('funding.follows.cost')} />
      ) : (
        <Input name="amount" currency={currency} />
      )}
      {(isRegistered(visit) || wrong?.reclaimedTax) && (
        <Input
          name="reclaimedTax"
          label={t('equipment.tax.reclaimed', { currency })}
          currency={currency}
          value={wrong?.reclaimedTax}
          required={Boolean(wrong?.reclaimedTax)}
        />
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
