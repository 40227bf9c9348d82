import {
  Badge,
  CheckboxList,
  FieldGroup,
  Hidden,
  Input,
  Meter,
  present,
  showsNextRow,
  Table,
  Row,
  type Some,
} from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { isAboveZero, plus, priced, subtract, withoutSign } from '../../parts/money/amounts';
import type { Campaign, CampaignData, CampaignProps } from './query';
import type { ComponentChildren } from 'preact';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { maySend } from '../../api/mutations';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { FormLinks, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';

export const sumAmounts = (
  { currency }: Pick<Campaign, 'currency'>,
  all: readonly { readonly amount: Money }[],
): Money => priced({ amount: all.reduce((sum, { amount }) => plus(sum, amount.amount), '0'), currency });

interface Budgeted extends Pick<Campaign, 'currency'> {
  readonly budget: { readonly lines: readonly { readonly amount: Money }[] } | null;
  readonly costs: readonly Pick<Campaign['costs'][number], 'line' | 'status' | 'amount'>[];
  readonly sales: readonly { readonly amount: Money }[];
}

/** What was spent on one budget line, or on all. */
export const spentOn = (campaign: Budgeted, name?: string): Money =>
  sumAmounts(
    campaign,
    campaign.costs.filter(({ line, status }) => status === 'COUNTED' && line === (name ?? line)),
  );

/** The figures at the top of a campaign's page. */
export function budgetFigures({ t }: Visit, campaign: Budgeted): (readonly [label: string, value: Money])[] {
  if (!campaign.budget) return [];
  const planned = sumAmounts(campaign, campaign.budget.lines);
  const spent = spentOn(campaign);
  const left = subtract(planned, spent);
  return present([
    [t('campaign.budget'), planned],
    [t('campaign.spent'), spent],
    [t(Number(left.amount) < 0 ? 'campaign.overBudget' : 'campaign.unspent'), withoutSign(left)],
    campaign.sales.length > 0 && [t('campaign.sales'), sumAmounts(campaign, campaign.sales)],
  ]);
}

interface BudgetProps extends CampaignProps {
  /** The fields of the form that corrects it. Absent for viewers who don't run the campaign. */
  readonly fields?: ComponentChildren;
}

/** Each budget line with what was spent. Until a budget is approved, the proposed one. */
export function Budget({ campaign, fields }: BudgetProps) {
  const visit = useVisit();
  const { t } = visit;
  const { budget, proposedBudget } = campaign;
  const lines = (budget ?? proposedBudget)?.lines.map((line) => ({ ...line, spent: spentOn(campaign, line.name) }));
  if (!lines) return null;
  const forms: Some<RowForm> = [
    Boolean(fields) &&
      maySend(campaign, 'proposeCampaignBudget') && {
        ...mendingWords(visit, 'correct', t('campaign.budget')),
        mutation: 'proposeCampaignBudget',
        note: campaign.costs.length > 0 ? t('campaign.correctionHelp') : undefined,
        values: { campaignId: campaign.id, isCorrection: 'true' },
        fields,
        submit: t('common.sendForApproval'),
      },
  ];
  return (
    <>
      <OpenedForm rows={[campaign]} formsOf={() => forms} />
      <Table
        title={t('campaign.budget')}
        action={
          <Row>
            {proposedBudget && (
              <Badge tone="wait">{t(budget ? 'campaign.changeWaits' : 'campaign.costStatuses.WAITING')}</Badge>
            )}
            <FormLinks row={campaign} forms={forms} />
          </Row>
        }
        rows={lines}
        pageSize={Infinity}
        columns={{
          name: { label: t('campaign.line'), value: (line) => line.name },
          alone: lines.some(({ alone }) => alone) && {
            label: t('campaign.alone'),
            value: 'alone',
            note: ({ name }) => budget?.correctedAfterSpending.includes(name) && t('campaign.correctedAfterSpending'),
          },
          amount: { label: t('campaign.budget'), value: 'amount', total: true, place: 'key' },
          spent: budget !== null && {
            label: t('campaign.spent'),
            value: 'spent',
            total: true,
          },
          progress: budget !== null && {
            label: t('campaign.progress'),
            place: 'end',
            cell: ({ spent, amount }) =>
              isAboveZero(subtract(spent, amount)) ? (
                <Badge tone="bad">{t('campaign.overBudget')}</Badge>
              ) : (
                <Meter value={spent} of={amount} />
              ),
          },
        }}
      />
    </>
  );
}

/** A line with costs is renamed if its field has a name that no line with costs had, and its old name is gone. */
export const noteRenamedLines: Check = (form) => {
  const textsOf = (fields: RegExp) =>
    [...form.keys()].filter((field) => fields.test(field)).map((field) => readText(form, field).trim());
  const names = textsOf(/^lines\.\d+\.name$/);
  const formerNames = textsOf(/\.formerName$/);
  const noted = new FormData();
  for (const [field, value] of form) {
    const place = /^renamed\.(\d+)\./.exec(field)?.[1];
    const name = place && readText(form, `lines.${place}.name`).trim();
    const isRenamed = name && value && !formerNames.includes(name) && !names.includes(readText(form, field));
    if (isRenamed) noted.append(`renamed.${place}.name`, name);
    if (isRenamed || !place) noted.append(field, value);
  }
  return noted;
};

const mostLines = 50;
const newLines = 12;

/** A new budget replaces the whole of the last one. So the form shows all of that, and begins with its values. */
export function BudgetFields({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { currency, budget, proposedBudget, costs } = data.campaign!;
  const { lines = [], assets = [], evidence } = proposedBudget ?? budget ?? {};
  const bookable = [...assets, ...(data.sharedAssets?.nodes ?? [])].map(({ id, title }) => ({ id, name: title }));
  const rows = Array.from({ length: Math.min(mostLines, lines.length + newLines) }, (_, place) => lines[place]);
  // A budget that waits may have renamed the line in this place already.
  const formerNameAt = (place: number) =>
    [lines[place]?.name, budget?.lines[place]?.name].find((name) => costs.some(({ line }) => line === name));
  return (
    <>
      {rows.map((line, place) => (
        <FieldGroup label={t('campaign.lineNumber', { number: place + 1 })}>
          <Hidden values={{ [`renamed.${place}.formerName`]: formerNameAt(place) }} />
          <Input
            name={`lines.${place}.name`}
            label={t('campaign.line')}
            value={line?.name}
            placeholder={showsNextRow}
            required={place === 0}
          />
          <CorrectedInput
            name={`lines.${place}.amount`}
            currency={currency}
            value={line?.amount}
            expected={null}
            required={place === 0}
          />
          <CorrectedInput
            name={`lines.${place}.alone`}
            label={t('campaign.aloneOptional')}
            currency={currency}
            value={line?.alone}
            expected={null}
            required={false}
          />
        </FieldGroup>
      ))}
      <small>{t('campaign.aloneHelp')}</small>
      {bookable.length > 0 && (
        <CheckboxList name="assetIds" label={t('campaign.bookable')} options={bookable} ticked={assets} />
      )}
      <EarlierPaper of={evidence} label={t('campaign.quotes')} />
    </>
  );
}
