// What waits for a second person in a round or an agreement.
import type { ResultOf } from 'gql.tada';
import type { ComponentChildren } from 'preact';
import { groupBy } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Approval, Card, Field, FoldedForm, Form, Notice, PaperLink, SelectField, Table } from '../../components';
import type { MemberVisit } from '../../visit';
import { changeFields, Changes } from '../changes';
import { momentOf, nameOf } from './words';

export const waitingFields = graphql(
  `
  fragment RoundProposalFields on Proposal {
    id kind proposedAt
    proposedBy { name }
    enterprise { name }
    evidence { path }
    waitsFor { id name }
    ...ChangeFields
  }
`,
  [changeFields],
);
type Proposal = ResultOf<typeof waitingFields>;

const isForViewer = ({ who }: MemberVisit, { waitsFor }: Proposal): boolean =>
  waitsFor.some(({ id }) => id === who.me?.person?.id);

function Waiting({ visit, title, proposal }: { visit: MemberVisit; title: string; proposal: Proposal }) {
  const { t, format } = visit;
  const names = format.either(proposal.waitsFor.map((person) => nameOf(visit, person)));
  return (
    <Notice tone="wait" title={`${title}.`}>
      {names ? t('round.waitingFor', { names }) : t('round.waitingForNobody')}
    </Notice>
  );
}

interface DecisionProps {
  readonly visit: MemberVisit;
  readonly proposal: Proposal;
  readonly title: string;
  readonly children?: ComponentChildren;
}

/** The card to decide on, or whom the proposal waits for. */
export const Decision = ({ visit, proposal, title, children }: DecisionProps) =>
  isForViewer(visit, proposal) ? (
    <Approval proposal={proposal} title={title}>
      {children}
      <Changes of={proposal} />
    </Approval>
  ) : (
    <Waiting visit={visit} title={title} proposal={proposal} />
  );

/** The baskets of one signed paper. They are approved together, and rejected one by one. */
function SignedList({ visit, all }: { readonly visit: MemberVisit; readonly all: readonly Proposal[] }) {
  const { t } = visit;
  const [first, count] = [all[0]!, all.length];
  const title = t('round.paper.waiting', { count });
  if (!isForViewer(visit, first)) return <Waiting visit={visit} title={title} proposal={first} />;
  const approvals = all.map(({ id }, row) => [`each.decisions.${row}.`, `proposalId=${id}&verdict=FOR`]);
  const members = Object.fromEntries(all.map(({ id, enterprise }) => [id, nameOf(visit, enterprise)]));
  return (
    <Card title={title} note={t('decision.from', { name: nameOf(visit, first.proposedBy), day: momentOf(visit, first.proposedAt) })}>
      {first.evidence?.path && <PaperLink href={first.evidence.path}>{t('round.paper.signed')}</PaperLink>}
      <Table
        name={title}
        rows={all}
        pageSize={Infinity}
        isBare
        columns={{
          member: { label: t('round.member'), value: (one) => nameOf(visit, one.enterprise) },
          basket: { label: t('round.basket.title'), cell: (one) => <Changes of={one} />, place: 'full' },
        }}
      />
      <Form mutation="decide" values={Object.fromEntries(approvals)} submit={t('round.paper.approve', { count })} done={t('decision.approved')} />
      <FoldedForm
        title={t('round.paper.reject')}
        mutation="decide"
        values={{ 'decisions.0.verdict': 'AGAINST', list: first.id }}
        submit={t('decision.rejectRequest')}
        look="danger"
        done={t('decision.rejected')}
      >
        <SelectField name="decisions.0.proposalId" label={t('round.member')} options={members} />
        <Field name="decisions.0.reason" label={t('common.reason')} required />
      </FoldedForm>
    </Card>
  );
}

export function RoundDecisions({ visit, all }: { readonly visit: MemberVisit; readonly all: readonly Proposal[] }) {
  const papers = groupBy(
    all.filter(({ kind }) => kind === 'WORD'),
    (one) => JSON.stringify([one.evidence?.path, one.proposedBy?.name, isForViewer(visit, one)]),
  );
  return (
    <>
      {all.filter(({ kind }) => kind !== 'WORD').map((proposal) => (
        <Decision visit={visit} proposal={proposal} title={visit.t('round.invoice.waiting')} />
      ))}
      {[...papers.values()].map((list) => (
        <SignedList visit={visit} all={list} />
      ))}
    </>
  );
}
