import {
  Badge,
  CheckboxList,
  FieldGroup,
  Hidden,
  Input,
  MenuForm,
  Meter,
  present,
  showsNextRow,
  Table,
} from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';
import { isAboveZero, isBelowZero, plus, padToCurrencyDigits, subtract, withoutSign } from '../../parts/money/amounts';
import type { Campaign, CampaignData, CampaignProps } from './query';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { maySend } from '../../api/mutations';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { FairFields } from './fair';

// A campaign's budget: its figures, its table, and the form that proposes or corrects it. A budget consists of named
// lines, such as "Stand" or "Printing". Lines have no ids, so each cost refers to its line by name.

export function sumAmounts(
  { currency }: Pick<Campaign, 'currency'>,
  entries: readonly { readonly amount: Money }[],
): Money {
  const total = entries.reduce((sum, { amount }) => plus(sum, amount.amount), '0');
  return padToCurrencyDigits({ amount: total, currency });
}

interface Budgeted extends Pick<Campaign, 'currency'> {
  readonly budget: { readonly lines: readonly { readonly amount: Money }[] } | null;
  readonly costs: readonly Pick<Campaign['costs'][number], 'line' | 'status' | 'amount'>[];
  readonly sales: readonly { readonly amount: Money }[];
}

/** Returns what was spent on the named budget line. Without a name, returns what was spent on all lines. */
export function calculateSpent(campaign: Budgeted, lineName?: string): Money {
  const countedCosts = campaign.costs.filter(({ status }) => status === 'COUNTED');
  const costs = lineName === undefined ? countedCosts : countedCosts.filter(({ line }) => line === lineName);
  return sumAmounts(campaign, costs);
}

/** The figures at the top of a campaign's page. */
export function listBudgetFigures({ t }: Visit, campaign: Budgeted): (readonly [label: string, value: Money])[] {
  if (!campaign.budget) return [];
  const plannedAmount = sumAmounts(campaign, campaign.budget.lines);
  const spent = calculateSpent(campaign);
  const remainingAmount = subtract(plannedAmount, spent);
  const isOverBudget = isBelowZero(remainingAmount);
  return present([
    [t('campaign.budget'), plannedAmount],
    [t('campaign.spent'), spent],
    [t(isOverBudget ? 'campaign.overBudget' : 'campaign.unspent'), withoutSign(remainingAmount)],
    campaign.sales.length > 0 && [t('campaign.sales'), sumAmounts(campaign, campaign.sales)],
  ]);
}

