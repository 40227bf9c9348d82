// The costs of a campaign, and what members sold because of it.
import { maySend } from '../../api/mutations';
import { Card, Form, Input, Table } from '../../components';
import { useVisit, type Firm } from '../../visit';
import { costColumns } from '../../parts/funding/cost-columns';
import type { CampaignProps } from './query';
import { nameColumn } from '../../parts/members/member-column';

export function Costs({ campaign }: CampaignProps) {
  const { id, costs } = campaign;
  const visit = useVisit();
  return (
    <Table
      id="costs"
      title={visit.t('campaign.costs')}
      rows={costs.toReversed()}
      empty={false}
      hasSearch={costs.length > 10}
      columns={{
        line: { label: visit.t('campaign.line'), value: 'line', note: (cost) => cost.supplier?.name },
        ...costColumns(visit, id, maySend(campaign, 'recordCampaignCost') && 'voidCampaignCost'),
      }}
    />
  );
}

export function Sales({ campaign: { sales, salesRule } }: CampaignProps) {
  const visit = useVisit();
  const { t } = visit;
  return (
    <Table
      id="sales"
      title={t('campaign.sales')}
      note={salesRule}
      rows={sales}
      empty={false}
      hasSearch={sales.length > 10}
      columns={{
        member: nameColumn(visit),
        status: {
          label: t('funding.status'),
          cell: ({ isVerified }) => t(isVerified ? 'campaign.verified' : 'campaign.notVerified'),
          tone: ({ isVerified }) => (isVerified ? 'good' : 'wait'),
        },
        amount: { label: t('common.amount'), value: 'amount', total: true, place: 'key' },
      }}
    />
  );
}

/** The member reports what it sold because of the campaign. */
export function SalesReport({ firm, campaign }: CampaignProps & { readonly firm: Firm }) {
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
