import type { ResultOf } from 'gql.tada';
import { countBy, maxBy, uniqBy } from 'es-toolkit';
import { days, millisecondsBetween } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { present, Task, TaskCard } from '../../components';
import { isClosed, isCoordinator, useVisit, type MemberVisit } from '../../visit';
import { buildOwnFirmsStep, loadAwaitedPeople, type Step } from './awaited-people';
import { listCurrentRoles } from '../../parts/members/current-roles';

/**
 * Asks what the association has set up already. `recordedActions` are past actions that were entered afterwards.
 * `standing` has any action that was not called off, and `underWay` one that is run here and has gone ahead.
 */
const document = graphql(`
  query FirstSteps {
    enterprises(first: 1, membership: MEMBER) {
      totalCount
    }
    association {
      foundedAt
      roles {
        role
        awaits
        end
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
    suppliers(first: 100, isBuyer: false) {
      nodes {
        status
      }
    }
    recordedActions(first: 20) {
      nodes {
        kind
        phase
      }
    }
    underWay: jointActions(first: 1, stages: [RUNNING, SETTLING, CLOSED], withoutRecords: true) {
      nodes {
        id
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

type Setup = ResultOf<typeof document>;

/**
 * What a coordinator still has to set up in a new association. Each step links to its page, and disappears when it is
 * done.
 */
export async function loadFirstSteps(visit: MemberVisit): Promise<readonly Step[]> {
  if (!isCoordinator(visit) || isClosed(visit)) return [];
  const setup = await visit.query(document);
  const steps = [
    ...listStepsToFigures(visit, setup),
    ...(isEstablished(visit, setup) ? [] : await loadAwaitedPeople(visit)),
    ...listLaterSteps(visit, setup),
    ...listMissingContacts(visit, setup),
  ];
  return uniqBy(steps, ({ title, href }) => `${title} ${href}`);
}

const daysAsNewGroup = 30;

/**
 * Some members never sign in, and some groups only record what they have done. So Home stops asking a group that is at
 * work and no longer new.
 */
function isEstablished({ format }: MemberVisit, { association, underWay, recordedActions }: Setup): boolean {
  const isAtWork = Boolean(underWay?.nodes.length) || recordedActions?.nodes.some(({ phase }) => phase === 'RECORDED');
  if (!association || !isAtWork) return false;
  return millisecondsBetween(association.foundedAt, format.now) > days(daysAsNewGroup);
}

/** What one person can do alone to see the first figures. */
function listStepsToFigures({ t, linkTo }: MemberVisit, { enterprises, standing }: Setup): Step[] {
  if (!enterprises?.totalCount)
    return [
      { title: t('firstSteps.invite'), note: t('firstSteps.inviteHelp'), href: linkTo('members', 'invite') },
      { title: t('firstSteps.members'), href: linkTo('members', 'names') },
    ];
  if (standing?.nodes.length) return [];
  return [
    { title: t('firstSteps.record'), href: linkTo('recorded', 'new') },
    { title: t('firstSteps.recordList'), href: linkTo('recorded', 'import') },
  ];
}

/** For each kind of past action, the page on which the group starts the next one of that kind. */
const nextPaths = {
  PURCHASE: ['rounds'],
  SALE: ['sales', 'new'],
  CAMPAIGN: ['campaigns', 'new'],
  MACHINE: ['equipment', 'new'],
} as const;

/** The kind that the group has recorded most often. Without records, it is taken to buy together. */
function findUsualKind({ recordedActions }: Setup): keyof typeof nextPaths {
  const records = (recordedActions?.nodes ?? []).filter(({ phase }) => phase === 'WAITING' || phase === 'RECORDED');
  const counts = countBy(records, ({ kind }) => kind);
  return maxBy(records, ({ kind }) => counts[kind])?.kind ?? 'PURCHASE';
}

function listLaterSteps(visit: MemberVisit, setup: Setup): Step[] {
  const { t, linkTo, who } = visit;
  // `awaits` is set while a role waits for a second person's approval. Until then, the role has no effect.
  const confirmedRoles = listCurrentRoles(visit, setup.association).filter(({ awaits }) => !awaits);
  const officers = new Set(confirmedRoles.flatMap(({ person }) => person?.id ?? []));
  // These steps lead to the first joint action that is run here, which needs members.
  const isPreparing =
    Boolean(setup.enterprises?.totalCount) && !setup.jointActions?.nodes.length && !isEstablished(visit, setup);
  const hasOwnFirm = Boolean(who.me?.enterprises.length);
  const hasFirstAction = Boolean(setup.standing?.nodes.length);
  const kind = findUsualKind(setup);
  const needsSupplier = kind === 'PURCHASE' && !setup.suppliers?.nodes.some(({ status }) => status === 'ACTIVE');
  const hasPaymentAccount = Boolean(who.association?.paymentAccount ?? setup.association?.proposedPaymentAccount);
  const preparations = [
    hasFirstAction && { title: t('firstSteps.recordMore'), href: linkTo('recorded') },
    !hasOwnFirm && buildOwnFirmsStep(visit),
    needsSupplier && { title: t('common.addSupplier'), href: linkTo('members', 'suppliers') },
    { title: t(`firstSteps.next.${kind}`), href: linkTo(...nextPaths[kind]) },
  ];
  return present([
    officers.size < 2 && { title: t('firstSteps.officers'), href: linkTo('people') },
    ...(isPreparing ? preparations : []),
    !hasPaymentAccount && { title: t('firstSteps.account'), href: linkTo('money', 'details') },
  ]);
}

/**
 * A step for each coordinator or treasurer whom no message reaches. Such an officer hears of no task, and others wait
 * for their approvals.
 */
function listMissingContacts(visit: MemberVisit, { association, myMessages }: Setup): Step[] {
  const { t, linkTo } = visit;
  // `offered` has the channels by which the server can send messages: PHONE, EMAIL or both.
  const channels = myMessages?.offered ?? [];
  if (channels.length === 0) return [];
  // The step's text names the only channel, or both.
  const channelsTextKey = channels.length > 1 ? 'BOTH' : String(channels[0]);
  const roles = listCurrentRoles(visit, association).filter(
    ({ role }) => role === 'COORDINATOR' || role === 'TREASURER',
  );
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
      {steps.map(({ title, href, note }) => (
        <Task title={title} href={href} note={note} icon="add" />
      ))}
    </TaskCard>
  );
}
