// Records without papers and bills, as an import makes them, are approved in one table. Any other has its own card.
import { difference, groupBy } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { Button, Table } from '../../components';
import { ChangesInBrief } from '../../parts/approvals/changes';
import { RejectForm } from '../../parts/approvals/decisions';
import type { ApprovalRequest } from '../../parts/approvals/queue';
import { Warnings } from '../../parts/approvals/warnings';
import { nameParty } from '../../parts/records/listed';
import {
  askAboutRecord,
  listSimilarActions,
  RecordApprovalCard,
  SimilarActions,
  type RecordRequest,
} from '../../parts/records/request';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Visit } from '../../visit';

/** The API lists no more waiting records than this at once. */
const mostListed = 50;

const isPlain = ({ recordedAction: record, evidence, comparisonEvidence, obstacle }: RecordRequest): boolean =>
  record?.phase === 'WAITING' && record.settlement === 'OUTSIDE' && !evidence && !comparisonEvidence && !obstacle;

const hasWarning = (request: RecordRequest): boolean =>
  request.warnings.length > 0 || listSimilarActions(request).length > 0;

export function listRecordRequests(visit: Visit, requests: readonly RecordRequest[]): ApprovalRequest[] {
  const byProposer = groupBy(requests.filter(isPlain), ({ proposedBy }) => `by ${proposedBy?.name}`);
  const lists = Object.values(byProposer).filter((list) => list.length > 1);
  return [
    ...difference(requests, lists.flat()).map((request) => ({
      proposals: [request],
      title: askAboutRecord(visit, request),
      card: <RecordApprovalCard of={request} />,
    })),
    ...lists.map((list) => {
      const title = visit.t('recorded.ask.list', { count: list.length });
      const card = <ApproveRecords all={list} title={title} mayHaveMore={requests.length === mostListed} />;
      return { proposals: list, title, card };
    }),
  ];
}

interface ListProps {
  readonly all: readonly RecordRequest[];
  readonly title: string;
  readonly mayHaveMore: boolean;
}

function ApproveRecords({ all: requests, title, mayHaveMore }: ListProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { proposedBy, proposedAt } = orThrow(requests[0], 'the first record of the list');
  const note = joinWithDots(
    t('decision.from', { name: format.name(proposedBy), day: format.shortDay(proposedAt) }),
    t('recorded.page.listHelp', { hasWarning: String(requests.some(hasWarning)), mayHaveMore: String(mayHaveMore) }),
  );
  return (
    <Table
      title={title}
      note={note}
      rows={requests.map((request) => ({ ...request, record: orThrow(request.recordedAction, 'a listed record') }))}
      pageSize={Infinity}
      select={{
        name: 'each.decisions.*.',
        value: ({ id }) => `proposalId=${id}&verdict=FOR`,
        isTicked: (request) => !hasWarning(request),
      }}
      form={{ mutation: 'decide', done: t('approval.approvedSelected') }}
      buttons={<Button look="primary">{t('approval.approveSelected')}</Button>}
      columns={{
        title: {
          label: t('common.title'),
          value: ({ record }) => record.title,
          href: ({ record }) => linkTo('recorded', record.id),
          note: ({ record }) => joinWithDots(t(`recorded.kinds.${record.kind}`), nameParty(visit, record)),
        },
        day: { label: t('common.date'), value: ({ record }) => ({ at: record.happenedAt }), place: 'key' },
        total: { label: t('recorded.page.total'), value: 'amount' },
        saved: { label: t('recorded.page.saved', { kind: 'ANY' }), value: ({ record }) => record.saved, total: true },
        details: {
          label: t('common.details'),
          cell: (request) => <Details of={request} />,
          place: 'full',
          isSelfExplanatory: true,
        },
      }}
      menu={({ id }) => <RejectForm id={id} title={t('decision.rejectRequest')} />}
    />
  );
}

const Details = ({ of: request }: { readonly of: RecordRequest }) => (
  <>
    <SimilarActions of={request} />
    <Warnings of={request} />
    <details>
      <summary>{useMemberVisit().t('recorded.page.allFigures')}</summary>
      <ChangesInBrief of={request} stated={['command', 'title', 'kind', 'happenedAt', 'settlement', 'proof']} />
    </details>
  </>
);
