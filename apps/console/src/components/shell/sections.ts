// The entries of the navigation, and which of them an association uses.
import type { Answer, Server } from '@jointly/console-contract';
import type { Connection } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import { unavailableBy } from '../../api/unavailable';
import {
  followsClusters,
  hasRole,
  isOnlyAuditor,
  keepsBooks,
  mayAudit,
  seesMoney,
  type MemberVisit,
} from '../../visit';
import type { Section } from './section';

/**
 * Finds out which kinds of joint action the association uses, by loading the beginning of each list. Each list has the
 * name of an entry's page. While the list is empty, that entry is folded away under "More".
 */
const document = graphql(`
  query Sections {
    rounds: orderRounds(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    priceLists(first: 1) {
      nodes {
        id
      }
    }
    purchases: bulkPurchases(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    equipment: sharedAssets(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    sales: jointSales(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    campaigns(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    consortia(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    clusters(first: 2) {
      nodes {
        plans(first: 1) {
          version
        }
        study {
          studiedAt
        }
      }
    }
    recorded: recordedActions(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
    marks: qualityMarks(first: 1) {
      nodes {
        id
      }
      pageInfo {
        hasNextPage
      }
    }
  }
`);

/**
 * An auditor's permit decides whether the entry for money is shown. The permit is loaded instead of the books, because
 * an auditor's access to the books is recorded, and that would happen on every page.
 */
const permitDocument = graphql(`
  query PermitOfSections {
    auditAccess {
      isFull
      actionCount
      start
      end
    }
  }
`);

type Lists = Readonly<Record<string, Partial<Connection<object>> | null>>;

interface Entry extends Section {
  /** Whether this viewer gets the entry. The default is true. `auditsBooks` says that a permit covers the books. */
  readonly isFor?: (visit: MemberVisit, auditsBooks: boolean) => boolean;
}

const isMediator = ({ who }: MemberVisit): boolean => Boolean(who.me?.roles.includes('MEDIATOR'));

/** Whether the viewer gets the entry "Money". An auditor gets it if the permit covers the books. */
const getsMoneyEntry: Entry['isFor'] = (visit, auditsBooks) => seesMoney(visit) || auditsBooks;

type Cluster = ResultRow<typeof document, 'clusters'>;

/** The roles that are about planning. `CDA` is the cluster development agent. */
const planningRoles = ['CDA', 'COMMISSION', 'PROGRAMME'];

/**
 * Whether the entry "Clusters" is unused. Every association has one cluster from the start, so one cluster is no sign
 * of use. The signs are a second cluster, a study, a plan, or a viewer whose role is about planning.
 */
function areClustersUnused({ who }: MemberVisit, [firstCluster, secondCluster]: readonly Cluster[]): boolean {
  const hasSecondCluster = secondCluster !== undefined;
  if (hasSecondCluster) return false;
  const hasStudyOrPlan = Boolean(firstCluster?.study) || Boolean(firstCluster?.plans.length);
  if (hasStudyOrPlan) return false;
  const hasPlanningRole = who.me?.roles.some((role) => planningRoles.includes(role));
  return !hasPlanningRole;
}

const entries: readonly Entry[] = [
  { page: 'home', icon: 'home', group: 'start' },
  { page: 'tasks', icon: 'tasks', group: 'start' },
  { page: 'actions', icon: 'switch', group: 'actions', isFor: (visit) => !isOnlyAuditor(visit) },
  { page: 'rounds', icon: 'basket', group: 'actions' },
  { page: 'purchases', icon: 'truck', group: 'actions' },
  { page: 'equipment', icon: 'equipment', group: 'actions' },
  { page: 'sales', icon: 'tag', group: 'actions' },
  { page: 'campaigns', icon: 'campaign', group: 'actions' },
  { page: 'consortia', icon: 'building', group: 'actions', also: ['meetings'] },
  { page: 'marks', icon: 'audit', group: 'actions' },
  { page: 'recorded', icon: 'clock', group: 'actions', also: ['splits'] },
  { page: 'money', icon: 'money', group: 'start', also: ['invoices'], isFor: getsMoneyEntry },
  { page: 'members', icon: 'people', group: 'association', isFor: hasRole },
  { page: 'disputes', icon: 'warning', group: 'association', isFor: isMediator },
  {
    page: 'results',
    icon: 'chart',
    group: 'association',
    isFor: (visit) => keepsBooks(visit) || followsClusters(visit),
  },
  { page: 'clusters', icon: 'flag', group: 'association' },
  { page: 'audit', icon: 'search', group: 'association', isFor: mayAudit },
  { page: 'people', icon: 'settings', group: 'association', isFor: hasRole },
];