/** The entry of the page's menu that corrects an approved or proposed budget. */
export function CorrectBudget({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { id, budget, proposedBudget, costs, fair, dueSteps } = data.campaign;
  if (!(budget ?? proposedBudget) || !maySend(data.campaign, 'proposeCampaignBudget')) return null;
  if (dueSteps.some(({ command }) => command === 'proposeCampaignBudget')) return null;
  return (
    <MenuForm
      title={t(fair ? 'fair.correct' : 'campaign.correctBudget')}
      note={costs.length > 0 && t('campaign.correctionHelp')}
      mutation="proposeCampaignBudget"
      row={id}
      values={{ campaignId: id, isCorrection: 'true' }}
      submit={t('common.sendForApproval')}
    >
      <BudgetFields data={data} />
    </MenuForm>
  );
}

/**
 * Shows each budget line with what was spent on it. Until a budget is approved, the table shows the proposed budget. A
 * line's `alone` is what a member would pay for the same thing alone.
 */
export function Budget({ campaign, isFinished }: CampaignProps & { readonly isFinished: boolean }) {
  const { t, format } = useVisit();
  const { budget, proposedBudget } = campaign;
  const lines = (budget ?? proposedBudget)?.lines.map((line) => ({
    ...line,
    spent: calculateSpent(campaign, line.name),
  }));
  if (!lines) return null;
  const totals = { count: lines.length, amount: format.money(sumAmounts(campaign, lines)) };
  return (
    <Table
      title={t('campaign.budget')}
      outcome={isFinished && !proposedBudget && t('campaign.budgetOutcome', totals)}
      action={
        proposedBudget && (
          <Badge tone="wait">{t(budget ? 'campaign.changeWaits' : 'campaign.costStatuses.WAITING')}</Badge>
        )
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
  );
}

/** The trimmed texts of the fields whose names match. */
function readTexts(form: FormData, fieldPattern: RegExp): string[] {
  const fields = [...form.keys()].filter((field) => fieldPattern.test(field));
  return fields.map((field) => readText(form, field).trim());
}

/**
 * Tells the API which lines with costs were renamed, so that their costs follow them. The form has the saved name of
 * each such line in `renamed.<index>.formerName`. If the line was renamed, this adds `renamed.<index>.name`, and
 * otherwise it drops the field.
 *
 * A line counts as renamed if its former name is gone from the budget, and no line with costs had its new name. So
 * lines that only changed places are not renamed.
 */
export const noteRenamedLines: Check = (form) => {
  const typedNames = readTexts(form, /^lines\.\d+\.name$/);
  const formerNames = readTexts(form, /\.formerName$/);
  const result = new FormData();
  for (const [field, value] of form) {
    const lineIndex = /^renamed\.(\d+)\./.exec(field)?.[1];
    if (lineIndex === undefined) {
      result.append(field, value);
      continue;
    }
    const newName = readText(form, `lines.${lineIndex}.name`).trim();
    const hasNewName = newName !== '' && !formerNames.includes(newName);
    const isFormerNameGone = value !== '' && !typedNames.includes(readText(form, field));
    if (hasNewName && isFormerNameGone) {
      result.append(`renamed.${lineIndex}.name`, newName);
      result.append(field, value);
    }
  }
  return result;
};

/** The form has the saved lines and some empty rows, up to a limit. */
const maxLines = 50;
const emptyRows = 12;

/**
 * The fields of a budget. A new budget replaces the previous one completely, so the form begins with all lines of the
 * previous one.
 */
export function BudgetFields({ data }: { readonly data: CampaignData }) {
  const { t } = useVisit();
  const { currency, budget, proposedBudget, costs, fair } = data.campaign;
  const { lines = [], assets = [], evidence } = proposedBudget ?? budget ?? {};
  const bookableAssets = [...assets, ...(data.sharedAssets?.nodes ?? [])].map(({ id, title }) => ({ id, name: title }));
  // Finds the name under which costs were recorded for this row. A proposed budget may have renamed the line already.
  const findFormerName = (index: number) => {
    const shownName = lines[index]?.name;
    const approvedName = budget?.lines[index]?.name;
    return [shownName, approvedName].find((name) => costs.some(({ line }) => line === name));
  };
  return (
    <>
      {fair && <FairFields fair={proposedBudget?.fair ?? fair} />}
      <LineFields currency={currency} lines={lines} findFormerName={findFormerName} />
      {bookableAssets.length > 0 && (
        <CheckboxList name="assetIds" label={t('campaign.bookable')} options={bookableAssets} ticked={assets} />
      )}
      <EarlierPaper of={evidence} label={t('campaign.quotes')} />
    </>
  );
}

interface LinesProps extends Pick<Campaign, 'currency'> {
  readonly lines?: NonNullable<Campaign['proposedBudget']>['lines'];
  readonly findFormerName?: (index: number) => string | undefined;
}

/**
 * The placeholder `showsNextRow` lets the style sheet hide the next row until this one is filled in. A `CorrectedInput`
 * also sends its old figure, so that a change can be shown for confirmation.
 */
export function LineFields({ currency, lines = [], findFormerName }: LinesProps) {
  const { t } = useVisit();
  const rowCount = Math.min(maxLines, lines.length + emptyRows);
  const rows = Array.from({ length: rowCount }, (_, index) => lines[index]);
  return (
    <>
      {rows.map((line, index) => (
        <FieldGroup label={t('campaign.lineNumber', { number: index + 1 })}>
          <Hidden values={{ [`renamed.${index}.formerName`]: findFormerName?.(index) }} />
          <Input
            name={`lines.${index}.name`}
            label={t('campaign.line')}
            value={line?.name}
            placeholder={showsNextRow}
            required={index === 0}
          />
          <CorrectedInput
            name={`lines.${index}.amount`}
            currency={currency}
            value={line?.amount}
            expected={null}
            required={index === 0}
          />
          <CorrectedInput
            name={`lines.${index}.alone`}
            label={t('campaign.aloneOptional')}
            currency={currency}
            value={line?.alone}
            expected={null}
            required={false}
          />
        </FieldGroup>
      ))}
      <small>
        {t('campaign.aloneHelp')} {t('campaign.aloneTax')}
      </small>
    </>
  );
}
