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
  const stepTypes = new Set(steps.flatMap(([firstType, secondType]) => [firstType, secondType]));
  return ({ type, data, metadata: { actor } }) => {
    if (!stepTypes.has(type)) return [];
    const stepKey = (firstType: string, idField: string): string => `${firstType} ${data[idField] as string}`;
    const faults: string[] = [];
    for (const [firstType, secondType, idField] of steps) {
      if (type !== secondType) continue;
      const fault = judge(firstActors.get(stepKey(firstType, idField)), actor, firstType);
      if (fault !== undefined) faults.push(fault);
    }
    for (const [firstType, , idField] of steps) {
      // A lot from a weighing sheet names its sender, since the event's actor has only confirmed the sheet.
      if (type === firstType)
        firstActors.set(stepKey(firstType, idField), (data['sentBy'] as string | undefined) ?? actor);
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
  const checkProposals = approvedByAnotherPerson();
  const checkRoles = rolesWait();
  return (event, stateAfter) => {
    const stepFaults = checkSteps(event, stateAfter);
    // This command carries out a step that another person proposed. The event's actor is only the approver, who may
    // have taken the first step.
    const wasProposed = event.metadata.command === 'ApproveOwnFirmChange';
    return [...(wasProposed ? [] : stepFaults), ...checkProposals(event, stateAfter), ...checkRoles(event, stateAfter)];
  };
};

/** Remembers who opened each proposal until it ends, and reports if the same person approves it. */
function approvedByAnotherPerson(): Invariant {
  const openers = new Map<string, { readonly type: string; readonly actor: string }>();
  return (event) => {
    const { type, association, metadata } = event;
    const { actor } = metadata;
    const proposalKey = (proposalId: string): string => `${association} ${proposalId}`;
    const faults: string[] = [];
    for (const proposalId of listApprovedProposals(event)) {
      const opener = openers.get(proposalKey(proposalId));
      if (opener?.actor === actor) faults.push(didBoth(actor, opener.type));
    }
    for (const proposalId of listEndedProposals(event)) openers.delete(proposalKey(proposalId));
    const openedProposal = lookUp(allProposals.opened, event);
    if (openedProposal) {
      const [networkChangeId] = listNetworkChangeIds(event) ?? [];
      const proposerId = openedProposal.proposedById ?? actor;
      openers.set(proposalKey(networkChangeId ?? openedProposal.id), { type, actor: proposerId });
    }
    return faults;
  };
}

const asList = <Item>(value: Item | readonly Item[]) => (Array.isArray(value) ? value : [value]) as readonly Item[];

/** What the event approves: the id of a proposal, or `{ partly: id }` if more people have to approve it. */
function listApprovals(event: RecordedEvent) {
  // Each of the two is one approval or a list of them.
  const approvalsOfProposals = lookUp(allProposals.approved, event) ?? [];
  const approvalsOfSignedPapers = confirmedPaperCommandId(event) ?? [];
  return [...asList(approvalsOfProposals), ...asList(approvalsOfSignedPapers)];
}

/** Lists the ids of the proposals that this event approves, alone or as one of several people who have to. */
function listApprovedProposals(event: RecordedEvent): readonly string[] {
  const networkChangeIds = listNetworkChangeIds(event);
  if (networkChangeIds) return networkChangeIds;
  return listApprovals(event).map((approval) => (typeof approval === 'string' ? approval : approval.partly));
}

/**
 * Returns ids that stand in for the proposal's id in an event of a network, or undefined for any other event.
 * Enterprises can join or leave a network by signed lists. These changes are one proposal, but different people may
 * have recorded them. So each enterprise's change has an id of its own, and a confirmation has only the ids of what it
 * confirms.
 */
function listNetworkChangeIds(event: RecordedEvent): readonly string[] | undefined {
  const { type, data } = event as RecordedEvent<NetworkEvent>;
  if (type === 'NetworkJoined' || type === 'NetworkLeft') return [`${data.networkId} ${data.enterpriseId}`];
  if (type !== 'NetworkConfirmed') return undefined;
  const { networkId, enterpriseIds, leadership } = data;
  const changeIds = enterpriseIds.map((enterpriseId) => `${networkId} ${enterpriseId}`);
  return leadership ? [...changeIds, leadership.electionId] : changeIds;
}

/**
 * Lists the proposals that this event approves fully or lets lapse. Their openers must be forgotten, since a later
 * event can name such a proposal again. For example, the confirmation of a network's new members names its leader's
 * election.
 */
function listEndedProposals(event: RecordedEvent): readonly string[] {
  const approvals = listNetworkChangeIds(event) ?? listApprovals(event);
  const lapsedIds = lookUp(allProposals.lapsed, event) ?? [];
  // A partial approval is an object and no id, and does not end its proposal.
  return [...approvals, ...asList(lapsedIds)].filter((ending): ending is string => typeof ending === 'string');
}

/** Checks that the first step of each pair was taken before the second. A known price comes before its baseline. */
export const inOrder = (): Invariant => {
  const checkOrder = checkStepPairs(inThisOrder, (firstActor, _actor, firstType) =>
    firstActor === undefined ? `${firstType} did not come before it` : undefined,
  );
  return (event, stateAfter) => {
    const isKnownPrice = event.type === 'OfferRecorded' && 'knownPrice' in (stateAfter as object);
    return isKnownPrice ? [] : checkOrder(event, stateAfter);
  };
};

/** The founders' roles take effect at once. Once a role has waited for a second person, each later one must. */
function rolesWait(): Invariant {
  const associations = new Set<string>();
  return ({ type, association, data }) => {
    if (type !== 'RoleGranted') return [];
    if (!data['awaitsConfirmation']) return associations.has(association) ? ['the role took effect at once'] : [];
    associations.add(association);
    return [];
  };
}
