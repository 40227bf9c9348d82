// `/recorded/<id>`: a record with all its parts for officers and auditors, and with its own part for a member.
// A record is a joint action that was entered after it happened. It is a split if a member (`splitBy`) entered it to
// share an expense. `firm` is set only in a member's view. `toDecide` has the requests that the viewer may decide.
import { maySend } from '../../api/mutations';
import { Badge, Card, FinishedStage, MenuFormWithReason, MenuLink, Notice, Row, Table } from '../../components';
import type { PageContent } from '../../frame';
import { withHeader } from '../../parts/page-content';
import { mayRecord, nameParty, nameRecordKind } from '../../parts/records/listed';
import { RecordApprovalCard } from '../../parts/records/request';
import { PaymentStep, Waiting } from '../../parts/tasks/due';
import { joinWithDots } from '../../texts/join';
import { isCoordinator, isStaff, useMemberVisit, type Firm, type MemberVisit } from '../../visit';
import { Bills, loadBills } from './bills';
import { findOutlay, hasObjection, partColumns } from './figures';
import { loadCorrected } from './form/correction';
import { isUnconfirmed } from '../../parts/member-debts/debt';
import { Share } from '../../parts/notifications/share';
import { MemberDebts } from './member-debts';
import { linkToCorrection, loadObjectionsCard, ObjectionFromPaper } from './objections';
import { OwnPart } from './own-part';
import { OwnSplit, SplitStanding } from './own-split';
import { recordDocument, type Part, type RecordProps, type ShownRecord } from './query';
import { Ending, Saving, WaitingRequest } from './standing';
import { warnOfThirdPerson } from './third-person';
import { EarlierVersions, Statement } from './versions';
import { withQuery } from '../../address/with-query';
import { loadSettling } from '../../parts/member-debts/balances';
import { ShareAdjustments } from '../../parts/splits/share-adjustments';
import { loadRefusal, SplitCheck } from './split-guards';

export async function recordPage(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const firm = isStaff(visit) ? undefined : visit.firm;
  const { recordedAction: record, toDecide } = await visit.query(recordDocument, { id, firm: firm?.id ?? null });
  // A delegate who approves in place of an officer can't read a new record. They see its card among their tasks.
  if (!record) return toDecide?.length ? { title: '', body: null, movedTo: linkTo('tasks') } : undefined;
  const [request] = record.proposals;
  const approvalCard = request && Boolean(toDecide?.length) && <RecordApprovalCard of={request} />;
  const header = {
    back: [linkTo('recorded'), t('navigation.to.recorded')] as const,
    title: record.title,
    note: joinWithDots(nameRecordKind(visit, record), nameParty(visit, record), format.day(record.happenedAt)),
    badge: <Badge>{t(record.splitBy ? 'split.badge' : 'recorded.badge')}</Badge>,
    isNarrow: Boolean(firm),
  };
  if (approvalCard && record.phase === 'WAITING') return withHeader(header, approvalCard);
  const body = await describeRecord(visit, record, firm);
  const dueSteps = record.dueSteps.filter(({ command }) => command !== 'enterPayments');
  return withHeader(
    header,
    <>
      <Ending record={record} />
      {approvalCard}
      {!firm && !request?.noApprover && <Waiting of={{ id, dueSteps }} />}
      {firm && record.splitBy === firm.id ? (
        <SplitStanding record={record} />
      ) : (
        request && !approvalCard && <WaitingRequest of={request} />
      )}
      {approvalCard ? (
        <FinishedStage title={t('recorded.page.present')} outcome={t(`recorded.status.${record.phase}`)}>
          {body}
        </FinishedStage>
      ) : (
        body
      )}
    </>,
  );
}

/** Objections take the room of the details, which are then folded. */
async function describeRecord(visit: MemberVisit, record: ShownRecord, firm: Firm | undefined) {
  const bills = await loadBills(visit, record.id);
  const details = { title: visit.t('common.details'), children: <Statement of={record} /> };
  const debts = record.memberDebts ?? [];
  const unbound = record.checksNeeded ? record.parts.filter(({ hasConfirmedDebt }) => !hasConfirmedDebt) : [];
  const settling = visit.firm && (await loadSettling(visit, visit.firm, debts));
  return (
    <>
      {record.proposals.length === 0 && !firm && <PaymentStep of={record} />}
      {record.memberDebts?.some(isUnconfirmed) && (!firm || record.splitBy === firm.id) && (
        <Row>
          <Share lines={[visit.t('share.split', { title: record.title })]} />
        </Row>
      )}
      {settling?.repayCards}
      <MemberDebts debts={debts} firm={firm} unboundIds={unbound.map(({ enterprise }) => enterprise?.id)}>
        {Boolean(settling?.reminders.length) && <Row>{settling?.reminders}</Row>}
      </MemberDebts>
      {!firm && <SplitCheck record={record} />}
      {await loadRefusal(visit, record, firm)}
      {firm ? <ForMember record={record} firm={firm} /> : await forOfficers(visit, record)}
      <Bills of={bills} />
      {!firm && hasObjection(record) ? <FinishedStage {...details} outcome="" /> : <Card {...details} />}
      <EarlierVersions record={record} />
    </>
  );
}

