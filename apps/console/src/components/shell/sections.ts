// The entries of the navigation, and which of them an association uses.
import type { Answer, Server } from '@jointly/console-contract';
import { graphql, type ResultRow } from '../../api/graphql';
import { unavailableBy } from '../../api/unavailable';
import { hasRole, isOnlyAuditor, keepsBooks, mayAudit, seesMoney, type MemberVisit } from '../../visit';
import type { Section } from './section';

/** An entry with a field here is folded away until the association has the first of its kind. */
const document = graphql(`
  query Sections {
    rounds: orderRounds(first: 1) {
      nodes {
        id
      }
    }
    purchases: bulkPurchases(first: 1) {
      nodes {
        id
      }
    }
    equipment: sharedAssets(first: 1) {
      nodes {
        id
      }
    }
    sales: jointSales(first: 1) {
      nodes {
        id
      }
    }
    campaigns(first: 1) {
      nodes {
        id
      }
    }
    consortia(first: 1) {
      nodes {
        id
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
    marks: qualityMarks(first: 1) {
      nodes {
        id
      }
    }
  }
`);

/**
 * An auditor's permit decides on the entry for money. Asking for the books would be recorded as a look, on every page.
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

type Lists = Readonly<Record<string, { readonly nodes: readonly object[] } | null>>;

interface Entry extends Section {
  readonly isFor?: (visit: MemberVisit, auditsBooks: boolean) => boolean;
}

const isMediator = ({ who }: MemberVisit): boolean => Boolean(who.me?.roles.includes('MEDIATOR'));

/** Whether an auditor sees the books depends on the permit, so the API is asked. */
const hasMoney: Entry['isFor'] = (visit, auditsBooks) => seesMoney(visit) || auditsBooks;

type Cluster = ResultRow<typeof document, 'clusters'>;

/** Every association has a cluster. Planning begins with a second one, a study or a plan, or with a role for it. */
const plansNothing = ({ who }: MemberVisit, [first, second]: readonly Cluster[]): boolean =>
  !second &&
  !first?.study &&
  !first?.plans.length &&
  !who.me?.roles.some((role) => ['CDA', 'COMMISSION', 'PROGRAMME'].includes(role));

const all: readonly Entry[] = [
  { page: 'home', icon: 'home', group: 'start' },
  { page: 'tasks', icon: 'tasks', group: 'start' },
  { page: 'rounds', icon: 'basket', group: 'actions' },
  { page: 'purchases', icon: 'truck', group: 'actions' },
  { page: 'equipment', icon: 'equipment', group: 'actions' },
  { page: 'sales', icon: 'tag', group: 'actions' },
  { page: 'campaigns', icon: 'campaign', group: 'actions' },
  { page: 'consortia', icon: 'building', group: 'actions', also: ['meetings'] },
  { page: 'marks', icon: 'audit', group: 'actions' },
  { page: 'money', icon: 'money', group: 'start', also: ['invoices'], isFor: hasMoney },
  { page: 'members', icon: 'people', group: 'association', isFor: hasRole },
  { page: 'disputes', icon: 'warning', group: 'association', isFor: isMediator },
  { page: 'results', icon: 'chart', group: 'association', isFor: keepsBooks },
  { page: 'clusters', icon: 'flag', group: 'association' },
  { page: 'audit', icon: 'search', group: 'association', isFor: mayAudit },
  { page: 'people', icon: 'settings', group: 'association', isFor: hasRole },
];

/** The entries of the navigation for this viewer. Only those that are among `pages` are offered. */
export async function sectionsFor(visit: MemberVisit, server: Server, pages: readonly string[]): Promise<Section[]> {
  const isAuditor = Boolean(visit.who.me?.roles.includes('AUDITOR'));
  // A list that the viewer may not see is null, and must not keep the page from being shown.
  const { data, errors = [] }: Answer = isOnlyAuditor(visit)
    ? { data: {} }
    : await server.ask(document as unknown as string);
  const access = isAuditor ? (await visit.query(permitDocument)).auditAccess : null;
  // A list whose read model is late is not known, and keeps its entry.
  const late = errors.filter((error) => unavailableBy([error])).map(({ path }) => path?.[0]);
  const lists: Lists = Object.fromEntries(Object.entries(data ?? {}).filter(([page]) => !late.includes(page)));
  const hasNone = (page: string, nodes = lists[page]?.nodes) =>
    nodes && (page === 'clusters' ? plansNothing(visit, nodes as Cluster[]) : nodes.length === 0);
  // An association that has done nothing yet is offered order rounds, with which most begin.
  const isNew = all.every(({ page, group }) => group !== 'actions' || !lists[page]?.nodes.length);
  return all
    .filter(
      ({ page, isFor }) =>
        pages.includes(page) && lists[page] !== null && (isFor?.(visit, access?.actionCount === null) ?? true),
    )
    .map((section) => ({
      ...section,
      limits: access?.isFull === false && access,
      isUnused: hasNone(section.page) && !(isNew && section.page === 'rounds'),
    }));
}

/** Whether the association has begun to use what this entry leads to. Until then, other pages don't speak of it. */
export const uses = ({ sections }: MemberVisit, page: Section['page']): boolean =>
  !sections?.find((section) => section.page === page)?.isUnused;

export const hasLimitedPermit = ({ sections }: MemberVisit): boolean => Boolean(sections?.[0]?.limits);
