import { days, later, orThrow } from '@jointly/kernel';
import { inParallel, type Nodes, type WithId } from '../../actor';
import { paper } from '../../evidence';
import type { Member, Scene } from '../../founding';
import { statutes } from '../../story/consortia';
import { payByBank, buildMemberPayments } from '../payments';
import { readOpenItems } from '../questions';

/** A scene of the demonstration (its people, clock and progress bar) in which the members have a consortium. */
export interface ConsortiumInPlay extends Scene {
  readonly consortiumId: string;
}

interface Plan {
  readonly title: string;
  readonly rulePackId?: string;
  readonly rules: Readonly<Record<string, string>>;
}

/** Founds a consortium: it is proposed, signed by all members for one share each, founded, registered and paid for. */
export async function foundConsortium(scene: Scene, { rules, ...plan }: Plan): Promise<ConsortiumInPlay> {
  const { cast, clock, step } = scene;
  const { coordinator } = cast.by;
  const proposal = { clusterId: cast.clusterId, registrationDueAt: clock.in(400), rules: statutes(rules), ...plan };
  const consortiumId = await coordinator.create('proposeConsortium', proposal, 'consortiumId');
  await inParallel(cast.members, async ({ by, enterpriseId }) => {
    await by.do('signStatutes', { consortiumId, enterpriseId, shares: 1, statutesVersion: 1 });
    step();
  });
  await coordinator.do('foundConsortium', { consortiumId, isPaidDirectly: true });
  await coordinator.do('registerConsortium', {
    consortiumId,
    registrationNumber: `${cast.plan.registration}/C`,
    evidence: paper('Extract of the register'),
  });
  // Every founder pays the consortium for its share. It has no officers yet, so those of the association record this.
  // A consortium's book of accounts has the consortium's id.
  const book = consortiumId;
  const bills = await readOpenItems(cast, { book }, (openItems) => openItems.length === cast.members.length);
  await payByBank(
    cast,
    clock,
    buildMemberPayments(bills).map((payment) => ({ ...payment, book })),
  );
  await clock.pass(1);
  return { ...scene, consortiumId };
}

const agendaQuery = `query Agenda($id: ID!) {
  consortium(id: $id) {
    meetings(first: 1) { nodes { items { id } } }
  }
}`;

/** Calls a meeting of two hours, waits until it begins, and returns its end and the ids of its agenda's items. */
export async function callAndOpenMeeting(
  play: ConsortiumInPlay,
  title: string,
  agenda: readonly object[],
  otherFields: object = {},
) {
  const { cast, clock, consortiumId } = play;
  // The statutes require 14 days' notice.
  const startsAt = clock.in(15);
  const twoHours = days(1) / 12;
  const endsAt = later(startsAt, twoHours);
  await cast.by.coordinator.do('callMeeting', { consortiumId, title, startsAt, endsAt, agenda, ...otherFields });
  await clock.passTo(startsAt);
  const { meetings } = await cast.by.coordinator.read<{ meetings: Nodes<{ items: WithId[] }> }>(agendaQuery, {
    id: consortiumId,
  });
  const meeting = orThrow(meetings.nodes[0], 'the meeting that was called');
  return { endsAt, items: meeting.items.map(({ id }) => id) };
}

/** Each of these members casts its own ballot. */
export async function vote(
  { step }: ConsortiumInPlay,
  itemId: string,
  members: readonly Member[],
  choice: string,
): Promise<void> {
  await inParallel(members, async ({ by, enterpriseId }) => {
    await by.do('castBallot', { itemId, enterpriseId, choice });
    step();
  });
}

interface VoteCount {
  readonly votesFor: number;
  readonly votesAgainst: number;
  readonly abstained: number;
}

/** Records a vote that tellers counted in the room. The chair compares the count with the signed list. */
export async function reportVoteCount(
  { cast, step }: ConsortiumInPlay,
  itemId: string,
  { votesFor, votesAgainst, abstained }: VoteCount,
  chair: Member,
): Promise<void> {
  const evidence = paper('Signed list', `For: ${votesFor}`, `Against: ${votesAgainst}`, `Abstained: ${abstained}`);
  const count = { itemId, votesFor, votesAgainst, abstained, evidence };
  await cast.by.coordinator.propose('reportVotes', count, chair.by);
  step();
}
