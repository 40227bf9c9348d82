import type { Column } from '../../components';
import type { Money } from '../../texts/formatter';
import type { Visit } from '../../visit';
import { PartLink } from './part-link';

const tones = { COUNTED: 'good', WAITING: 'wait', VOIDED: undefined } as const;

interface Cost {
  readonly id: string;
  readonly status: keyof typeof tones;
  readonly amount: Money;
}

/** The last columns of a table of costs. `voiding` is the command that voids one, if the viewer may send it. */
export const costColumns = (
  { t }: Visit,
  actionId: string,
  voiding: 'voidAssetCost' | 'voidCampaignCost' | false,
): Record<string, Column<Cost> | false> => ({
  status: {
    label: t('funding.status'),
    value: ({ status }) => t(`campaign.costStatuses.${status}`),
    tone: ({ status }) => tones[status],
  },
  amount: { label: t('common.amount'), value: (cost) => cost.amount, place: 'key' },
  actions: voiding && {
    label: t('equipment.booking.actions'),
    cell: ({ id: costId, status }) =>
      status !== 'VOIDED' && (
        <PartLink actionId={actionId} command={voiding} part={{ costId }}>
          {t('funding.void')}
        </PartLink>
      ),
    place: 'end',
  },
});
