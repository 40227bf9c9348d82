// Checks the order of steps, and that two people took part where two are needed.
import { allProposals, confirmedPaperCommandId, lookUp, type NetworkEvent } from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import type { Invariant } from './check';

/** Pairs of steps that must come in this order, so that nobody can choose the first one to suit the second. */
const inThisOrder = [
  ['BaselineVerified', 'OfferRecorded', 'purchaseId'],
  ['AwardApproved', 'CommitmentMade', 'purchaseId'],
] as const;

/** Pairs of event types. `field` is the field of both events that has the id of what they are about. */
type Steps = readonly (readonly [first: string, second: string, field: string])[];

/**
 * Remembers who took the first step of each pair, and passes them to `judge` at the second. Both events name the thing
 * in the same field.
 */
const checkStepPairs = (
  steps: Steps,
  judge: (firstActor: string | undefined, actor: string, first: string) => string | undefined,
): Invariant => {
  const firstActors = new Map<string, string>();
  return ({ type, data, metadata: { actor } }) => {
    const stepKey = (first: string, field: string): string => `${first} ${data[field] as string}`;
    const faults: string[] = [];
    for (const [first, second, field] of steps) {
      if (type !== second) continue;
      const fault = judge(firstActors.get(stepKey(first, field)), actor, first);
      if (fault !== undefined) faults.push(fault);
    }
    for (const [first, , field] of steps) {
      if (type === first) firstActors.set(stepKey(first, field), actor);
    }
    return faults;
  };
};

const didBoth = (actor: string, first: string): string => `${actor} did both this and ${first}`;

/** The person who opened a proposal can't approve it, and the person who took the first step can't take the second. */
export const anotherPerson = (): Invariant => {
  const steps = checkStepPairs(allProposals.byTwoPeople, (firstActor, actor, first) =>
    firstActor === actor ? didBoth(actor, first) : undefined,
  );
  const proposals = byAnotherPerson();
  return (event, stateAfter) => {
    const stepFaults = steps(event, stateAfter);
    // Such an event names its approver, who may have taken the first step. Another person proposed it.
    const wasProposed = event.metadata.command === 'ApproveOwnFirmChange';
    return [...(wasProposed ? [] : stepFaults), ...proposals(event, stateAfter)];
  };
};

/** Remembers who opened each proposal until it ends, and reports if the same person approves it. */
function byAnotherPerson(): Invariant {
  const openers = new Map<string, { readonly type: string; readonly actor: string }>();
  return (event) => {
    const { type, association, metadata } = event;
    const { actor } = metadata;
    const faults = approvedProposals(event)
      .map((id) => openers.get(`${association} ${id}`))
      .flatMap((opener) => (opener?.actor === actor ? didBoth(actor, opener.type) : []));
    for (const id of endedProposals(event)) openers.delete(`${association} ${id}`);
    const opened = lookUp(allProposals.opened, event);
    if (opened) {
      const proposalId = signedLists(event)?.[0] ?? opened.id;
      openers.set(`${association} ${proposalId}`, { type, actor: opened.proposedById ?? actor });
    }
    return faults;
  };
}

/** What the event approves: the id of a proposal, or `{ partly: id }` if more people have to approve it. */
const listApprovals = (event: RecordedEvent) =>
  [lookUp(allProposals.approved, event) ?? [], confirmedPaperCommandId(event) ?? []].flat();

/** The proposals that this event approves, alone or as one of several people who have to. */
const approvedProposals = (event: RecordedEvent): readonly string[] =>
  signedLists(event) ??
  listApprovals(event).map((approval) => (typeof approval === 'string' ? approval : approval.partly));

/**
 * The signed lists that an event of a network is about. They are one proposal, but different people may have recorded
 * its enterprises, and only those that are confirmed count.
 */
function signedLists(event: RecordedEvent): readonly string[] | undefined {
  const { type, data } = event as RecordedEvent<NetworkEvent>;
  if (type === 'NetworkJoined' || type === 'NetworkLeft') return [`${data.networkId} ${data.enterpriseId}`];
  if (type !== 'NetworkConfirmed') return undefined;
  const { networkId, enterpriseIds, leadership } = data;
  return [...enterpriseIds.map((id) => `${networkId} ${id}`), ...(leadership ? [leadership.electionId] : [])];
}

/**
 * The proposals that wait no longer after this event. A later event can name them again, such as the confirmation of a
 * network's new members, which names the election of its leader.
 */
const endedProposals = (event: RecordedEvent): readonly string[] =>
  [signedLists(event) ?? listApprovals(event), lookUp(allProposals.lapsed, event) ?? []]
    .flat()
    .filter((approval): approval is string => typeof approval === 'string');

/** Checks that the first step of each pair was taken before the second. */
export const inOrder = (): Invariant =>
  checkStepPairs(inThisOrder, (firstActor, _actor, first) =>
    firstActor === undefined ? `${first} did not come before it` : undefined,
  );