/**
 * Returns the loaded lists, except those that the API can't give for the moment because their read model is late. An
 * entry without a list counts as used.
 */
function withoutLateLists({ data, errors = [] }: Answer): Lists {
  const isTemporary = (error: (typeof errors)[number]) => Boolean(unavailableBy([error]));
  // The path of an error begins with the name of its list, which is the name of a page.
  const latePages = errors.filter(isTemporary).map(({ path }) => path?.[0]);
  return Object.fromEntries(Object.entries(data ?? {}).filter(([page]) => !latePages.includes(page)));
}

/** Whether the association has nothing of an entry's kind. Returns undefined if there is no list for the entry. */
function isUnused(visit: MemberVisit, page: string, lists: Lists): boolean | undefined {
  const nodes = lists[page]?.nodes;
  if (!nodes) return undefined;
  if (page === 'clusters') return areClustersUnused(visit, nodes as Cluster[]);
  // Most associations begin with an order round. So an association without any joint action still sees that entry.
  // So do officers who have imported a price list for their first round.
  if (page === 'rounds' && (!hasAnyAction(lists) || lists['priceLists']?.nodes?.length)) return false;
  // A former member may not see the newest action, so it gets an empty page. Later pages may still have its own.
  return nodes.length === 0 && !lists[page]?.pageInfo?.hasNextPage;
}

const hasAnyAction = (lists: Lists): boolean =>
  entries.some(({ page, group }) => group === 'actions' && page !== 'recorded' && lists[page]?.nodes?.length);

/** An agent or the agency without a firm works with results and plans, so these come first. */
function chooseGroup(visit: MemberVisit, { page, group }: Entry): Section['group'] {
  const isOwnWork = followsClusters(visit) && !visit.firm && (page === 'results' || page === 'clusters');
  return isOwnWork ? 'start' : group;
}

/** The entries of the navigation for this viewer. Only those that are among `pages` are offered. */
export async function sectionsFor(visit: MemberVisit, server: Server, pages: readonly string[]): Promise<Section[]> {
  const isAuditor = Boolean(visit.who.me?.roles.includes('AUDITOR'));
  // A list that the viewer may not see is null, and must not keep the page from being shown.
  const answer: Answer = isOnlyAuditor(visit) ? { data: {} } : await server.ask(document as unknown as string);
  const access = isAuditor ? (await visit.query(permitDocument)).auditAccess : null;
  const lists = withoutLateLists(answer);
  // `actionCount` is null if the permit covers all joint actions. Only such a permit covers the books.
  const auditsBooks = access?.actionCount === null;
  const isPermitLimited = access?.isFull === false;
  const limits = isPermitLimited ? access : false;
  const isOffered = ({ page, isFor }: Entry): boolean => {
    const isListWithheld = lists[page] === null;
    if (!pages.includes(page) || isListWithheld) return false;
    return isFor ? isFor(visit, auditsBooks) : true;
  };
  return entries.filter(isOffered).map((entry) => ({
    ...entry,
    group: chooseGroup(visit, entry),
    limits,
    isUnused: isUnused(visit, entry.page, lists),
  }));
}

/** Whether the association has begun to use a feature, such as `sales`. Until then, other pages don't mention it. */
export const uses = ({ sections }: MemberVisit, page: Section['page']): boolean =>
  !sections?.find((section) => section.page === page)?.isUnused;

/** Whether the viewer's audit permit is limited. All entries have the same `limits`, so the first entry is read. */
export const hasLimitedPermit = ({ sections }: MemberVisit): boolean => Boolean(sections?.[0]?.limits);

/** The period of an auditor's permit, once it has ended. Machines, consortia and marks are shown as they were then. */
export function findAuditedPeriod(visit: MemberVisit) {
  const { start, end } = visit.sections?.[0]?.limits || {};
  return end && end <= visit.format.now && isOnlyAuditor(visit) ? { start, end } : undefined;
}
