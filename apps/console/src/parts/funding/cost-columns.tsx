// What the tables of costs of assets and campaigns have in common.
import { MenuFormWithReason, type Column } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Visit } from '../../visit';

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

interface WithdrawalProps {
  readonly mutation: 'voidAssetCost' | 'voidCampaignCost';
  readonly costId: string;
}

export function WithdrawCost({ mutation, costId }: WithdrawalProps) {
  const { t } = useVisit();
  return (
    <MenuFormWithReason
      title={t('mend.withdraw')}
      note={t('funding.withdrawCostHelp')}
      mutation={mutation}
      row={costId}
      values={{ costId }}
      isDangerous
    />
  );
}
