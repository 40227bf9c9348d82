// What members sold because of a campaign.
import { maySend } from '../../api/mutations';
import { Card, Form, SignedPaperInput, Table, type Some } from '../../components';
import { isCoordinator, useMemberVisit, useVisit, type Firm } from '../../visit';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { linksColumn, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import type { CampaignProps } from './query';
import { nameColumn } from '../../parts/members/member-column';

export function Sales({ campaign: { id: campaignId, sales, salesRule } }: CampaignProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const rows = sales.map((report) => ({ ...report, id: report.enterprise?.id ?? '' }));
  const buildForms = ({ enterprise, amount }: (typeof rows)[number]): Some<RowForm> => [
    enterprise &&
      isCoordinator(visit) && {
        ...mendingWords(visit, 'correct', format.name(enterprise)),
        mutation: 'reportCampaignSales',
        note: t('campaign.salesHelp'),
        values: { campaignId, enterpriseId: enterprise.id },
        fields: [<CorrectedInput name="amount" currency={amount.currency} value={amount} />, <SignedPaperInput />],
      },
  ];
  return (
    <>
      <OpenedForm rows={rows} formsOf={buildForms} />
      <Table
        id="sales"
        title={t('campaign.sales')}
        note={salesRule}
        rows={rows}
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
          actions: linksColumn(visit, rows, buildForms),
        }}
      />
    </>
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
        submit={t(reported ? 'mend.correct' : 'campaign.reportSales')}
        look="plain"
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
