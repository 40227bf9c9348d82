// A record is a joint action that happened outside Jointly and was entered afterwards. A second person has to approve
// it. An import makes many plain records, which are approved together in one table. Every other record gets a card of
// its own.
import { difference, flatMapAsync, groupBy } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { Button, Facts, Stack, Table } from '../../components';
import { uses } from '../../components/shell/sections';
import { RejectForm } from '../../parts/approvals/decisions';
import type { ApprovalRequest } from '../../parts/approvals/queue';
import { Warnings } from '../../parts/approvals/warnings';
import { nameParty } from '../../parts/records/listed';
import { RepaidPayers } from '../../parts/records/repaid-payers';
import { askAboutRecord, listSimilarActions, RecordApprovalCard, SimilarActions } from '../../parts/records/request';
import { listUses } from '../../parts/records/uses';
import { linkToResultsOf } from '../../parts/results/provisional';
import { joinWithDots } from '../../texts/join';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { requestDocument, waitingRecordsDocument, type WaitingRecord } from './waiting-records.query';

/** The API lists no more waiting records than this at once. */
const mostListed = 200;
/** Each card takes a query. */
const mostCards = 50;

/** A plain record is new, creates no bills or debts, has no papers to check, and concerns no officer's interest. */
const isPlain = ({ recordedAction: record, evidence, comparisonEvidence, obstacle }: WaitingRecord): boolean =>
  record?.phase === 'WAITING' &&
  record.settlement === 'OUTSIDE' &&
  (record.isRepaid || !record.paidBy?.length) &&
  !record.supplier?.interests.length &&
  !evidence &&
  !comparisonEvidence &&
  !obstacle;

const hasWarning = (request: WaitingRecord): boolean =>
  request.warnings.length > 0 || listSimilarActions(request).length > 0;

async function loadCard(visit: MemberVisit, { id }: WaitingRecord): Promise<ApprovalRequest[]> {
  const { node } = await visit.query(requestDocument, { id });
  if (node?.__typename !== 'Proposal') return [];
  return [{ proposals: [node], title: askAboutRecord(visit, node), card: <RecordApprovalCard of={node} /> }];
}

export async function loadRecordRequests(visit: MemberVisit): Promise<ApprovalRequest[]> {
  const requests = (await visit.query(waitingRecordsDocument)).proposals ?? [];
  const byProposer = groupBy(requests.filter(isPlain), ({ proposedBy }) => `by ${proposedBy?.id}`);
  const lists = Object.values(byProposer).filter((list) => list.length > 1);
  return [
    ...(await flatMapAsync(difference(requests, lists.flat()).slice(0, mostCards), (request) =>
      loadCard(visit, request),
    )),
    ...lists.map((list) => {
      const title = visit.t('recorded.askAboutList', { count: list.length });
      const card = <ApproveRecords all={list} title={title} mayHaveMore={requests.length === mostListed} />;
      return { proposals: list, title, card };
    }),
  ];
}

interface ListProps {
  readonly all: readonly WaitingRecord[];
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
  const days = requests.flatMap(({ recordedAction }) => recordedAction?.happenedAt ?? []);
  const nextPage = !mayHaveMore && keepsBooks(visit) && { then: linkToResultsOf(visit, days) };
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
      form={{ mutation: 'decide', done: t('approval.approvedSelected'), ...nextPage }}
      buttons={<Button look="primary">{t('approval.approveSelected')}</Button>}
      columns={{
        title: {
          label: t('common.title'),
          value: ({ record }) => record.title,
          href: ({ record }) => linkTo('recorded', record.id),
          note: ({ record }) =>
            joinWithDots(t(`recorded.kinds.${record.kind}`), nameParty(visit, record), record.reference),
        },
        day: { label: t('common.date'), value: ({ record }) => format.dayAndYear(record.happenedAt, 'short') },
        total: { label: t('recorded.page.total'), value: ({ record }) => record.total },
        saved: { label: t('saving.membersSaved'), value: ({ record }) => record.saved, total: true },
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

function Details({ of: request }: { readonly of: WaitingRecord }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { kind, unit, parts, rows, costs, tax, grant, partyMember, machine, cluster, paidBy } = orThrow(
    request.recordedAction,
    'a listed record',
  );
  const describe = ({ enterprise, quantity, amount, alone }: (typeof parts)[number]) =>
    joinWithDots(
      listUses(visit, { rows }, { enterprise }),
      quantity && format.quantity({ value: quantity, unit: unit ?? '' }),
      `${t('recorded.page.cost', { kind })}\u00a0${format.exact(amount)}`,
      alone && `${t('recorded.page.alone')}\u00a0${format.exact(alone)}`,
    );
  return (
    <Stack isTight>
      <SimilarActions of={request} />
      <Warnings of={request} />
      <RepaidPayers of={paidBy} />
      <details>
        <summary>{t('recorded.page.allFigures', { count: parts.length })}</summary>
        <Facts
          of={[
            ...parts.map((part) => [format.name(part.enterprise), describe(part)] as const),
            [t('recorded.kinds.MACHINE'), machine?.title],
            uses(visit, 'clusters') && [t('common.cluster'), cluster?.name],
            [t('recorded.page.costs', { kind }), costs],
            [t('recorded.form.amounts.tax'), tax],
            [t('recorded.page.grant'), grant],
            partyMember && [t('recorded.page.partyMember', { kind }), format.name(partyMember)],
          ]}
        />
      </details>
    </Stack>
  );
}
