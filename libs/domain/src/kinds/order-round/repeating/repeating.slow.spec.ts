import { Temporal } from 'temporal-polyfill';
import { ifSet, instant, systemActor, type Instant } from '@jointly/kernel';
import { associationStream, supplyAgreementStream } from '../../../framework/streams';
import { localTime } from '../../../parts/time-zone';
import { article, coordinator, oilCluster, RoundStory, testAssociation, treasurer, World } from '../../../testing';
import * as rounds from '..';
import { NumberDueRound } from './opening';

const timeZone = 'Europe/Berlin';
const at = (local: string): Instant =>
  instant(Temporal.PlainDateTime.from(local).toZonedDateTime(timeZone).epochMilliseconds);
const inBerlin = (moment: unknown) =>
  localTime(moment as Instant, timeZone)
    .toString()
    .slice(5, 16)
    .replace('T', ' ');

class BerlinWorld extends World {
  override tell(...[stream, ...events]: Parameters<World['tell']>): void {
    const isFounding = ({ type }: { readonly type: string }) => type === 'AssociationFounded';
    super.tell(
      stream,
      ...events.map((event) => (isFounding(event) ? { ...event, data: { ...event.data, timeZone } } : event)),
    );
  }
}

/** It begins on Monday, 12 October. The clocks go back on 25 October, and forward on 28 March. */
class WeeklyStory extends RoundStory {
  constructor(expiresAt = at('2027-10-01 00:00')) {
    super({}, new BerlinWorld(at('2026-10-12 09:00')));
    this.agreed([article('SALT', '1')], { expiresAt });
  }

  /** The deadlines of the rounds, as they were opened. */
  get deadlines(): string[] {
    return this.openings.map((data) => inBerlin(data['closesAt']));
  }

  get openings() {
    return this.world.log.flatMap(({ type, data }) => (type === 'OrderRoundOpened' ? [data] : []));
  }

  repeats(changes: object = {}) {
    const usual = { closesAt: at('2026-10-15 18:00'), everyWeeks: 1, daysOpen: 7, clusterId: oilCluster };
    const answer = this.tries(rounds.RepeatRounds, ifSet({ ...usual, ...changes }) as typeof usual);
    this.number = this.openings.length;
    return answer;
  }

  /** Runs the timers now, and makes the newest round the story's. */
  wakes(): void {
    this.world.tick(supplyAgreementStream(testAssociation, this.named.agreementId));
    this.number = this.openings.length;
  }

  /** The timers run every hour until then. */
  runsUntil(local: string): this {
    while (this.world.now < at(local)) {
      this.world.now = instant(Date.parse(this.world.now) + 3_600_000);
      this.wakes();
    }
    return this;
  }

  opensByHand(local: string, collection = {}): void {
    this.does(rounds.OpenOrderRound, {
      number: ++this.number,
      clusterId: oilCluster,
      closesAt: at(local),
      ...collection,
    });
  }
}

