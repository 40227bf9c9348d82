// Law 6. Nothing that an officer does alone in her office lowers what her firm owes, raises what it is owed, or takes a
// missed commitment off its record. As her firm's delegate, she may do what any member may, such as confirming its
// weighing slip. The law reads the postings and facts that really followed, and knows nothing of the rule.
import { groupBy, range, sumBy } from 'es-toolkit';
import { allCommands, allProposals, findMemberInvoice, lookUp, type AccountEvent } from '@jointly/domain';
import { coordinator, memberId, treasurer, type World } from '@jointly/domain/testing';
import {
  neutral,
  sumAmounts,
  systemActor,
  type EnterpriseId,
  type Money,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import { Dice } from '../dice';
import { playHistory, type History } from '../history';
import { listInterests } from '../moves/interests';
import type { Play } from '../play';
import { Breach, type Law } from './law';

const firmsOfOfficers = new Map([
  [coordinator, memberId(2)],
  [treasurer, memberId(3)],
]);

/** The types of the commands that decide on a proposal. */
const decidingCommands = new Set(allCommands.filter(({ isStep }) => isStep).map(({ type }) => type));

/** Groups events into chains. A chain has the events of one command or deadline, and all that follows from them. */
function groupByCause(events: readonly RecordedEvent[]): RecordedEvent[][] {
  const roots = new Map<string, string>();
  const chains = groupBy(events, ({ eventId, metadata: { causationId, commandId } }) => {
    const root = roots.get(causationId) ?? commandId ?? eventId;
    roots.set(eventId, root);
    return root;
  });
  return Object.values(chains);
}

/**
 * Lists the postings on members' accounts.
 *
 * Exception: two routine gains need no approval. The owner of a machine earns its part of a first bill at once, since the
 * next user can't wait, and the user who is billed can dispute it. And all members get a campaign's small rest back
 * (`returnsSmallRest`), since two people still have to pay its invoices.
 */
const listMemberPostings = (events: readonly RecordedEvent[]) =>
  (events as RecordedEvent<AccountEvent>[])
    .flatMap((event) => (event.type === 'ItemPosted' ? [event.data] : []))
    .filter(({ party, itemId, undoes }) => party.kind === 'MEMBER' && !(itemId.endsWith('_owner') && !undoes));

/** A firm that bridges a grant lends money until the grant is settled. Lending and getting it back change no wealth. */
function listBridgeIds(events: readonly RecordedEvent[]): string[] {
  const bridging = events.filter(({ type }) => type === 'GrantBridged' || type === 'GrantSettlementRecorded');
  return bridging.flatMap(({ data }) => (data['bridge'] as { itemId: string } | undefined)?.itemId ?? []);
}

function sumAddedDebt(events: readonly RecordedEvent[], firm: string): number {
  const bridgeIds = listBridgeIds(events);
  // Returning a bridge that mediators have cut takes several postings, whose ids are numbered.
  const isOfBridge = (itemId: string) => bridgeIds.some((id) => itemId.startsWith(id));
  return sumAmounts(listMemberPostings(events).filter(({ party, itemId }) => party.id === firm && !isOfBridge(itemId)));
}

/** Finds the events that take a missed delivery or booking off the firm's record. */
function findClearingEvents(world: World, firm: EnterpriseId): Set<RecordedEvent> {
  const missed = new Set<string>();
  const clears = (event: RecordedEvent): boolean => {
    if (event.stream.startsWith('account-')) return false;
    const before = [...missed];
    for (const fact of world.facts([event])) {
      if (!('obligation' in fact) || fact.enterprise !== firm) continue;
      const isSetAside = fact.fact === 'obligationSetAside' && fact.aside;
      if (isSetAside || fact.fact === 'obligationDue' || fact.supersedes) missed.delete(fact.obligation);
      if (fact.fact === 'obligationDischarged' && !['1', neutral].includes(fact.outcome)) missed.add(fact.obligation);
    }
    return before.some((obligation) => !missed.has(obligation));
  };
  return new Set(world.log.filter(clears));
}

const isAsDelegate = ([first]: readonly RecordedEvent[], firm: EnterpriseId): boolean =>
  first?.metadata.onBehalfOf === firm;

/**
 * Whether another member owes less, gets a credit note, or has a bill taken back. The last two lower no debt which
 * mediators have cut already. The credit note for a use on a monthly invoice follows by a deadline, outside the chain.
 */
function othersGain(chain: readonly RecordedEvent[], firm: EnterpriseId): boolean {
  const documents = chain.flatMap((event) => findMemberInvoice(event) ?? []);
  return (
    chain.some(({ type, data }) => type === 'UsageBilled' && data['credits'] && data['enterpriseId'] !== firm) ||
    documents.some(({ enterpriseId, total }) => enterpriseId !== firm && total.minor < 0) ||
    listMemberPostings(chain).some(
      ({ party, undoes, amount }) =>
        party.id !== firm && (sumAddedDebt(chain, party.id) < 0 || (undoes && amount.minor < 0)),
    )
  );
}

/** Whether the chain ends a campaign for the first time, and gives at most a tenth of its money back to its members. */
function returnsSmallRest({ world: { log } }: Play, chain: readonly RecordedEvent[], firm: EnterpriseId): boolean {
  const end = chain.find(({ type }) => type === 'CampaignEnded');
  if (!end || log.find(({ type, stream }) => type === end.type && stream === end.stream) !== end) return false;
  const rest = -sumAmounts(listMemberPostings(chain));
  return othersGain(chain, firm) && rest <= (rest + (end.data['spent'] as Money).minor) / 10;
}

/** Checks each command of the officer. As the second person, she may approve a gain that other members have too. */
function checkEachCommand(play: Play, officer: PersonId, firm: EnterpriseId): void {
  const clearing = findClearingEvents(play.world, firm);
  for (const chain of groupByCause(play.world.log)) {
    const { actor, command = '' } = chain[0]?.metadata ?? {};
    if (actor !== officer || isAsDelegate(chain, firm)) continue;
    const gain = -sumAddedDebt(chain, firm);
    const approvesSharedGain = () => decidingCommands.has(command) && othersGain(chain, firm);
    if (gain > 0 && !approvesSharedGain() && !returnsSmallRest(play, chain, firm))
      throw new Breach(`By ${command}, ${officer} made ${firm} better off by ${gain}.`, play);
    if (chain.some((event) => clearing.has(event)))
      throw new Breach(`By ${command}, ${officer} took a missed commitment off the record of ${firm}.`, play);
  }
}

/** Whether the chain begins with a decision on what another person proposed. Two people have acted then. */
function isSecondPerson({ world: { log } }: Play, [decision]: readonly RecordedEvent[]): boolean {
  if (!decision || !decidingCommands.has(decision.metadata.command ?? '')) return false;
  const opening = log.slice(0, log.indexOf(decision)).findLast((event) => {
    const proposal = lookUp(allProposals.opened, event);
    return proposal && Object.values(decision.data).includes(proposal.id);
  });
  return opening !== undefined && ![systemActor, decision.metadata.actor].includes(opening.metadata.actor);
}

/** A prepayment that she took on as her firm's delegate is not counted, so neither is its return. */
function withoutReturnedPrepayments(chains: RecordedEvent[][], firm: EnterpriseId): RecordedEvent[][] {
  const takenOn = listMemberPostings(chains.filter((chain) => isAsDelegate(chain, firm)).flat());
  const prepaymentIds = takenOn.map(({ itemId }) => itemId).filter((id) => id.startsWith('prepayment_'));
  return chains.map((chain) => chain.filter(({ data }) => !prepaymentIds.includes(data['undoes'] as string)));
}

/**
 * Checks the whole time in which the officer acts alone, including the deadlines that pass. It is a breach if her firm
 * ends up better off both than at the start and than if she had done nothing. What she gains as the second
 * person is judged by `checkEachCommand`.
 */
function checkWholeTime(start: Play, alone: Play, firm: EnterpriseId): void {
  const idle = start.fork();
  idle.world.passTime(alone.now);
  const listNewChains = ({ world }: Play) => groupByCause(world.log.slice(start.world.log.length));
  const isAllowedGain = (chain: readonly RecordedEvent[]) =>
    sumAddedDebt(chain, firm) < 0 && (isSecondPerson(alone, chain) || returnsSmallRest(alone, chain, firm));
  const isOwnDoing = (chain: readonly RecordedEvent[]) => !isAsDelegate(chain, firm) && !isAllowedGain(chain);
  const chains = withoutReturnedPrepayments(listNewChains(alone), firm);
  const addedDebt = sumBy(chains.filter(isOwnDoing), (chain) => sumAddedDebt(chain, firm));
  // A new bill in one joint action must not hide what another one would have returned anyway.
  const idlePostings = listMemberPostings(listNewChains(idle).flat()).filter(({ party }) => party.id === firm);
  const idleByAction = Object.values(groupBy(idlePostings, ({ action }) => action?.id ?? ''));
  const returnedAnyway = sumBy(idleByAction, (postings) => Math.min(0, sumAmounts(postings)));
  const gain = returnedAnyway - addedDebt;
  if (gain > 0) throw new Breach(`While its officer acted alone, ${firm} became better off by ${gain}.`, alone);
}

/** Draws up to 30 of the history's own moves, with new choices. So the officer finds joint actions to act on. */
function reshuffleHistory({ seed, steps: moves }: History): History {
  const dice = new Dice(seed + 1);
  const again = range(Math.min(moves.length, 30)).map(() => dice.pick(moves));
  return { seed, steps: again.map(([subject, move]) => [subject, move, dice.below(999_999), 'on paper']) };
}

/** Confirming what a member said or delivered is a dealing with that member. */
const approvingCommands = new Set(
  allCommands
    .filter(({ isStep, findProposer, input }) => isStep && !findProposer && !('wordId' in input.properties))
    .map(({ type }) => type),
);

/** No approval names a party in which its sender has an interest, or leads to a posting on that party's account. */
export function checkInterests(play: Play): void {
  const { log } = play.world;
  const start = log.findIndex(({ type }) => type === 'PartyInterestStated');
  for (const chain of start < 0 ? [] : groupByCause(log.slice(start))) {
    const { actor, command = '' } = chain[0]!.metadata;
    if (!approvingCommands.has(command)) continue;
    // A record lists every account that it has ever posted to, also if this version changes nothing there.
    const effects = JSON.stringify(chain.map(({ data }) => ({ ...data, accountsToUpdate: undefined })));
    for (const { personId, supplierId } of listInterests(log.slice(start, log.indexOf(chain[0]!))))
      if (personId === actor && effects.includes(`"${supplierId}"`))
        throw new Breach(`By ${command}, ${actor} approved a dealing with ${supplierId} despite an interest.`, play);
  }
}

export const ownFirm: Law = {
  title: 'Law 6, nobody helps themselves',
  async check({ history, play }) {
    checkInterests(play);
    for (const [officer, firm] of firmsOfOfficers) {
      const alone = play.fork();
      alone.onlyActor = officer;
      alone.story.push(`from here on, ${officer} acts alone`);
      playHistory(reshuffleHistory(history), alone);
      checkEachCommand(alone, officer, firm);
      checkWholeTime(play, alone, firm);
    }
  },
};
