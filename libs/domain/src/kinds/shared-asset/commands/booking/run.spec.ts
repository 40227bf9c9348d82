import { later, type EnterpriseId, type JsonObject } from '@jointly/kernel';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  memberId,
  monday,
  supplierId,
  treasurer,
} from '../../../../testing';
import {
  RequestBooking,
  ApproveRunCost,
  CancelRun,
  CompleteRun,
  CorrectRunCost,
  JoinRun,
  LeaveRun,
  RetireAsset,
  ScheduleRun,
  ReportDowntime,
} from '..';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const etb = (minor: number) => ({ minor, currency: 'ETB' });
const kg = (value: string) => ({ value, unit: 'kg' });

const run = {
  title: 'Test pressing of the new seed',
  start: monday('14:00'),
  end: monday('18:00'),
  joiningEndsAt: monday('12:00'),
  capacity: kg('1000'),
  minimum: kg('300'),
  sharing: 'PROPORTIONAL' as const,
  estimatedCost: etb(1000_00),
};

const schedules = (story: AssetStory, change: Partial<typeof run> | JsonObject = {}) =>
  story.tries(ScheduleRun, { ...run, ...change });

const scheduled = (change: Partial<Omit<typeof run, 'sharing'>> & { sharing?: 'EQUAL' } = {}) => {
  const story = new AssetStory();
  const { refusal, events } = schedules(story, change);
  if (refusal) throw new Error(refusal.message);
  return { story, runId: events[0]!.data['runId'] as string };
};

const joins = (story: AssetStory, runId: string, enterpriseId: EnterpriseId, value: string, unit = 'kg') =>
  story.tries(JoinRun, { runId, enterpriseId, quantity: { value, unit } }, delegateOf(enterpriseId));

const leaves = (story: AssetStory, runId: string, enterpriseId: EnterpriseId) =>
  story.tries(LeaveRun, { runId, enterpriseId }, delegateOf(enterpriseId));

