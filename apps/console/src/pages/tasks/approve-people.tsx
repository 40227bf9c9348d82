// The approval cards for proposals about people, such as a new role. One person enters them, and another approves.
import { orThrow } from '@jointly/kernel';
import { partition } from 'es-toolkit';
import { unlessWithheld } from '../../api/withheld';
import { Form, Hidden } from '../../components';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { toSingleRequest } from '../../parts/approvals/approval-card';
import { ApproveTogether, groupEnteredTogether, type Proposal } from '../../parts/approvals/decisions';
import type { Sheet } from '../../parts/approvals/approve-codes';
import type { ApprovalRequest } from '../../parts/approvals/queue';
import type { Named } from '../../parts/pickers/parties';

type PersonProposal = Proposal & {
  readonly person: Named | null;
  /** How many proposals were entered from the same signed paper, and how many of them are undecided. */
  readonly samePaper: { readonly total: number; readonly open: number } | null;
};

const kindsAboutPeople = ['MANDATE', 'ROLE', 'LOGIN', 'CONTACT', 'CORRECTION'] as const;

export const isAboutPerson = ({ kind }: Pick<Proposal, 'kind'>): boolean =>
  kindsAboutPeople.some((personKind) => personKind === kind);

interface PeopleProps {
  readonly proposals: readonly PersonProposal[];
  /** Each sheet lists people who have got a sign-in code or will get one. */
  readonly sheets: readonly Sheet[];
}

/** New delegates, roles, logins, names and contacts. Those that were entered together are approved together. */
export function listRequestsAboutPeople(visit: MemberVisit, { proposals, sheets }: PeopleProps): ApprovalRequest[] {
  // Only a card can ask the approver for a person's login, so a list that needs one is split into cards.
  const needsLogin = visit.refused?.reasons.some(({ code }) => code === 'SIGNS_IN_OTHERWISE');
  const groups = needsLogin ? proposals.map((proposal) => [proposal]) : groupEnteredTogether(proposals);
  return groups.map((group) => {
    const first = orThrow(group[0], 'the first proposal of a group');
    const kind = first.kind as (typeof kindsAboutPeople)[number];
    const codesForm = kind === 'ROLE' && keepsBooks(visit) && <CodesFirst proposals={group} sheets={sheets} />;
    if (group.length === 1) return toSingleRequest(visit, first, codesForm);
    const title = visit.t(`people.confirm.kinds.${kind}`, { count: group.length });
    const card = (
      <ApproveTogether
        all={putOwnHandoverLast(visit, group)}
        title={title}
        progress={unlessWithheld(() => first.samePaper)}
        nameOf={(proposal) => (proposal.person ?? proposal.supplier ?? proposal.enterprise)?.name}
      >
        {codesForm}
      </ApproveTogether>
    );
    return { proposals: group, title, card };
  });
}

/**
 * Moves a proposal that hands the viewer's own role to somebody else to the end. Rows are approved in order, and the
 * viewer may not approve the rest without the role.
 */
function putOwnHandoverLast({ who }: MemberVisit, proposals: readonly PersonProposal[]): PersonProposal[] {
  const replacesViewer = ({ changes }: PersonProposal): boolean =>
    changes?.find(({ field }) => field === 'predecessorId')?.after[0]?.text === who.me?.person?.name;
  const [ownHandovers, otherProposals] = partition(proposals, replacesViewer);
  return [...otherProposals, ...ownHandovers];
}

/**
 * Asks for sign-in codes for new officers before their roles are confirmed. Two officers each send one half of a code.
 * An officer who hands over their role can't send a half once the handover is confirmed.
 */
function CodesFirst({ proposals, sheets }: PeopleProps) {
  const { t, format, linkTo } = useMemberVisit();
  const peopleWithCode = new Set(sheets.flatMap(({ persons }) => persons.map(({ id }) => id)));
  const newOfficers = proposals.flatMap(({ person }) => person ?? []);
  const officersWithoutCode = newOfficers.filter(({ id }) => !peopleWithCode.has(id));
  if (officersWithoutCode.length === 0) return null;
  const isHandover = proposals.some(({ changes }) => changes?.some(({ field }) => field === 'predecessorId'));
  const names = format.list(officersWithoutCode.map(format.name));
  return (
    <Form mutation="prepareSignInSheet" then={linkTo('people', 'codes')} submit={t('people.codes.submit')} look="plain">
      {officersWithoutCode.map(({ id }) => (
        <Hidden values={{ personIds: id }} />
      ))}
      <small>{t(isHandover ? 'people.confirm.codeFirst' : 'people.confirm.codeNeeded', { names })}</small>
    </Form>
  );
}
