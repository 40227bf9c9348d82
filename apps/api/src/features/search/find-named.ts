// Finds members, suppliers and joint actions in the lists that the viewer may read.
import { flatMapAsync, mapAsync } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import type { Money } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { Fault } from '../../core/http/fault';
import { filterAsync } from '../../core/queries/filter-async';
import { findPart } from '../../core/rights/taking-part';
import { Viewer } from '../../core/rights/viewer';
import type { Listed } from '../joint-actions/kind';
import { kinds, stageOf } from '../joint-actions/kinds';
import { loadDelegateNames } from '../parties/delegates';
import { enterprises } from '../parties/enterprise-list.fields';
import { suppliers } from '../parties/supplier.fields';
import { markList } from '../quality-mark/mark.fields';
import type { Group, Hit } from './hits';
import { rank, toFindable, type Findable, type Term } from './terms';

const everything = { first: wholeList.first };

/** An enterprise or a supplier that can have an account. */
export interface Party {
  readonly id: string;
  readonly name: Findable;
  readonly isErased: boolean;
}

/** All parties, whoever may see them. Duplicates that were joined to a member keep their accounts. */
export async function loadParties(models: ReadModels): Promise<Party[]> {
  const { directory } = models;
  const { entries: listed } = await directory.enterprises(wholeList);
  const joined = await directory.enterprisesById(listed.flatMap(({ duplicateIds }) => duplicateIds ?? []));
  const { entries: allSuppliers } = await directory.suppliers(wholeList);
  return [...listed, ...joined, ...allSuppliers].map(({ id, name: sealedName }) => {
    const name = models.name(sealedName);
    return { id, name: toFindable({ names: [name] }), isErased: name === null };
  });
}

interface Candidate {
  readonly group: Group;
  readonly document: { readonly id: string; readonly since: number };
  readonly found: Findable;
}

async function listMembers(viewer: Viewer, models: ReadModels): Promise<Candidate[]> {
  const { nodes } = await enterprises.answer(viewer, everything, models);
  const delegates = viewer.seesMembers ? await loadDelegateNames(models) : undefined;
  return nodes.map((document) => {
    const names = [models.name(document.name), ...(delegates?.get(document.id) ?? [])];
    return { group: 'MEMBERS', document, found: toFindable({ names, numbers: [document.memberNumber] }) };
  });
}

async function listSuppliers(viewer: Viewer, models: ReadModels): Promise<Candidate[]> {
  const page = await suppliers.answer(viewer, everything, models).catch((error: unknown) => {
    if (error instanceof Fault && error.code === 'FORBIDDEN') return { nodes: [] };
    throw error;
  });
  return page.nodes.map((document) => ({
    group: 'SUPPLIERS',
    document,
    found: toFindable({ names: [models.name(document.name)] }),
  }));
}

type Invoices = readonly { readonly number: string; readonly total: Money }[];

/** A supplier's invoice that waits for approval is on no account yet, so it leads to its joint action. */
async function loadInvoices(viewer: Viewer, action: Listed & { invoices?: Invoices | null }, models: ReadModels) {
  const isRunningPurchase = action.id.startsWith('purchase_') && ['RUNNING', 'SETTLING'].includes(stageOf(action));
  if (!isRunningPurchase || !(await viewer.withRightsIn(action.id)).seesTotals) return action.invoices ?? [];
  return (await models.bulkPurchases.purchase(action.id))?.invoices ?? [];
}

/** Titles are read without an audit permit. Otherwise each search would be recorded as a look at every joint action. */
async function listJointActions({ person }: Viewer, models: ReadModels): Promise<Candidate[]> {
  const viewer = await Viewer.of(person, models, { ignoresPermit: true });
  const lists = [...kinds().map(({ list }) => list), markList];
  const actions = await flatMapAsync(lists, async (list) => [
    ...((await list.answer(viewer, everything, models)).nodes as readonly Listed[]),
  ]);
  return mapAsync(actions, async (document) => {
    const invoices = await loadInvoices(viewer, document, models);
    const numbers = invoices.map(({ number }) => number);
    const amounts = invoices.map(({ total }) => total);
    return { group: 'JOINT_ACTIONS', document, found: toFindable({ names: [document.title], numbers, amounts }) };
  });
}

/** What is closed to an auditor or a former member is left out here, so that no count includes it. */
export async function findNamed(viewer: Viewer, terms: readonly Term[], models: ReadModels): Promise<Hit[]> {
  const candidates = await flatMapAsync([listMembers, listSuppliers, listJointActions], (list) => list(viewer, models));
  const matches = candidates.filter(({ found }) => rank(terms, found) > 0);
  const { limit } = await findPart(viewer, models);
  const visibleMatches = limit ? await filterAsync(matches, ({ document }) => limit.opens(document)) : matches;
  return visibleMatches.map(({ group, document: { id, since }, found }) => ({
    group,
    subjectId: id,
    isSeenAsMember: false,
    rank: rank(terms, found),
    since,
  }));
}
