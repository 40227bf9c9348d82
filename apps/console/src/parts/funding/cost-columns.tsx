// What the tables of costs of assets and campaigns have in common.
import { ReasonField, type Column } from '../../components';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import { mendingWords, type RowForm } from '../corrections/row-forms';

const tones = { COUNTED: 'good', WAITING: 'wait', VOIDED: undefined } as const;

interface Cost {
  readonly id: string;
  readonly status: keyof typeof tones;
  readonly amount: Money;
  readonly corrects: string | null;
}

/** Leaves out the costs that a correction has replaced. The correction gets the replaced amount as `was`. */
export function withoutReplaced<Entry extends Cost>(costs: readonly Entry[]) {
  const amountsById = new Map(costs.map(({ id, amount }) => [id, amount]));
  const countedCosts = costs.filter(({ status }) => status === 'COUNTED');
  const replacedIds = new Set(countedCosts.map(({ corrects }) => corrects));
  return costs
    .filter(({ id }) => !replacedIds.has(id))
    .map((cost) => ({ ...cost, was: amountsById.get(cost.corrects ?? '') }));
}

export const costColumns = ({
  t,
  format,
}: Visit): Record<string, Column<Cost & { readonly was: Money | undefined }>> => ({
  status: {
    label: t('funding.status'),
    value: ({ status }) => t(`campaign.costStatuses.${status}`),
    tone: ({ status }) => tones[status],
    note: ({ was }) => was && t('funding.inPlaceOf', { amount: format.money(was) }),
  },
  amount: { label: t('common.amount'), value: (cost) => cost.amount, place: 'key' },
});

export const withdrawalForm = (
  visit: Visit,
  mutation: 'voidAssetCost' | 'voidCampaignCost',
  costId: string,
  name: string,
): RowForm => ({
  ...mendingWords(visit, 'withdraw', name),
  mutation,
  note: visit.t('funding.withdrawCostHelp'),
  values: { costId },
  fields: <ReasonField />,
});