describe('Repeating order rounds', () => {
  it('keep the local time of the deadline and the delivery when the clocks go back and forward', () => {
    const story = new WeeklyStory();
    story.repeats({ deliveryAt: at('2026-10-19 08:00') });
    story.runsUntil('2027-04-02 00:00');
    expect(story.deadlines).toHaveLength(26);
    expect(new Set(story.deadlines.map((deadline) => deadline.slice(6)))).toEqual(new Set(['18:00']));
    expect(new Set(story.openings.map((opening) => inBerlin(opening['deliveryAt']).slice(6)))).toEqual(
      new Set(['08:00']),
    );
    expect(story.deadlines.slice(-3)).toEqual(['03-25 18:00', '04-01 18:00', '04-08 18:00']);
    expect(story.world.startOver()).toEqual([]);
  });

  it('return to their usual time of day after a change of the clocks has skipped it once', () => {
    const story = new WeeklyStory();
    story.world.now = at('2027-03-20 00:00');
    story.repeats({ closesAt: at('2027-03-21 02:30') });
    expect(story.runsUntil('2027-03-29 00:00').deadlines).toEqual(['03-21 02:30', '03-28 03:30', '04-04 02:30']);
  });

  it('open at the set interval of weeks, the set number of days before the deadline', () => {
    const story = new WeeklyStory();
    story.repeats({ everyWeeks: 3, daysOpen: 2 });
    expect(story.runsUntil('2026-10-13 17:00').deadlines).toEqual([]);
    expect(story.runsUntil('2026-11-03 17:00').deadlines).toEqual(['10-15 18:00']);
    expect(story.runsUntil('2026-11-03 18:00').deadlines).toEqual(['10-15 18:00', '11-05 18:00']);
  });

  it('open with the newest prices, and with the previous round’s latest pick-up place and delivery address', () => {
    const story = new WeeklyStory();
    story.repeats({ pickUp: 'Barn' });
    story.does(rounds.ChangeRoundCollection, { pickUp: 'Hall', deliveryAddress: 'Gate 2' });
    story.agreed([article('SALT', '2')]).runsUntil('2026-10-16 00:00');
    expect(story.openings).toMatchObject([
      { version: 1, pickUp: 'Barn' },
      { version: 2, pickUp: 'Hall', deliveryAddress: 'Gate 2', reference: 'MILL-2', clusterId: oilCluster },
    ]);
  });

  it('copy the pick-up places of the previous round', () => {
    const story = new WeeklyStory();
    const places = [{ name: 'Hall' }, { name: 'School' }];
    story.repeats({ pickUp: 'Barn' });
    story.does(rounds.SetRoundPlaces, { places });
    const [, next] = story.runsUntil('2026-10-16 00:00').openings;
    expect(next).toMatchObject({ places, deliveryAddress: 'Barn' });
    expect(next).not.toHaveProperty('pickUp');
  });

  it.each([
    ['closes early', (story: WeeklyStory) => story.does(rounds.ChangeRoundDeadline, {})],
    ['is moved', (story: WeeklyStory) => story.does(rounds.ChangeRoundDeadline, { closesAt: at('2026-10-19 11:00') })],
    ['is called off', (story: WeeklyStory) => story.does(rounds.CancelOrderRound, { reason: 'No driver.' })],
    [
      'loses its coordinator',
      ({ world }: WeeklyStory) =>
        world.tell(associationStream(testAssociation), {
          type: 'RoleRevoked',
          data: { personId: coordinator, role: 'COORDINATOR' },
        }),
    ],
  ])('go on opening every week if one round %s', (_what, change) => {
    const story = new WeeklyStory();
    story.repeats();
    change(story);
    expect(story.runsUntil('2026-10-23 00:00').deadlines).toEqual(['10-15 18:00', '10-22 18:00', '10-29 18:00']);
  });

  it('skip a week for which a coordinator has opened a round, unless that round was cancelled', () => {
    const story = new WeeklyStory();
    story.repeats({ daysOpen: 2 });
    story.opensByHand('2026-10-20 12:00');
    story.opensByHand('2026-10-27 12:00');
    story.does(rounds.CancelOrderRound, { reason: 'A mistake.' });
    story.runsUntil('2026-10-28 00:00');
    expect(story.deadlines).toEqual(['10-20 12:00', '10-27 12:00', '10-15 18:00', '10-29 18:00']);
  });

  it('open no second round for a week when the rhythm is saved again or changed', () => {
    const story = new WeeklyStory();
    for (const closesAt of ['2026-10-15 18:00', '2026-10-15 18:00', '2026-10-16 12:00'])
      story.repeats({ closesAt: at(closesAt) });
    expect(story.runsUntil('2026-10-17 00:00').deadlines).toEqual(['10-15 18:00', '10-23 12:00']);
    expect(new Set(story.world.log.map(({ eventId }) => eventId)).size).toBe(story.world.log.length);
  });

  it.each([
    ['2026-11-24 09:00', ['10-15 18:00', '11-26 18:00']],
    ['2026-11-27 09:00', ['10-15 18:00']],
  ])('skip the rounds whose deadlines passed while the server was down until %s', (backAt, deadlines) => {
    const story = new WeeklyStory();
    story.repeats({ daysOpen: 4 });
    story.world.now = at(backAt);
    story.wakes();
    expect(story.deadlines).toEqual(deadlines);
    expect(story.runsUntil('2026-11-30 00:00').deadlines).toEqual([...deadlines, '12-03 18:00']);
  });

  it.each(['run out', 'are ended'])(
    'stop opening when the agreed prices %s, and resume as soon as new prices are agreed',
    (how) => {
      const story = new WeeklyStory(how === 'run out' ? at('2026-10-20 00:00') : undefined);
      story.repeats();
      if (how === 'are ended') story.does(rounds.EndSupplyAgreement, { reason: 'Too dear.' });
      expect(story.runsUntil('2026-11-03 00:00').deadlines).toEqual(['10-15 18:00']);
      story.agreed([article('SALT', '2')]);
      expect(story.deadlines).toEqual(['10-15 18:00', '11-05 18:00']);
    },
  );

  it('leave out a skipped week, also after a change of the weekday', () => {
    const story = new WeeklyStory();
    story.repeats();
    story.does(rounds.SkipRoundDate, { closesAt: at('2026-10-29 18:00') });
    story.repeats({ closesAt: at('2026-10-21 10:00') });
    expect(story.runsUntil('2026-10-29 00:00').deadlines).toEqual(['10-15 18:00', '10-21 10:00', '11-04 10:00']);
  });

  it('open a skipped round at once if the skip is undone after the round was due to open', () => {
    const story = new WeeklyStory();
    const date = { closesAt: at('2026-10-22 18:00') };
    story.repeats();
    story.does(rounds.SkipRoundDate, date);
    expect(story.runsUntil('2026-10-20 00:00').deadlines).toHaveLength(1);
    story.does(rounds.RestoreRoundDate, date);
    expect(story.deadlines).toHaveLength(2);
    story.does(rounds.StopRepeatingRounds, {});
    expect(story.runsUntil('2026-11-20 00:00').deadlines).toEqual(['10-15 18:00', '10-22 18:00']);
  });

  it('stop repeating when a round is due to open for a consortium that is being dissolved', () => {
    const story = new WeeklyStory();
    const { agreementId } = story.named;
    const closesAt = at('2026-10-15 18:00');
    story.repeats();
    const agreement = story.world.state<rounds.Agreement>(supplyAgreementStream(testAssociation, agreementId));
    const waiting = { ...agreement, rhythm: { ...agreement.rhythm, lastDue: { closesAt, isWaiting: true } } };
    const sent = story.world.command(NumberDueRound, { agreementId, closesAt }, systemActor);
    const known = { owner: { state: { status: 'DISSOLVING' } } };
    const { events } = NumberDueRound.decide(sent as never, waiting as never, known as never);
    expect(events).toEqual([{ type: 'RoundRhythmStopped', data: { agreementId } }]);
  });

  it.each([
    ['DEADLINE_PASSED', { closesAt: at('2026-10-08 18:00') }],
    ['RHYTHM_TOO_FAR_AHEAD', { closesAt: at('2027-10-21 18:00') }],
    ['ROUNDS_WOULD_OVERLAP', { daysOpen: 8 }],
    ['DELIVERY_NOT_AFTER_DEADLINE', { deliveryAt: at('2026-10-14 18:00') }],
    ['FIRST_ROUND_NEEDS_CLUSTER', { clusterId: undefined }],
    ['NOT_FOUND', { clusterId: 'cluster_none' }],
  ])('refuse a rhythm with %s', (code, changes) => {
    expect(new WeeklyStory().repeats(changes).refusal?.code).toBe(code);
  });

  it('refuse to skip a date unless a coordinator asks before that date’s round has opened', () => {
    const story = new WeeklyStory();
    const skip = (local: string, actor = coordinator) =>
      story.tries(rounds.SkipRoundDate, { closesAt: at(local) }, actor).refusal?.code;
    expect(skip('2026-10-22 18:00')).toBe('ROUNDS_DO_NOT_REPEAT');
    story.repeats();
    expect(skip('2026-10-22 18:00', treasurer)).toBe('NOT_PERMITTED');
    expect(skip('2026-10-22 17:00')).toBe('NOT_A_COMING_DATE');
    expect(skip('2026-10-15 18:00')).toBe('ROUND_OPENED_ALREADY');
  });
});
