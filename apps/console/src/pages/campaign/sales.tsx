// What members sold because of a campaign.
import { maySend } from '../../api/mutations';
import { Card, Form, MenuForm, SignedPaperInput, Table } from '../../components';
import { isCoordinator, useMemberVisit, useVisit, type Firm } from '../../visit';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { isAboveZero } from '../../parts/money/amounts';
import { sumAmounts } from './budget';
import type { CampaignProps } from './query';
import { nameColumn } from '../../parts/members/member-column';
import { isOver } from './stage';

/** The reported sales. Until the campaign is over, the table is folded into one line with their number and sum. */
export function Sales({ campaign }: CampaignProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { id: campaignId, sales, salesRule } = campaign;
  const totals = { count: sales.length, amount: format.money(sumAmounts(campaign, sales)) };
  const renderMenu = ({ enterprise, amount }: (typeof sales)[number]) =>
    enterprise && (
      <MenuForm
        title={t('mend.correct')}
        note={t('campaign.salesHelp')}
        mutation="reportCampaignSales"
        row={enterprise.id}
        values={{ campaignId, enterpriseId: enterprise.id }}
      >
        <CorrectedInput name="amount" currency={amount.currency} value={amount} />
        <SignedPaperInput />
      </MenuForm>
    );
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
      outcome={!isOver(campaign) && t('campaign.salesOutcome', totals)}
      menu={isCoordinator(visit) && renderMenu}
    />
  );
}

/** The member reports what it sold because of the campaign. */
export function SalesReport({ firm, campaign }: CampaignProps & { readonly firm: Firm }) {
  const { t, format } = useVisit();
  const { id, phase, currency, sales, salesRule } = campaign;
  if (phase === 'PLANNED' || phase === 'FUNDING' || !maySend(campaign, 'reportCampaignSales')) return null;
  if (campaign.fair && campaign.fair.heldAt > format.now && !isOver(campaign)) return null;
  const reported = sales.find(({ enterprise }) => enterprise?.id === firm.id)?.amount;
  // After a cancellation, the form stays only for correcting or withdrawing an earlier report.
  if (campaign.isCancelled && !(reported && isAboveZero(reported))) return null;
  return (
    <Card title={t('campaign.reportedSales')} note={salesRule}>
      <Form
        mutation="reportCampaignSales"
        values={{ campaignId: id, enterpriseId: firm.id }}
        submit={t('campaign.reportSales')}
        look={isOver(campaign) && !reported ? 'primary' : 'plain'}
      >
        <CorrectedInput
          name="amount"
          label={t('campaign.salesSoFar', { currency })}
          currency={currency}
          value={reported}
          expected={null}
          hint={reported && t('campaign.salesHelp')}
        />
      </Form>
    </Card>
  );
}
