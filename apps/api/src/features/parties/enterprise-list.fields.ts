// The query for the list of enterprises, with its sort orders and filters.
import { ID } from '@nestjs/graphql';
import {
  accounts,
  directory,
  enterpriseShape,
  facts,
  membershipSchema,
  wholeList,
  type EnterpriseDocument,
} from '@jointly/read-models';
import { memberNumberFinder } from '@jointly/tables';
import type { ReadModels } from '@jointly/installation';
import { addUpResults, type ResultRow } from '@jointly/indicators';
import { groupBy, ifSet, type Instant } from '@jointly/kernel';
import { OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { forbidden } from '../../core/http/fault';
import { type PageArgs, SortedPageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { matchesSearch, matchingPage } from '../../core/lists/search';
import { sortedPage, type Order } from '../../core/lists/sorting';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { loadDelegateNames } from './delegates';
import { requireLatest } from '../../core/queries/stopped-models';
import { orderMembersByName } from '../../core/lists/by-member';
import { DateTime } from '../../core/graphql/types/scalars';

export const enterpriseOrders = {
  REGISTERED: 'By when they were registered.',
  NAME: 'By name, in the alphabet of the association’s language.',
  OWED: 'By what they owe the association. Only for coordinators and treasurers.',
  ACTIONS:
    'By the number of joint actions in which they did something, as in `results`. Only for coordinators and treasurers.',
  TOOK_PART: 'By the number of joint actions in which they met an obligation. Only for coordinators and treasurers.',
  SAVED: 'By what they saved or gained, as in `results`. Only for coordinators and treasurers.',
  RELIABILITY: 'By the expected share of kept obligations. Only for coordinators and treasurers.',
};

const enterpriseFilters = {
  OWING: 'They owe the association something.',
  OVERDUE: 'They owe something that is overdue.',
  IDLE: 'They have never done anything in a joint action, such as getting goods or using a machine.',
  NOT_TAKEN_PART: 'They have never met an obligation in a joint action.',
};

const EnterpriseFilter = enumType('EnterpriseFilter', 'What is true of some enterprises.', enterpriseFilters);

const EnterpriseOrder = enumType('EnterpriseOrder', 'An order of enterprises.', enterpriseOrders);

class EnterprisesArgs extends SortedPageArgs {
  @OptionalArg(EnterpriseOrder, 'The order. Absent for the order of registration.')
  orderBy?: keyof typeof enterpriseOrders | null;

  @OptionalArg(DateTime, 'For the order SAVED: the first moment that counts. Absent for all times.')
  periodStartsAt?: Instant | null;

  @OptionalArg(EnterpriseFilter, 'Only those of which this is true. For coordinators and treasurers.')
  only?: keyof typeof enterpriseFilters | null;

  @OptionalArg(ID, 'Only those of this cluster.')
  clusterId?: string | null;

  @OptionalArg(membershipSchema, 'Only those with this membership.')
  membership?: EnterpriseDocument['membership'] | null;

  @SearchArg(
    'Only those with this in their name, whatever the case and the accents. With `orderBy`, coordinators and treasurers also find members by who speaks for them.',
  )
  search?: string | null;

  @OptionalArg(Boolean, 'True if `search` also finds an enterprise by its whole member number.')
  searchesNumbers?: boolean | null;

  @OptionalArg(Boolean, 'True for the order of names.')
  byName?: boolean | null;
}

/** @throws Fault FORBIDDEN */
export const enterprises = defineField('Query', 'enterprises', {
  description: 'The enterprises in an association’s register.',
  type: connectionType(enterpriseShape),
  args: EnterprisesArgs,
  waitsFor: [directory],
  async answer(viewer, args, models): Promise<Connection<EnterpriseDocument>> {
    const { clusterId, membership, search, byName, orderBy, only } = args;
    if (byName || orderBy || only) return readSortedEnterprises(viewer, args, models);
    const filter = { ...(clusterId && { clusterId }), ...ifSet({ membership }) };
    const list = async (page: PageArgs) =>
      pageToConnection(await models.directory.enterprises(pageRequest(page), filter));
    return search
      ? matchingPage(list, args, (entry) => matchesSearch(search, models.name(entry.name)) || hasNumber(entry, args))
      : list(args);
  },
});

const hasNumber = (enterprise: EnterpriseDocument, { search, searchesNumbers }: EnterprisesArgs): boolean =>
  Boolean(searchesNumbers) && memberNumberFinder([enterprise])(search ?? '').length > 0;

/** Filters and sorts all enterprises in memory, since names are encrypted and figures come from other read models. */
async function readSortedEnterprises(viewer: Viewer, args: EnterprisesArgs, models: ReadModels) {
  const { clusterId, membership, search, only } = args;
  const { entries } = await models.directory.enterprises(wholeList);
  const delegates = search && viewer.seesMembers ? await loadDelegateNames(models) : undefined;
  const figures = only && (await loadFigures(viewer, only, models));
  const matchesFigure = ({ id }: EnterpriseDocument): boolean => {
    if (!figures) return true;
    const hasFigure = Boolean(figures.get(id));
    // OWING and OVERDUE keep the members whose figure is not zero. IDLE and NOT_TAKEN_PART keep those whose figure is
    // zero or missing.
    return only === 'OWING' || only === 'OVERDUE' ? hasFigure : !hasFigure;
  };
  const matchesName = (enterprise: EnterpriseDocument): boolean => {
    if (!search || hasNumber(enterprise, args)) return true;
    const names = [models.name(enterprise.name), ...(delegates?.get(enterprise.id) ?? [])];
    return names.some((name) => matchesSearch(search, name));
  };
  const matches = entries
    .filter((enterprise) => !clusterId || enterprise.clusterId === clusterId)
    .filter((enterprise) => !membership || enterprise.membership === membership)
    .filter(matchesFigure)
    .filter(matchesName);
  return sortedPage(matches, await chooseOrder(viewer, args, entries, models), args);
}

async function chooseOrder(
  viewer: Viewer,
  args: EnterprisesArgs,
  entries: readonly EnterpriseDocument[],
  models: ReadModels,
): Promise<Order<EnterpriseDocument>> {
  const order = args.orderBy ?? (args.byName ? 'NAME' : 'REGISTERED');
  if (order === 'REGISTERED') return { keyOf: ({ since }) => since };
  if (order === 'NAME') return orderMembersByName(entries, args, models);
  const figures = await loadFigures(viewer, order, models, args.periodStartsAt);
  return { keyOf: ({ id }) => figures.get(id) ?? (order === 'RELIABILITY' ? null : 0) };
}

type Figure = keyof typeof enterpriseFilters | Exclude<keyof typeof enterpriseOrders, 'REGISTERED' | 'NAME'>;

/**
 * Loads one figure of each member, by the member's id. Sorting or filtering by a figure reveals it, so the viewer needs
 * the right to see all members' figures.
 */
async function loadFigures(
  viewer: Viewer,
  figure: Figure,
  models: ReadModels,
  start?: Instant | null,
): Promise<Map<string, number | null>> {
  if (!viewer.seesMembers)
    throw forbidden('Only coordinators and treasurers can sort or filter members by their figures.');
  await requireLatest([accounts, facts], models);
  if (figure === 'RELIABILITY') {
    const expected = Object.entries(await models.indicators.expectedOfAll());
    return new Map(expected.map(([enterpriseId, share]) => [enterpriseId, toMillionths(share)]));
  }
  if (figure === 'SAVED') return loadResults(({ saved }) => saved.minor, models, start);
  if (figure === 'ACTIONS' || figure === 'IDLE') return loadResults(({ actions }) => actions, models);
  if (figure === 'TOOK_PART' || figure === 'NOT_TAKEN_PART') {
    const { members } = (await models.indicators.participation()).figure;
    return new Map(members.map(({ enterpriseId, tookPart }) => [enterpriseId, tookPart]));
  }
  const debts = await models.accounts.owed(models.clock.now());
  return new Map(debts.map(({ party, open, overdue }) => [party, figure === 'OVERDUE' ? overdue : open]));
}

async function loadResults(figureOf: (row: ResultRow) => number, models: ReadModels, start?: Instant | null) {
  const { currency } = await requireAssociation(models);
  const countedLines = (await models.results.lines()).filter(({ at }) => !start || at >= start);
  const byMember = groupBy(countedLines, ({ enterprise }) => enterprise ?? '');
  return new Map([...byMember].map(([id, lines]) => [id, figureOf(addUpResults(lines, currency))]));
}

/** Turns a share such as "0.75" into a whole number that serves as a sort key. */
const toMillionths = (share: string | null): number | null => (share === null ? null : Math.round(Number(share) * 1e6));
