// Filters the answers for two kinds of people who may read only a part of an association's data. An auditor sees what
// their permit covers. The delegate of a former member sees what that enterprise took part in. A document that such a
// person may see is called "open", and any other is "closed".
import { mapAsync } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { isIdOf, kindOfId, latest, type EnterpriseId, type Instant } from '@jointly/kernel';
import { facts, listConcerned, recordedActions, type EnterpriseDocument } from '@jointly/read-models';
import type { Connection } from '../graphql/types/connection';
import { forbidden } from '../http/fault';
import { filterAsync } from '../queries/filter-async';
import { loadEnterprise } from '../queries/states';
import { actionStream } from './permit';
import type { Viewer } from './viewer';
import { eventAt } from '../queries/event-at';
import { loadPermittedScope } from './late-entries';
import { isFull } from './inspect';
import { isLasting } from './sight';
import { requireLatest } from '../queries/stopped-models';

type Document = Readonly<Record<string, unknown>>;

export interface Limit {
  /** Whether the person may see this document. */
  readonly opens: (document: Document) => Promise<boolean>;
  /** Whether a list of such documents may have closed ones on other pages, which its own total would include. */
  readonly thinsOut: (document: Document) => boolean;
  /** Whether a question may be asked with these arguments. */
  readonly allows?: (args: object) => Promise<boolean>;
  /** The message of the FORBIDDEN error for a closed document or question. */
  readonly message: string;
}

const isAction = (document: Document): boolean => 'title' in document && kindOfId(String(document['id'])) !== undefined;

/** Returns the first id of a joint action among a document's fields `id` and `…Id`. */
function findActionId({ association }: Viewer, document: object): string | undefined {
  for (const [field, value] of Object.entries(document)) {
    const isIdField = field === 'id' || field.endsWith('Id');
    if (!isIdField || typeof value !== 'string') continue;
    const isIdOfAction = actionStream(association, value) !== undefined;
    if (isIdOfAction) return value;
  }
  return undefined;
}

/** `since` is the number of a document's first event. A late entry that the permit covers counts as in the period. */
async function isMadeAfterPeriod(viewer: Viewer, { since }: Document, models: ReadModels): Promise<boolean> {
  const { auditedUntil } = viewer;
  if (!auditedUntil || typeof since !== 'number') return false;
  const { recordedAt, eventId } = eventAt(since, models).event;
  if (recordedAt < auditedUntil) return false;
  const { lateEvents } = await loadPermittedScope(viewer, models);
  return !lateEvents?.has(eventId);
}

/**
 * Returns the limit for an auditor. It closes each joint action outside the permit, and the documents that belong to
 * that joint action. Account items pass, since the rights in their book decide about them. A lasting joint action's
 * documents, such as invoices, proposals and disputes, are also closed if they were made after the permit's period.
 */
export const limitOfAuditor = (viewer: Viewer, models: ReadModels): Limit => ({
  message: 'Your audit permit does not cover all of this. `logEntries` shows the part that it covers.',
  thinsOut: (document) => isAction(document) && !isFull(viewer.permit?.scope ?? {}),
  async opens(document) {
    const id = findActionId(viewer, document) ?? findActionId(viewer, document['action'] ?? {});
    const isAccountItem = 'inFavourOf' in document;
    if (id === undefined || isAccountItem) return true;
    if (isLasting(id) && (await isMadeAfterPeriod(viewer, document, models))) return false;
    return (await viewer.within(id)).isAuditing;
  },
});

/** When the last of these enterprises left the association. Undefined unless all of them have left. */
export async function findLeaving(ownEnterprises: readonly EnterpriseId[], models: ReadModels) {
  const leavingTimes = await mapAsync(ownEnterprises, async (id) => {
    const state = await loadEnterprise(id, models);
    return state.status !== 'ABSENT' && state.membership === 'FORMER' ? state.leftAt : undefined;
  });
  return leavingTimes.every((at) => at !== undefined) ? leavingTimes.reduce(latest) : undefined;
}

