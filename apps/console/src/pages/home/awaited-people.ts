// Home shows the coordinator of a new association its first steps. This file finds the steps that depend on other
// people: who has to approve the past actions that were entered, and who has never signed in.
import { uniqBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { loadMissingMembers, loadSignInState, type SignInState } from '../../parts/members/not-signed-in';
import { nameSome } from '../../parts/tasks/approvers';
import { isViewer, type MemberVisit } from '../../visit';

const document = graphql(`
  query AwaitedApprovers {
    proposals(aboutRecords: true, statuses: [OPEN], first: 50) {
      waitsFor {
        id
        name
      }
    }
  }
`);

export interface Step {
  readonly title: string;
  readonly href: string;
  readonly note?: string;
}

/** The step that asks officers to say which member firms they act for. */
export const buildOwnFirmsStep = ({ t, linkTo }: MemberVisit): Step => ({
  title: t('firstSteps.ownFirms'),
  note: t('firstSteps.ownFirmsHelp', { action: t('people.members.officerAsDelegate') }),
  href: linkTo('members'),
});

const mostNames = 3;

export async function loadAwaitedPeople(visit: MemberVisit): Promise<Step[]> {
  const { t, format, linkTo } = visit;
  const state = await loadSignInState(visit);
  const href = linkTo('members', 'signing-in');
  const approvals = await loadApprovalSteps(visit, state);
  // A step about an approval may lead to the officers' links already.
  const officers = approvals.some((step) => step.href === href) ? [] : state.missingOfficers;
  const invitations = officers.map((officer) => ({
    title: t('firstSteps.signIn', { name: format.name(officer) }),
    href,
  }));
  const firstPage = await loadMissingMembers(visit, state);
  const members = firstPage?.nodes ?? [];
  // A member without a contact person may belong to an officer who acts for no firm yet. Until that is entered, nothing
  // keeps the officer from approving their own firm's matters.
  const couldBeOfficersFirm =
    members.some(({ need }) => need === 'PERSON') &&
    state.officers.some(({ id }) => !firstPage?.delegateIds.includes(id));
  const steps = [...(couldBeOfficersFirm ? [buildOwnFirmsStep(visit)] : []), ...approvals, ...invitations];
  if (members.length === 0) return steps;
  const names = members.slice(0, mostNames).map(format.name).join(' · ') + (members.length > mostNames ? ' …' : '');
  const note = t('firstSteps.notSignedIn', { names });
  return [{ title: t('firstSteps.invite'), note, href: linkTo('members', 'invite') }, ...steps];
}

/** One step for each group of people of whom one has to approve. What waits for the viewer is among their tasks. */
async function loadApprovalSteps(visit: MemberVisit, { hasSignedIn }: SignInState): Promise<Step[]> {
  const { t, linkTo, who } = visit;
  const { proposals } = await visit.query(document);
  const steps = (proposals ?? []).flatMap(({ waitsFor }): Step | Step[] => {
    if (waitsFor.length === 0 || waitsFor.some((person) => isViewer(who, person))) return [];
    const signedIn = waitsFor.filter(hasSignedIn);
    const names = nameSome(visit, signedIn.length > 0 ? signedIn : waitsFor);
    const title = t('firstSteps.recordWaits', { names });
    if (signedIn.length > 0) return { title, href: linkTo('recorded') };
    return { title, note: t('firstSteps.signInFirst', { names }), href: linkTo('members', 'signing-in') };
  });
  return uniqBy(steps, ({ title }) => title);
}