describe('a joint run', () => {
  it('blocks its time in the calendar', () => {
    const { story } = scheduled();
    expect(() => story.book(1, monday('17:00'), monday('19:00'))).toThrow('SLOT_TAKEN');
    expect(schedules(story, { start: monday('17:00'), end: monday('19:00') }).refusal?.code).toBe('SLOT_TAKEN');
  });

  it.each<[string, JsonObject, string]>([
    ['it takes nothing', { capacity: kg('0') }, 'QUANTITY_NOT_POSITIVE'],
    ['its minimum is in another unit', { minimum: { value: '1', unit: 't' } }, 'WRONG_UNIT'],
    ['its minimum is above its capacity', { minimum: kg('1001') }, 'MINIMUM_ABOVE_CAPACITY'],
    ['nobody would have time to join', { joiningEndsAt: monday('08:00') }, 'DEADLINE_PASSED'],
    ['joining would end after its start', { joiningEndsAt: monday('14:01') }, 'DEADLINES_OUT_OF_ORDER'],
    ['it would end before it starts', { end: monday('13:00') }, 'ENDS_BEFORE_IT_STARTS'],
    ['it would take the asset for a quarter of a year', { end: later(run.start, 93 * 86_400_000) }, 'TOO_LONG'],
    ['its cost is in another currency', { estimatedCost: { minor: 1, currency: 'USD' } }, 'WRONG_CURRENCY'],
  ])('can’t be scheduled if %s', (_what, change, code) => {
    expect(schedules(new AssetStory(), change).refusal?.code).toBe(code);
  });

  it('is scheduled by a coordinator', () => {
    expect(new AssetStory().tries(ScheduleRun, run, treasurer).refusal?.code).toBe('NOT_PERMITTED');
  });

  it('does not reveal a rival’s quantity to a member who tries different quantities', () => {
    const answers = (rivals: string) => {
      const { story, runId } = scheduled();
      joins(story, runId, first, rivals);
      return ['1', '399', '401', '999', '1000', '1001'].map((own) => joins(story, runId, second, own).refusal);
    };
    expect(answers('600')).toEqual(answers('1'));
    expect(answers('600').at(-1)).toMatchObject({
      code: 'RUN_FULL',
      message: 'This run can take 1000 kg at most. Enter a smaller quantity, or wait for the next run.',
    });
  });

  it('takes the members who joined first if it is oversubscribed', () => {
    const { story, runId } = scheduled();
    for (const [minute, [member, quantity]] of (
      [
        [first, '10'],
        [second, '600'],
        [third, '401'],
        [first, '400'],
      ] as const
    ).entries())
      joins(story.at(later(run.joiningEndsAt, (minute - 9) * 60_000)), runId, member, quantity);
    story.at(run.joiningEndsAt);
    const data = { members: 2, quantity: kg('1000'), leftOut: [third] };
    expect(story.world.log.at(-1)).toMatchObject({ type: 'RunJoiningClosed', data });
    expect([...story.asset.runs.get(runId)!.participants.keys()].sort()).toEqual([first, second]);
    expect(story.facts('committed').at(-1)).toMatchObject({ enterprise: third, binding: false });
  });

  it('refuses to let a member join with a quantity of zero or in the wrong unit', () => {
    const { story, runId } = scheduled();
    expect(joins(story, runId, first, '1', 't').refusal?.code).toBe('WRONG_UNIT');
    expect(joins(story, runId, first, '0').refusal?.code).toBe('QUANTITY_NOT_POSITIVE');
    expect(joins(story, 'run_none', first, '1').refusal?.code).toBe('NOT_FOUND');
    expect(joins(story, runId, 'enterprise_none' as EnterpriseId, '1').refusal?.code).toBe('NOT_FOUND');
  });

  it('can be left until joining ends', () => {
    const { story, runId } = scheduled();
    expect(leaves(story, runId, first).refusal?.code).toBe('NOT_IN_RUN');
    joins(story, runId, first, '600');
    expect(leaves(story, runId, first).refusal).toBeUndefined();
    joins(story, runId, first, '600');
    story.at(monday('12:00'));
    expect(leaves(story, runId, first).refusal?.code).toBe('JOINING_CLOSED');
    expect(joins(story, runId, second, '1').refusal?.code).toBe('JOINING_CLOSED');
  });

  it('goes ahead with the members that have joined when joining ends', () => {
    const { story, runId } = scheduled();
    joins(story, runId, first, '300');
    story.at(monday('12:00'));
    expect(story.world.log.at(-1)).toMatchObject({
      type: 'RunJoiningClosed',
      data: { members: 1, quantity: kg('300') },
    });
  });

  it.each([
    ['too little', ['299']],
    ['nothing', []],
  ])('is cancelled and frees its time if %s was announced', (_what, quantities) => {
    const { story, runId } = scheduled();
    for (const quantity of quantities) joins(story, runId, first, quantity);
    story.at(monday('12:00'));
    expect(story.world.log.at(-1)).toMatchObject({ type: 'RunCancelled', data: { cause: 'BELOW_MINIMUM' } });
    story.book(1, monday('15:00'), monday('16:00'));
    expect(joins(story, runId, first, '300').refusal?.code).toBe('RUN_IS_OVER');
  });

  it('is cancelled if no member joins, even if it has no minimum', () => {
    const { minimum: _, ...terms } = run;
    const story = new AssetStory();
    story.does(ScheduleRun, terms);
    story.at(monday('12:00'));
    expect(story.types().at(-1)).toBe('RunCancelled');
  });

  it('frees its time for the waitlist when a coordinator cancels it', () => {
    const { story, runId } = scheduled();
    const slot = { enterpriseId: third, start: monday('15:00'), end: monday('16:00') };
    story.does(RequestBooking, { ...slot, orWait: true }, delegateOf(third));
    const { events } = story.does(CancelRun, { runId });
    expect(events.map(({ type }) => type)).toEqual(['RunCancelled', 'BookingPromoted']);
  });
});