/** Whether an approved version of the recorded action has a row or an outlay of one of these enterprises. */
async function isInRecord(enterprises: readonly EnterpriseId[], id: string, models: ReadModels): Promise<boolean> {
  await requireLatest([recordedActions], models);
  const [record] = await models.recordedActions.recordsById([id]);
  return record !== undefined && listConcerned(record).some((member) => enterprises.includes(member));
}

/**
 * Returns the limit for the delegate of a former member. The delegate sees the member's own documents, the joint
 * actions to which the member was bound, and the enterprises from the member's time. A delegate who is also an auditor
 * sees what their permit covers too.
 */
export function limitOfFormer(
  viewer: Viewer,
  ownEnterprises: readonly EnterpriseId[],
  leftAt: Instant,
  models: ReadModels,
): Limit {
  const loadBindingActions = async () => {
    await requireLatest([facts], models);
    return models.indicators.actionsThatBound(ownEnterprises);
  };
  const opensAction = async (document: object): Promise<boolean> => {
    const id = findActionId(viewer, document);
    if (!id) return true;
    if (isIdOf(id, 'recordedAction') && (await isInRecord(ownEnterprises, id, models))) return true;
    const bindingActions = await viewer.once(facts, 'bound', loadBindingActions);
    return bindingActions.has(id) || (await viewer.within(id)).isAuditing;
  };
  return {
    message: 'Your enterprise has left the association. You can read only what it took part in.',
    thinsOut: (document) => isAction(document) || 'memberships' in document,
    // Arguments such as `actionId` are checked here. The thing named by `id` is checked in the answer instead.
    allows: (args) => opensAction({ ...args, id: undefined }),
    async opens(document) {
      // The defaults form a chain. The document is about its `partyId`, or else its `enterpriseId`, or else its `id`.
      const { id, enterpriseId = id, partyId = enterpriseId, registeredAt, memberships } = document;
      if (ownEnterprises.includes(partyId as EnterpriseId)) return true;
      const isEnterprise = Boolean(memberships);
      if (!isEnterprise) {
        const isClusterOrNetwork = /^(cluster|network)_/.test(String(id));
        return !isClusterOrNetwork && opensAction(document);
      }
      // Another enterprise is shown only if it was registered, and last joined, before the former member left.
      const joiningTimes = (memberships as EnterpriseDocument['memberships']).map(({ start }) => start);
      return [registeredAt as Instant, ...joiningTimes].every((at) => at < leftAt);
    },
  };
}

/**
 * Removes the closed documents from an answer. Every query passes through here, so a new kind of joint action needs no
 * check of its own.
 * @param isByIds whether the answer has one entry for each requested id. A closed entry then becomes null.
 * @throws Fault FORBIDDEN if the answer is a single closed document
 */
export async function limitedTo(
  { opens, thinsOut, message }: Limit,
  answer: unknown,
  isByIds: boolean,
): Promise<unknown> {
  const isOpen = async (value: unknown) => !hasId(value) || opens(value);
  if (Array.isArray(answer)) {
    if (!isByIds) return filterAsync(answer, isOpen);
    return mapAsync(answer, async (entry: unknown) => ((await isOpen(entry)) ? entry : null));
  }
  if (isConnection(answer)) {
    const edges = await filterAsync(answer.edges, ({ node }) => isOpen(node));
    const mayCountClosed = edges.length === 0 || edges.some(({ node }) => hasId(node) && thinsOut(node));
    const isWhole = edges.length === answer.edges.length && !mayCountClosed;
    return isWhole ? answer : { edges, nodes: edges.map(({ node }) => node), pageInfo: answer.pageInfo };
  }
  if (await isOpen(answer)) return answer;
  throw forbidden(message);
}

const hasId = (value: unknown): value is Document => typeof value === 'object' && value !== null && 'id' in value;

const isConnection = (answer: unknown): answer is Connection<unknown> =>
  typeof answer === 'object' && answer !== null && 'edges' in answer && 'pageInfo' in answer;
