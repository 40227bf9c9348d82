import type { ResultOf } from 'gql.tada';
import { uniqBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Task, TaskCard } from '../../components';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';

/** Asks what the association has set up already. */
const document = graphql(`
  query FirstSteps {
    enterprises(first: 1, membership: MEMBER) {
      totalCount
    }
    association {
      roles {
        role
        awaits
        person {
          id
          name
          phone
          email
          newPhone
          newEmail
        }
      }
      proposedPaymentAccount {
        id
      }
    }
    myMessages {
      offered
    }
    suppliers(first: 100) {
      pageInfo {
        hasNextPage
      }
      nodes {
        status
      }
    }
    recordedActions(first: 1) {
      nodes {
        phase
      }
    }
    standing: jointActions(first: 1, stages: [PREPARING, GATHERING, RUNNING, SETTLING, CLOSED]) {
      nodes {
        id
      }
    }
    jointActions(first: 1, withoutRecords: true) {
      nodes {
        id
      }
    }
  }
`);

interface Step {
  readonly title: string;
  readonly href: string;
}

/**
 * What a coordinator still has to set up in a new association. Each step links to its page, and disappears when it is
 * done.
 */
export async function loadFirstSteps(visit: MemberVisit): Promise<readonly Step[]> {
  const { t, linkTo, query, who } = visit;
  if (!isCoordinator(visit)) return [];
  const setup = await query(document);
  // `awaits` is set while a role waits for a second person's approval. Until then, the role has no effect.
  const confirmedRoles = setup.association?.roles.filter(({ awaits }) => !awaits) ?? [];
  const officers = new Set(confirmedRoles.flatMap(({ person }) => person?.id ?? []));
  const hasMembers = Boolean(setup.enterprises?.totalCount);
  const hasOwnFirm = Boolean(who.me?.enterprises.length);
  const hasJointAction = Boolean(setup.jointActions?.nodes.length);
  const hasStandingAction = Boolean(setup.standing?.nodes.length);
  const hasSupplier = setup.suppliers?.nodes.some(({ status }) => status === 'ACTIVE');
  const hasPaymentAccount = Boolean(who.association?.paymentAccount ?? setup.association?.proposedPaymentAccount);
  const steps = [
    { isDone: hasMembers, title: t('firstSteps.members'), href: linkTo('members', 'import') },
    { isDone: hasStandingAction, title: t('firstSteps.record'), href: linkTo('recorded', 'new') },
    { isDone: hasStandingAction, title: t('firstSteps.recordList'), href: linkTo('recorded', 'import') },
    {
      isDone: !hasStandingAction || hasJointAction,
      title: t(
        setup.recordedActions?.nodes[0]?.phase === 'WAITING' ? 'firstSteps.recordWaits' : 'firstSteps.recordMore',
      ),
      href: linkTo('recorded'),
    },
    { isDone: officers.size > 1, title: t('firstSteps.officers'), href: linkTo('people') },
    // An officer may have no firm, so this step also ends with the first joint action that is run here.
    {
      isDone: !hasMembers || hasOwnFirm || hasJointAction,
      title: t('firstSteps.ownFirms'),
      href: linkTo('members'),
    },
    { isDone: hasSupplier, title: t('common.addSupplier'), href: linkTo('members', 'suppliers') },
    { isDone: hasJointAction, title: t('firstSteps.round'), href: linkTo('rounds') },
    { isDone: hasPaymentAccount, title: t('firstSteps.account'), href: linkTo('money', 'details') },
  ];
  return [...steps.filter(({ isDone }) => !isDone), ...listMissingContacts(visit, setup)];
}

/**
 * A step for each coordinator or treasurer whom no message reaches. Such an officer hears of no task, and others wait
 * for their approvals.
 */
function listMissingContacts(
  { t, linkTo }: MemberVisit,
  { association, myMessages }: ResultOf<typeof document>,
): Step[] {
  // `offered` has the channels by which the server can send messages: PHONE, EMAIL or both.
  const channels = myMessages?.offered ?? [];
  if (channels.length === 0) return [];
  // The step's text names the only channel, or both.
  const channelsTextKey = channels.length > 1 ? 'BOTH' : String(channels[0]);
  const roles = (association?.roles ?? []).filter(({ role }) => role === 'COORDINATOR' || role === 'TREASURER');
  const officers = roles.flatMap(({ person }) => person ?? []);
  const steps: Step[] = [];
  for (const { id, name, phone, email, newPhone, newEmail } of uniqBy(officers, (officer) => officer.id)) {
    const contacts = { PHONE: phone ?? newPhone, EMAIL: email ?? newEmail };
    const isReachable = channels.some((channel) => contacts[channel]);
    if (name && !isReachable)
      steps.push({ title: t('firstSteps.contact', { name, ways: channelsTextKey }), href: linkTo('members', id) });
  }
  return steps;
}

export function FirstSteps({ steps }: { readonly steps: readonly Step[] }) {
  const { t } = useVisit();
  return (
    <TaskCard title={t('firstSteps.title')} count={steps.length} empty={false}>
      {steps.map(({ title, href }) => (
        <Task title={title} href={href} icon="add" />
      ))}
    </TaskCard>
  );
}
