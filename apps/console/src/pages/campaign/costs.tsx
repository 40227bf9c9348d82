// The costs of a campaign, with the forms that record and mend them.
import { maySend } from '../../api/mutations';
import { FieldGroup, Hidden, Input, MenuForm, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { CostDay } from '../../parts/funding/cost-day';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { costColumns, WithdrawCost, withoutReplaced } from '../../parts/funding/cost-columns';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { useVisit } from '../../visit';
import { calculateSpent } from './budget';
import type { Campaign, CampaignProps } from './query';
import { isOver } from './stage';

type Cost = Campaign['costs'][number];

interface CostsProps extends CampaignProps {
  readonly suppliers: Suppliers | undefined;
}

const hasCosts = (costs: readonly Cost[], lineName: string) =>
  costs.some(({ line, status }) => line === lineName && status !== 'VOIDED');

export function Costs({ campaign, suppliers }: CostsProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const rows = withoutReplaced(campaign.costs).toReversed();
  const isFinished = isOver(campaign) && rows.every(({ status }) => status !== 'WAITING');
  const renderMenu = (cost: Cost) =>
    cost.status !== 'VOIDED' && (
      <>
        <MenuForm
          title={t('mend.correct')}
          mutation="recordCampaignCost"
          row={cost.id}
          values={{ campaignId: campaign.id, corrects: cost.id }}
          done={t('funding.costCorrected')}
        >
          <CostFields campaign={campaign} suppliers={suppliers} wrong={cost} />
        </MenuForm>
        <WithdrawCost mutation="voidCampaignCost" costId={cost.id} />
      </>
    );
  return (
    <Table
      id="costs"
      title={t('campaign.costs')}
      rows={rows}
      empty={false}
      hasSearch={rows.length > 10}
      columns={{
        line: { label: t('campaign.line'), value: 'line', note: (cost) => cost.supplier?.name },
        ...costColumns(visit),
      }}
      outcome={isFinished && t('campaign.costsOutcome', { amount: format.money(calculateSpent(campaign)) })}
      menu={maySend(campaign, 'recordCampaignCost') && renderMenu}
    />
  );
}

/**
 * The fields of a cost. In a correction, `wrong` is the recorded cost, and the fields begin with its values. For a new
 * cost, they begin with the first budget line on which nothing was spent.
 */
export function CostFields({ campaign, suppliers, wrong }: CostsProps & { readonly wrong?: Cost }) {
  const { t } = useVisit();
  const { currency, budget, costs } = campaign;
  const lines = budget?.lines ?? [];
  const firstUnspentLine = lines.find(({ name }) => !hasCosts(costs, name));
  // A typed amount is compared with the budget of the line that is chosen in the field `line`.
  const plannedAmounts = { by: 'line', of: Object.fromEntries(lines.map(({ name, amount }) => [name, amount])) };
  const consequence = t(isOver(campaign) ? 'funding.follows.costAfterEnd' : 'funding.follows.cost');
  return (
    <>
      {/* Budget lines have no ids: a cost names its line. */}
      <Input
        name="line"
        label={t('campaign.line')}
        options={lines.map(({ name }) => ({ id: name, name }))}
        value={wrong?.line ?? firstUnspentLine?.name}
      />
      {wrong ? (
        <CorrectedInput name="amount" currency={currency} value={wrong.amount} follows={consequence} />
      ) : (
        <Input name="amount" currency={currency} value={firstUnspentLine?.amount} expected={plannedAmounts} />
      )}
      <Input
        name="taxRate"
        label={t('campaign.includedTax')}
        value={wrong?.taxRate}
        required={Boolean(wrong?.taxRate)}
        size={4}
      />
      <CostDay hint={wrong ? t('common.keepsDay') : isOver(campaign) && t('campaign.costDayHint')} />
      <CreditorField suppliers={suppliers} recorded={wrong?.supplier} />
      <EarlierPaper of={wrong?.evidence} label={t('funding.invoice')} />
    </>
  );
}

/** The fields for the costs at the end of a fair, one for each budget line. A line that has costs begins empty. */
export function FinalCostFields({ campaign: { budget, costs, currency }, suppliers }: CostsProps) {
  const { t } = useVisit();
  return budget?.lines.map(({ name, amount }, index) => {
    const row = `costs.${index}`;
    return (
      <FieldGroup label={name}>
        <Hidden values={{ [`${row}.line`]: name }} />
        <Input
          name={`${row}.amount`}
          currency={currency}
          value={hasCosts(costs, name) ? null : amount}
          expected={amount}
        />
        <Input name={`${row}.taxRate`} label={t('campaign.includedTax')} size={4} />
        <CreditorField name={`${row}.supplierId`} suppliers={suppliers} />
        <Input name={`${row}.evidence`} label={t('funding.invoice')} />
      </FieldGroup>
    );
  });
}
