// Law 6. Nothing that an officer does alone lowers what her firm owes, raises what it is owed, or takes a missed
// commitment off its record. It reads the postings and facts that really followed, and knows nothing of the rule.
//
// Exception: what she does as her firm's delegate, such as confirming its weighing slip, any member may do.
// Exception: the owner of a machine earns its part of a first bill at once, since the next user can't wait for an
// approval, and the user who is billed can dispute it.
import { groupBy, range, sumBy } from 'es-toolkit';
import { allCommands, type AccountEvent } from '@jointly/domain';
import { coordinator, memberId, treasurer, type World } from '@jointly/domain/testing';
import { neutral, type EnterpriseId, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { Dice } from '../dice';
import { playHistory, type History } from '../history';
import type { Play } from '../play';
import { Breach, type Law } from './law';

const firms = new Map([
  [coordinator, memberId(2)],
  [treasurer, memberId(3)],
]);

const steps = new Set(allCommands.filter(({ isStep }) => isStep).map(({ type }) => type));

/** The events of each command or deadline, followed by all that the processes made of them. */
function listDeeds(events: readonly RecordedEvent[]): RecordedEvent[][] {
  const roots = new Map<string, string>();
  const deeds = groupBy(events, ({ eventId, metadata: { causationId, commandId } }) => {
    const root = roots.get(causationId) ?? commandId ?? eventId;
    roots.set(eventId, root);
    return root;
  });
  return Object.values(deeds);
}

const postingsIn = (events: readonly RecordedEvent[]) =>
  (events as RecordedEvent<AccountEvent>[])
    .flatMap((event) => (event.type === 'ItemPosted' ? [event.data] : []))
    .filter(({ party, itemId, undoes }) => party.kind === 'MEMBER' && !(itemId.endsWith('_owner') && !undoes));

const addedDebt = (events: readonly RecordedEvent[], firm: string): number =>
  sumBy(postingsIn(events), ({ party, amount }) => (party.id === firm ? amount.minor : 0));

/** Follows the firm's missed deliveries and bookings through the log. @returns the events that take one off its record */
function listClearing(world: World, firm: EnterpriseId): Set<RecordedEvent> {
  const missed = new Set<string>();
  const clears = (event: RecordedEvent): boolean => {
    const before = [...missed];
    for (const fact of event.stream.startsWith('account-') ? [] : world.facts([event])) {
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

const othersGain = (deed: readonly RecordedEvent[], firm: EnterpriseId): boolean =>
  postingsIn(deed).some(({ party }) => party.id !== firm && addedDebt(deed, party.id) < 0);

/** As the second person, she may approve a gain that other members have too. */
function checkEachCommand(play: Play, officer: PersonId, firm: EnterpriseId): void {
  const clearing = listClearing(play.world, firm);
  for (const deed of listDeeds(play.world.log)) {
    const { actor, command = '' } = deed[0]?.metadata ?? {};
    if (actor !== officer || isAsDelegate(deed, firm)) continue;
    const gain = -addedDebt(deed, firm);
    if (gain > 0 && !(steps.has(command) && othersGain(deed, firm)))
      throw new Breach(`By ${command}, ${officer} made ${firm} better off by ${gain}.`, play);
    if (deed.some((event) => clearing.has(event)))
      throw new Breach(`By ${command}, ${officer} took a missed commitment off the record of ${firm}.`, play);
  }
}

/** Deadlines pass too. So the firm must not end up better off than before, and than if she had done nothing. */
function checkWholeTime(start: Play, alone: Play, firm: EnterpriseId): void {
  const idle = start.fork();
  idle.world.passTime(alone.now);
  const deedsOf = ({ world }: Play) => listDeeds(world.log.slice(start.world.log.length));
  const debtAddedIn = (play: Play) =>
    sumBy(deedsOf(play), (deed) => (isAsDelegate(deed, firm) ? 0 : addedDebt(deed, firm)));
  const gain = Math.min(0, debtAddedIn(idle)) - debtAddedIn(alone);
  if (gain > 0) throw new Breach(`While its officer acted alone, ${firm} became better off by ${gain}.`, alone);
}

/** The history's own moves, in another order and with other choices. So she finds joint actions to act on. */
function shuffled({ seed, steps: moves }: History): History {
  const dice = new Dice(seed + 1);
  const again = range(Math.min(moves.length, 30)).map(() => dice.pick(moves));
  return { seed, steps: again.map(([subject, move]) => [subject, move, dice.below(999_999), 'on paper']) };
}

export const ownFirm: Law = {
  title: 'Law 6, nobody helps themselves',
  async check({ history, play }) {
    for (const [officer, firm] of firms) {
      const alone = play.fork();
      alone.onlyActor = officer;
      alone.story.push(`from here on, ${officer} acts alone`);
      playHistory(shuffled(history), alone);
      checkEachCommand(alone, officer, firm);
      checkWholeTime(play, alone, firm);
    }
  },
};