function ForMember({ record, firm }: RecordProps & { readonly firm: Firm }) {
  const { t, format } = useMemberVisit();
  const paidToSupplier = findOutlay(record, firm.id);
  const part = record.parts.find(({ enterprise }) => enterprise?.id === firm.id);
  if (record.splitBy === firm.id) return <OwnSplit record={record} part={part} />;
  if (!part && paidToSupplier)
    return <Notice>{t('recorded.payers.onlyPaid', { amount: format.money(paidToSupplier) })}</Notice>;
  if (!part) return <Notice>{t('recorded.page.noPart')}</Notice>;
  return (
    <>
      <Saving record={record} entered={part.answer === 'OBJECTED' ? null : part.saved} />
      <OwnPart record={record} part={part} />
    </>
  );
}

/** A longer table of members gets a search. */
const longestShortTable = 20;

async function forOfficers(visit: MemberVisit, record: ShownRecord) {
  const { phase, parts, proposals } = record;
  const takesObjections = mayRecord(visit) && phase === 'RECORDED';
  const needsAnswer = takesObjections && proposals.length === 0 && hasObjection(record);
  const statement = needsAnswer && (await loadCorrected(visit, record.id));
  const warning = takesObjections ? await warnOfThirdPerson(visit, { withdraws: record.id }) : '';
  return (
    <>
      {statement && (await loadObjectionsCard(visit, record, statement))}
      <Saving record={record} entered={record.saved} />
      <Table<Part>
        title={visit.t('common.members')}
        rows={parts}
        columns={partColumns(visit, record)}
        hasSearch={parts.length > longestShortTable}
        menu={takesObjections && ((part) => <ObjectionFromPaper record={record} part={part} />)}
        empty={false}
      />
      <ShareAdjustments of={record} />
      {!record.isDebtOnly && <Repeat record={record} />}
      {mayRecord(visit) && <CorrectOrWithdraw record={record} warning={warning} />}
    </>
  );
}

function Repeat({ record: { id, kind, splitBy } }: RecordProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const linkToCopy = (folder: string) => withQuery(linkTo(folder, 'new'), { from: id });
  const isOwnSplit = splitBy === visit.firm?.id;
  return (
    <>
      {mayRecord(visit) && (
        <MenuLink href={linkToCopy(isOwnSplit ? 'splits' : 'recorded')} label={t('purchase.known.again')} />
      )}
      {['PURCHASE', 'SALE'].includes(kind) && isCoordinator(visit) && (
        <MenuLink
          href={linkToCopy(kind === 'SALE' ? 'sales' : 'purchases')}
          label={t('recorded.page.startLike', { kind })}
        />
      )}
    </>
  );
}

function CorrectOrWithdraw({ record, warning }: RecordProps & { readonly warning: string }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id, phase, settlement, proposals } = record;
  // Only one change waits at a time, and only its sender can replace it.
  const mayCorrect = proposals.every(({ mayWithdraw, mutation }) => mayWithdraw && mutation === 'recordJointAction');
  const hasEnded = phase === 'REJECTED' || phase === 'WITHDRAWN';
  // Officers can't revive a member's split. They record it anew.
  if (hasEnded && record.splitEntry) return null;
  return (
    <>
      {mayCorrect && (
        <MenuLink href={linkToCorrection(visit, id)} label={t(hasEnded ? 'ownEntries.again' : 'mend.correct')} />
      )}
      {proposals.length === 0 && maySend(record, 'withdrawRecordedAction') && (
        <MenuFormWithReason
          title={t('mend.withdraw')}
          note={`${t('recorded.page.withdrawHelp', { settlement })} ${warning}`.trim()}
          mutation="withdrawRecordedAction"
          values={{ recordId: id }}
          isDangerous
        />
      )}
    </>
  );
}
