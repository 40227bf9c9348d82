import { difference } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import { groupBy, orThrow } from '@jointly/kernel';
import { Button, Card, Input, MenuForm, Meter, PaperLink, Row, Table } from '../../components';
import type { Check } from '../../forms/define-form';
import { question } from '../../forms/questions';
import { useVisit, type Visit } from '../../visit';
import { toSingleRequest } from './approval-card';
import { ChangesInBrief } from './changes';
import { OwnEntriesHere } from './own-entries';
import { RecordInBrief } from '../members/record-in-brief';
import { getAction, givesCredit, type Proposal } from './proposal';
import { ApprovalQueue, type ApprovalRequest } from './queue';
import { PhoneOrdersHere } from '../phone-orders/links';

export * from './proposal';
export { termsInWords } from './terms-in-words';

/** Stops a form in which nothing is ticked. The API would accept it, and the next page would report an approval. */
export const requireTickedRequest: Check = (form) =>
  [...form.keys()].some((name) => name.includes('decisions.')) ? form : question('NOTHING_TICKED', '', {});

interface RejectProps {
  /** Absent if the viewer chooses the proposal in a field among the children. */
  readonly id?: string;
  readonly title: string;
  readonly children?: ComponentChildren;
}

/** An entry of a menu that rejects a proposal and asks for the reason. */
export function RejectForm({ id, title, children }: RejectProps) {
  const { t } = useVisit();
  return (
    <MenuForm
      title={title}
      mutation="decide"
      values={{ 'decisions.0.proposalId': id, 'decisions.0.verdict': 'AGAINST' }}
      submit={t('decision.rejectRequest')}
      isDangerous
      done={t('decision.rejected')}
    >
      {children}
      <Input name="decisions.0.reason" label={t('common.reason')} required />
    </MenuForm>
  );
}

type ListedProposal = Pick<Proposal, 'id' | 'proposedAt' | 'proposedBy' | 'evidence' | 'changes'>;

interface TogetherProps<Item> {
  readonly all: readonly Item[];
  readonly title: string;
  readonly nameOf: (proposal: Item) => string | null | undefined;
  /** Below a name, such as the member's record. */
  readonly noteOf?: (proposal: Item) => ComponentChildren;
  /** The numbers of all and of undecided proposals from the same signed list. A long list is shown in parts. */
  readonly progress?: ProgressProps['of'] | null | undefined;
  /** Content above the table, such as a link to the joint action. */
  readonly children?: ComponentChildren;
}

/**
 * A table of the proposals that one person entered from one signed list. The viewer compares the rows with that list,
 * and approves all ticked rows at once. Each ticked row is sent as one element of the mutation's `decisions`.
 */
export function ApproveTogether<Item extends ListedProposal>({
  all: proposals,
  title,
  progress,
  children,
  ...props
}: TogetherProps<Item>) {
  const { t, format } = useVisit();
  const formatName = (proposal: Item) => format.name(props.nameOf(proposal));
  const { proposedBy, proposedAt, evidence } = orThrow(proposals[0], 'the first proposal of the list');
  const byline = t('decision.from', { name: format.name(proposedBy), day: format.shortDay(proposedAt) });
  return (
    <Card
      title={title}
      note={byline}
      action={
        <Row>
          {children}
          {evidence?.path && <PaperLink href={evidence.path}>{t('approval.signedList')}</PaperLink>}
        </Row>
      }
      isFlush
    >
      {progress && progress.total > proposals.length && <Progress of={progress} shownCount={proposals.length} />}
      <Table
        name={title}
        rows={proposals}
        pageSize={Infinity}
        isBare
        select={{ name: 'each.decisions.*.', value: ({ id }) => `proposalId=${id}&verdict=FOR`, isTicked: true }}
        form={{ mutation: 'decide', done: t('approval.approvedSelected') }}
        buttons={<Button look="primary">{t('approval.approveSelected')}</Button>}
        columns={{
          name: { label: t('common.name'), value: formatName, note: (proposal) => props.noteOf?.(proposal) },
          changes: { label: t('common.details'), cell: (proposal) => <ChangesInBrief of={proposal} />, place: 'full' },
        }}
        menu={(proposal) => (
          <RejectForm id={proposal.id} title={t('decision.rejectRequest')}>
            <ChangesInBrief of={proposal} />
          </RejectForm>
        )}
      />
    </Card>
  );
}

interface ProgressProps {
  readonly of: { readonly total: number; readonly open: number };
  readonly shownCount: number;
}

function Progress({ of: { total, open }, shownCount }: ProgressProps) {
  const { t } = useVisit();
  return (
    <div class="body stack tight">
      <b>{t('approval.progress', { done: total - open, total })}</b>
      <Meter value={total - open} of={total} isThick />
      {open > shownCount && <small>{t('approval.moreFollow', { count: open - shownCount })}</small>}
    </div>
  );
}

/** Groups the proposals of one kind that one person entered from one paper about one joint action. */
export function groupEnteredTogether<Item extends Proposal>(proposals: readonly Item[]) {
  const buildKey = (proposal: Item) =>
    [
      proposal.kind,
      proposal.proposedBy?.name,
      proposal.evidence?.path,
      getAction(proposal)?.id,
      proposal.kind === 'PHONE_ORDER' && proposal.subject?.id,
    ].join();
  return [...groupBy(proposals, buildKey).values()];
}

/**
 * A proposal of the kind WORD is a member's answer or a supplier's bid that was recorded from a signed paper. Several
 * such proposals from one paper share a table, and so do orders by phone. Every other proposal gets a card of its own.
 * @param asideOf gives what stands beside a proposal, such as a link to its joint action
 */
export function listRequests<Item extends Proposal>(
  visit: Visit,
  proposals: readonly Item[],
  asideOf?: (proposal: Item) => ComponentChildren,
): ApprovalRequest[] {
  const enteredAnswers = proposals.filter(({ kind, obstacle }) => ['WORD', 'PHONE_ORDER'].includes(kind) && !obstacle);
  const lists = groupEnteredTogether(enteredAnswers).filter((list) => list.length > 1);
  const titleOf = ([first]: readonly Item[]) =>
    visit.t(first?.kind === 'WORD' ? 'approval.question.WORD' : 'phone.confirmAll');
  const renderList = (list: readonly Item[]) => (
    <ApproveTogether
      all={list}
      title={titleOf(list)}
      nameOf={(proposal) => (proposal.enterprise ?? proposal.supplier)?.name}
      noteOf={(proposal) => givesCredit(proposal) && <RecordInBrief of={proposal.enterprise} />}
    >
      {asideOf?.(orThrow(list[0], 'the first proposal of the list'))}
    </ApproveTogether>
  );
  return [
    ...lists.map((list) => ({ proposals: list, title: titleOf(list), card: renderList(list) })),
    ...difference(proposals, lists.flat()).map((proposal) => toSingleRequest(visit, proposal, asideOf?.(proposal))),
  ];
}

/** Shows the proposals that wait for the viewer's decision, followed by the viewer's own entries that wait for others. */
export function ProposalsToDecide({ all: proposals }: { readonly all: readonly Proposal[] }) {
  const requests = listRequests(useVisit(), proposals);
  // The lines of further requests take the room of the second card, so that the page does not grow with their number.
  const mostCards = requests.length > 2 ? 1 : 2;
  return (
    <>
      <ApprovalQueue requests={requests} mostCards={mostCards} mostLines={3} />
      <OwnEntriesHere />
      <PhoneOrdersHere />
    </>
  );
}