describe('completing a joint run', () => {
  const completes = (story: AssetStory, runId: string, change: JsonObject = {}, at = monday('17:30')) =>
    story.tries(CompleteRun, { runId, cost: etb(1000_00), ...change }, coordinator, at);

  const over = (sharing?: 'EQUAL') => {
    const { story, runId } = scheduled(sharing ? { sharing } : {});
    for (const [member, quantity] of [first, second, third].map(
      (id, index) => [id, ['100', '200', '400'][index]!] as const,
    ))
      joins(story, runId, member, quantity);
    return { story: story.at(monday('18:00')), runId };
  };

  const shares = (events: readonly { type: string; data: JsonObject }[]) =>
    events
      .filter(({ type }) => type === 'RunCostShared')
      .map(({ data }) => [data['enterpriseId'], (data['amount'] as { minor: number }).minor, data['attended']]);

  it('shares its cost by quantity, to the cent, also among absent members', () => {
    const { story, runId } = over();
    const { events } = completes(story, runId, { absent: [second] });
    expect(shares(events)).toEqual([
      [first, 142_86, true],
      [second, 285_71, false],
      [third, 571_43, true],
    ]);
    expect(events[0]).toMatchObject({ type: 'RunCompleted', data: { members: 3, absent: [second] } });
  });

  it('can share its cost equally', () => {
    const { story, runId } = over('EQUAL');
    const parts = shares(completes(story, runId).events).map(([, minor]) => minor as number);
    expect([...parts].sort()).toEqual([333_33, 333_33, 333_34]);
  });

  it('is refused before the run starts or while joining is open', () => {
    const early = scheduled();
    joins(early.story, early.runId, first, '300');
    expect(completes(early.story, early.runId, {}, monday('08:00')).refusal?.code).toBe('JOINING_OPEN');
    const { story, runId } = over();
    expect(completes(story, runId, {}, monday('13:59')).refusal?.code).toBe('TOLD_OUT_OF_ORDER');
  });

  it('sets the due date from the day of recording, not from the day of the run', () => {
    const { story, runId } = over();
    const { events } = completes(story.at(later(monday('18:00'), 60 * 86_400_000)), runId);
    expect(events[2]!.data).toMatchObject({
      at: monday('17:30'),
      dueAt: later(monday('18:00'), 90 * 86_400_000),
    });
  });

  it('is possible although a downtime was entered for the run’s time afterwards', () => {
    const { story, runId } = over();
    const back = monday('20:00');
    story.does(ReportDowntime, { expectedEndAt: back, cause: 'BREAKDOWN' }, custodian, monday('13:50'));
    expect(completes(story, runId).refusal).toBeUndefined();
  });

  it('is possible only once, and can list as absent only members that joined', () => {
    const { story, runId } = over();
    expect(completes(story, runId, { absent: [memberId(9)] }).refusal?.code).toBe('NOT_IN_RUN');
    expect(completes(story, runId).refusal).toBeUndefined();
    expect(completes(story, runId).refusal?.code).toBe('RUN_IS_OVER');
  });

  it('frees the rest of its time if it ends early', () => {
    const { story, runId } = over();
    story.world.now = monday('18:00');
    completes(story, runId);
    expect(story.asset.calendar.byDay.isEmpty()).toBe(true);
  });

  it('charges nobody if the run cost nothing', () => {
    const { story, runId } = over();
    expect(shares(completes(story, runId, { cost: etb(0) }).events).map(([, minor]) => minor)).toEqual([0, 0, 0]);
  });

  it.each(['16:00', '19:00'])('is possible for a run that had begun when its asset was retired at %s', (time) => {
    const { story, runId } = over();
    story.world.now = monday(time);
    expect(story.does(RetireAsset, { reason: 'Worn out.' }).events.at(-1)!.type).toBe('AssetRetired');
    const answer = completes(story.at(monday('19:00')), runId);
    expect([answer.refusal, shares(answer.events).length]).toEqual([undefined, 3]);
  });

  it('can be replaced by cancelling the run, if the asset was retired after the run began', () => {
    const { story, runId } = over();
    const ahead = { start: monday('20:00'), end: monday('21:00'), joiningEndsAt: monday('20:00') };
    story.does(ScheduleRun, { ...run, ...ahead });
    expect(story.does(RetireAsset, { reason: 'Worn out.' }).events.at(-1)).toMatchObject({ type: 'RunCancelled' });
    expect(story.tries(CancelRun, { runId }).refusal).toBeUndefined();
  });

  it('charges nobody until another person approves, if the cost is far above the estimate', () => {
    const { story, runId } = over();
    const { estimatedCost: estimate } = story.asset.runs.get(runId)!;
    const cost = { ...estimate, minor: estimate.minor * 1000 };
    expect(shares(completes(story, runId, { cost }).events)).toEqual([]);
    const approves = (actor = treasurer) => story.tries(ApproveRunCost, { runId }, actor);
    expect([approves(coordinator).refusal?.code, story.owes(first)]).toEqual(['SAME_PERSON', 0]);
    expect(shares(approves().events)).toHaveLength(3);
    expect(approves().refusal?.code).toBe('NO_COST_TO_APPROVE');
  });

  it('lets a wrong cost be corrected later, and each member pays or gets the difference', () => {
    const { story, runId } = over('EQUAL');
    const owes = () => story.members.map((id) => Math.round(story.owes(id) / 100));
    expect(story.tries(CorrectRunCost, { runId, cost: etb(1_00) }).refusal?.code).toBe('RUN_NOT_COMPLETED');
    completes(story, runId, { cost: etb(900_00), supplierId });
    for (const member of story.members) story.pay(member, 300_00);
    story.at(later(story.world.now, 60 * 86_400_000));
    story.does(CorrectRunCost, { runId, cost: etb(600_00) });
    expect([...owes(), story.owes(supplierId)]).toEqual([-100, -100, -100, -600_00]);
    story.does(CorrectRunCost, { runId, cost: etb(960_00) });
    expect([...owes(), story.owes(supplierId)]).toEqual([20, 20, 20, -960_00]);
  });

  it('is not permitted to a custodian', () => {
    const { story, runId } = over();
    const completion = { runId, cost: etb(1) };
    expect(story.tries(CompleteRun, completion, custodian).refusal?.code).toBe('NOT_PERMITTED');
  });
});
