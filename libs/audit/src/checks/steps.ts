// Checks the order of steps, and that two people took part where two are needed. A step is an event of a certain type.
// `allProposals` has tables by event type, which say what proposal an event opens, approves or lets lapse. Its list
// `byTwoPeople` has the pairs of steps that need two people without a proposal.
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
 * Builds an invariant that remembers who took the first step of each pair. At the second step it calls `judge`, which
 * returns a fault or undefined. `firstActor` is undefined if the first step was not taken.
 */
const checkStepPairs = (
  steps: Steps,
  judge: (firstActor: string | undefined, actor: string, firstType: string) => string | undefined,
): Invariant => {
  const firstActors = new Map<string, string>();
  return ({ type, data, metadata: { actor } }) => {
    const stepKey = (firstType: string, idField: string): string => `${firstType} ${data[idField] as string}`;
    const faults: string[] = [];
    for (const [firstType, secondType, idField] of steps) {
      if (type !== secondType) continue;
      const fault = judge(firstActors.get(stepKey(firstType, idField)), actor, firstType);
      if (fault !== undefined) faults.push(fault);
    }
    for (const [firstType, , idField] of steps) {
      if (type === firstType) firstActors.set(stepKey(firstType, idField), actor);
    }
    return faults;
  };
};

const didBoth = (actor: string, firstType: string): string => `${actor} did both this and ${firstType}`;

/** Checks that nobody approves their own proposal, and that nobody takes both steps of a pair that needs two people. */
export const anotherPerson = (): Invariant => {
  const checkSteps = checkStepPairs(allProposals.byTwoPeople, (firstActor, actor, firstType) =>
    firstActor === actor ? didBoth(actor, firstType) : undefined,
  );
  const checkProposals = byAnotherPerson();
  return (event, stateAfter) => {
    const stepFaults = checkSteps(event, stateAfter);
    // This command carries out a step that another person proposed. The event's actor is only the approver, who may
    // have taken the first step.
    const wasProposed = event.metadata.command === 'ApproveOwnFirmChange';
    return [...(wasProposed ? [] : stepFaults), ...checkProposals(event, stateAfter)];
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
    const openedProposal = lookUp(allProposals.opened, event);
    if (openedProposal) {
      const proposalId = signedLists(event)?.[0] ?? openedProposal.id;
      openers.set(`${association} ${proposalId}`, { type, actor: openedProposal.proposedById ?? actor });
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
 * Returns keys that stand in for the proposal's id in an event of a network, or undefined for any other event.
 * Enterprises can join or leave a network by signed lists. These changes are one proposal, but different people may
 * have recorded them. So each enterprise has a key of its own, and a confirmation has only the keys of what it
 * confirms.
 */
function signedLists(event: RecordedEvent): readonly string[] | undefined {
  const { type, data } = event as RecordedEvent<NetworkEvent>;
  if (type === 'NetworkJoined' || type === 'NetworkLeft') return [`${data.networkId} ${data.enterpriseId}`];
  if (type !== 'NetworkConfirmed') return undefined;
  const { networkId, enterpriseIds, leadership } = data;
  return [...enterpriseIds.map((id) => `${networkId} ${id}`), ...(leadership ? [leadership.electionId] : [])];
}

/**
 * Lists the proposals that this event approves fully or lets lapse. Their openers must be forgotten, since a later
 * event can name such a proposal again. For example, the confirmation of a network's new members names its leader's
 * election.
 */
const endedProposals = (event: RecordedEvent): readonly string[] =>
  [signedLists(event) ?? listApprovals(event), lookUp(allProposals.lapsed, event) ?? []]
    .flat()
    .filter((approval): approval is string => typeof approval === 'string');

/** Checks that the first step of each pair was taken before the second. */
export const inOrder = (): Invariant =>
  checkStepPairs(inThisOrder, (firstActor, _actor, firstType) =>
    firstActor === undefined ? `${firstType} did not come before it` : undefined,
  );
