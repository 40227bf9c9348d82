// The costs of a campaign, and what members sold because of it.
import { maySend } from '../../api/mutations';
import { Card, Form, Input, Table } from '../../components';
import { useVisit, type Firm } from '../../visit';
import { PartLink } from '../../parts/funding/part-link';
import type { Campaign } from './query';

export function Costs({ campaign }: { readonly campaign: Campaign }) {
  const { id, costs } = campaign;
  const { t } = useVisit();
  if (costs.length === 0) return null;
  const tones = { COUNTED: 'good', WAITING: 'wait', VOIDED: undefined } as const;
  return (
    <Table
      id="costs"
      title={t('campaign.costs')}
      rows={costs.toReversed()}
      hasSearch={costs.length > 10}
      columns={{
        line: { label: t('campaign.line'), value: (cost) => cost.line, note: (cost) => cost.supplier?.name },
        status: {
          label: t('funding.status'),
          cell: ({ status }) => t(`campaign.costStatuses.${status}`),
          tone: ({ status }) => tones[status],
        },
        amount: { label: t('common.amount'), value: (cost) => cost.amount, place: 'key' },
        actions: maySend(campaign, 'recordCampaignCost') && {
          label: t('equipment.booking.actions'),
          cell: (cost) =>
            cost.status !== 'VOIDED' && (
              <PartLink actionId={id} command="voidCampaignCost" part={{ costId: cost.id }}>
                {t('funding.void')}
              </PartLink>
            ),
          place: 'end',
        },
      }}
    />
  );
}

export function Sales({ campaign: { sales, salesRule } }: { readonly campaign: Campaign }) {
  const { t, format } = useVisit();
  if (sales.length === 0) return null;
  return (
    <Table
      id="sales"
      title={t('campaign.sales')}
      note={salesRule}
      rows={sales}
      hasSearch={sales.length > 10}
      columns={{
        member: { label: t('common.member'), value: (one) => format.name(one.enterprise) },
        status: {
          label: t('funding.status'),
          cell: ({ isVerified }) => t(isVerified ? 'campaign.verified' : 'campaign.notVerified'),
          tone: ({ isVerified }) => (isVerified ? 'good' : 'wait'),
        },
        amount: { label: t('common.amount'), value: (one) => one.amount, total: true, place: 'key' },
      }}
    />
  );
}

/** The member reports what it sold because of the campaign. */
export function SalesReport({ firm, campaign }: { readonly firm: Firm; readonly campaign: Campaign }) {
  const { t } = useVisit();
  const { id, phase, currency, sales, salesRule } = campaign;
  if (phase === 'PLANNED' || phase === 'FUNDING' || !maySend(campaign, 'reportCampaignSales')) return null;
  const reported = sales.find(({ enterprise }) => enterprise?.id === firm.id)?.amount;
  return (
    <Card title={t('campaign.reportedSales')} note={salesRule}>
      <Form
        mutation="reportCampaignSales"
        values={{ campaignId: id, enterpriseId: firm.id }}
        submit={t('campaign.reportSales')}
        look="plain"
      >
        <Input name="amount" label={t('campaign.salesSoFar', { currency })} currency={currency} value={reported} />
      </Form>
    </Card>
  );
}
