// Finds members, suppliers and joint actions in the lists that the viewer may read.
import { compact, flatMapAsync, mapAsync } from 'es-toolkit';
import { makeMemberReference } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { isIdOf, type Money } from '@jointly/kernel';
import { wholeList, type RecordedActionDocument } from '@jointly/read-models';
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

/**
 * Loads all enterprises and suppliers, without a check of the viewer's rights. Duplicates that were merged into a
 * member are included, since they keep their accounts.
 */
export async function loadParties(models: ReadModels): Promise<Party[]> {
  const { directory } = models;
  const { entries: listedEnterprises } = await directory.enterprises(wholeList);
  const mergedDuplicates = await directory.enterprisesById(
    listedEnterprises.flatMap(({ duplicateIds }) => duplicateIds ?? []),
  );
  const { entries: allSuppliers } = await directory.suppliers(wholeList);
  return [...listedEnterprises, ...mergedDuplicates, ...allSuppliers].map(({ id, name: sealedName }) => {
    const name = models.name(sealedName);
    return { id, name: toFindable({ names: [name] }), isErased: name === null };
  });
}

/** Something that the viewer may read, with the texts and keys by which a search finds it. */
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
    const { id, memberNumber } = document;
    const codes = [makeMemberReference(id)];
    return { group: 'MEMBERS', document, found: toFindable({ names, numbers: [memberNumber], memberNumber, codes }) };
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

/**
 * Returns the suppliers' invoices by which a joint action is found. An invoice that waits for approval is on no account
 * yet, so the search can find it only through its joint action.
 */
async function loadInvoices(viewer: Viewer, action: Listed & { invoices?: Invoices | null }, models: ReadModels) {
  const isRunningPurchase = isIdOf(action.id, 'bulkPurchase') && ['RUNNING', 'SETTLING'].includes(stageOf(action));
  const listedInvoices = action.invoices ?? [];
  if (!isRunningPurchase) return listedInvoices;
  const { seesTotals } = await viewer.withRightsIn(action.id);
  if (!seesTotals) return listedInvoices;
  const purchase = await models.bulkPurchases.purchase(action.id);
  return purchase?.invoices ?? [];
}

const isRecord = (action: Listed): action is RecordedActionDocument => isIdOf(action.id, 'recordedAction');

/** A record may post nothing, so its invoice and an unregistered party can be found only through it. */
function toRecordCandidate(document: RecordedActionDocument): Candidate {
  const { title, partyName, reference, total } = document;
  const texts = { names: compact([title, partyName]), numbers: compact([reference]), amounts: compact([total]) };
  return { group: 'JOINT_ACTIONS', document, found: toFindable(texts) };
}

/**
 * Lists the joint actions and quality marks. The viewer's audit permit is ignored here, since each search would
 * otherwise be recorded as an auditor's look at every joint action.
 */
async function listJointActions({ person }: Viewer, models: ReadModels): Promise<Candidate[]> {
  const viewer = await Viewer.of(person, models, { ignoresPermit: true });
  const lists = [...kinds().map(({ list }) => list), markList];
  const actions = await flatMapAsync(lists, async (list) => [
    ...((await list.answer(viewer, everything, models)).nodes as readonly Listed[]),
  ]);
  return mapAsync(actions, async (document) => {
    if (isRecord(document)) return toRecordCandidate(document);
    const invoices = await loadInvoices(viewer, document, models);
    const numbers = invoices.map(({ number }) => number);
    const amounts = invoices.map(({ total }) => total);
    return { group: 'JOINT_ACTIONS', document, found: toFindable({ names: [document.title], numbers, amounts }) };
  });
}

/** Returns a hit for each member, supplier and joint action that matches the terms and that the viewer may see. */
export async function findNamed(viewer: Viewer, terms: readonly Term[], models: ReadModels): Promise<Hit[]> {
  const candidates = await flatMapAsync([listMembers, listSuppliers, listJointActions], (list) => list(viewer, models));
  const matches = candidates.filter(({ found }) => rank(terms, found) > 0);
  // Auditors and former members have a `limit` on what they may open. It is applied here, so that the number of hits
  // does not include what is closed to them.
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
