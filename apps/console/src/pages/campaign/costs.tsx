// The costs of a campaign, with the forms that record and mend them.
import { maySend } from '../../api/mutations';
import { Input, Table, type Some } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { linksColumn, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { costColumns, withdrawalForm, withoutReplaced } from '../../parts/funding/cost-columns';
import { CreditorField, type Suppliers } from '../../parts/funding/creditor';
import { useVisit } from '../../visit';
import type { Campaign, CampaignProps } from './query';
import { isOver } from './stage';

type Cost = Campaign['costs'][number];

interface CostsProps extends CampaignProps {
  readonly suppliers: Suppliers | undefined;
}

export function Costs({ campaign, suppliers }: CostsProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const rows = withoutReplaced(campaign.costs).toReversed();
  const buildForms = (cost: Cost): Some<RowForm> => {
    if (cost.status === 'VOIDED' || !maySend(campaign, 'recordCampaignCost')) return [];
    const name = `${cost.line}, ${format.money(cost.amount)}`;
    const values = { campaignId: campaign.id, corrects: cost.id };
    const fields = <CostFields campaign={campaign} suppliers={suppliers} wrong={cost} />;
    return [
      {
        ...mendingWords(visit, 'correct', name),
        mutation: 'recordCampaignCost',
        values,
        fields,
        done: t('funding.costCorrected'),
      },
      withdrawalForm(visit, 'voidCampaignCost', cost.id, name),
    ];
  };
  return (
    <>
      <OpenedForm rows={rows} formsOf={buildForms} />
      <Table
        id="costs"
        title={t('campaign.costs')}
        rows={rows}
        empty={false}
        hasSearch={rows.length > 10}
        columns={{
          line: { label: t('campaign.line'), value: 'line', note: (cost) => cost.supplier?.name },
          ...costColumns(visit),
          actions: linksColumn(visit, rows, buildForms),
        }}
      />
    </>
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
  const hasCosts = (lineName: string) => costs.some(({ line, status }) => line === lineName && status !== 'VOIDED');
  const firstUnspentLine = lines.find(({ name }) => !hasCosts(name));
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
      <CreditorField suppliers={suppliers} recorded={wrong?.supplier} />
      <EarlierPaper of={wrong?.evidence} label={t('funding.invoice')} />
    </>
  );
}
