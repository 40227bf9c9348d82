import { Badge, CheckboxList, FieldGroup, Input, Meter, showsNextRow, Table } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { plus, priced } from '../../parts/money/amounts';
import type { Campaign, CampaignData } from './query';

export const sumAmounts = ({ currency }: Campaign, all: readonly { readonly amount: Money }[]): Money =>
  priced({ amount: all.reduce((sum, { amount }) => plus(sum, amount.amount), '0'), currency });

/** What was spent on one budget line, or on all. */
export const spentOn = (campaign: Campaign, name?: string): Money =>
  sumAmounts(
    campaign,
    campaign.costs.filter(({ line, status }) => status === 'COUNTED' && line === (name ?? line)),
  );

/** Each budget line with what was spent. Until a budget is approved, the proposed one. */
export function Budget({ campaign }: { readonly campaign: Campaign }) {
  const { t } = useVisit();
  const { budget, proposedBudget } = campaign;
  const lines = (budget ?? proposedBudget)?.lines.map((line) => ({ ...line, spent: spentOn(campaign, line.name) }));
  if (!lines) return null;
  return (
    <Table
      title={t('campaign.budget')}
      action={
        proposedBudget && (
          <Badge tone="wait">{t(budget ? 'campaign.changeWaits' : 'campaign.costStatuses.WAITING')}</Badge>
        )
      }
      rows={lines}
      pageSize={Infinity}
      columns={{
        name: { label: t('campaign.line'), value: (line) => line.name },
        alone: lines.some(({ alone }) => alone) && { label: t('campaign.alone'), value: (line) => line.alone },
        amount: { label: t('campaign.budget'), value: (line) => line.amount, total: true, place: 'key' },
        spent: budget !== null && {
          label: t('campaign.spent'),
          value: (line) => line.spent,
          total: true,
        },
        progress: budget !== null && {
          label: t('campaign.progress'),
          place: 'end',
          cell: ({ spent, amount }) => {
            const [value, of] = [Number(spent.amount), Number(amount.amount)];
            return value > of ? <Badge tone="bad">{t('campaign.overBudget')}</Badge> : <Meter value={value} of={of} />;
          },
        },
      }}
    />
  );
}

const mostLines = 50;
const newLines = 12;

/** A new budget replaces the whole of the last one. So the form shows all of that, and begins with its values. */
export function BudgetFields({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { currency, budget, proposedBudget } = data.campaign!;
  const { lines = [], assets = [] } = proposedBudget ?? budget ?? {};
  const bookable = new Map([...assets, ...(data.sharedAssets?.nodes ?? [])].map(({ id, title }) => [id, title]));
  const rows = Array.from({ length: Math.min(mostLines, lines.length + newLines) }, (_, place) => lines[place]);
  return (
    <>
      {rows.map((line, place) => (
        <FieldGroup label={t('campaign.lineNumber', { number: place + 1 })}>
          <Input
            name={`lines.${place}.name`}
            label={t('campaign.line')}
            value={line?.name}
            placeholder={showsNextRow}
            required={place === 0}
          />
          <Input name={`lines.${place}.amount`} currency={currency} value={line?.amount} required={place === 0} />
          <Input
            name={`lines.${place}.alone`}
            label={t('campaign.aloneOptional')}
            currency={currency}
            value={line?.alone}
          />
        </FieldGroup>
      ))}
      <small>{t('campaign.aloneHelp')}</small>
      {bookable.size > 0 && (
        <CheckboxList
          name="assetIds"
          label={t('campaign.bookable')}
          options={Object.fromEntries(bookable)}
          ticked={assets}
        />
      )}
      <Input name="evidence" label={t('campaign.quotes')} />
    </>
  );
}
