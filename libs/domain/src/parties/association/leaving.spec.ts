import { daysAfter, endOfTime, systemActor, type AnyCommandDefinition, type PersonId } from '@jointly/kernel';
import { lenderFiguresIn, member, trustIn } from '../../accounts/trust.fixture';
import { allCommands } from '../../catalogue/catalogue';
import { calculateEndOfPause } from '../../catalogue/closed';
import { advanceTime, type FigureTime } from '../../party-states/association/closures';
import { bills, coordinator, receipt, roleGranted, secondTreasurer, Story, treasurer } from '../../testing';
import {
  AllowArchive,
  AllowErasure,
  CloseAssociation,
  EraseAssociation,
  ReopenAssociation,
  RepeatErasure,
  TakeArchive,
  WithdrawLeavingConsent,
} from './leaving';

const auditor = 'person_full_auditor' as PersonId;
const auditorOfYear = 'person_year_auditor' as PersonId;

function withAuditors(): Story {
  const story = new Story();
  const end = daysAfter(story.world.now, 400);
  for (const [person, limits] of [[auditor, {}] as const, [auditorOfYear, { end }] as const]) {
    const { type, data } = roleGranted(person, 'AUDITOR');
    story.world.tell(story.stream, { type, data: { ...data, end, scope: { purpose: 'The end', ...limits } } });
  }
  return story;
}

function wait({ world }: Story, days: number): void {
  world.now = daysAfter(world.now, days);
}

describe('The archive', () => {
  const refusalsIn = (story: Story) =>
    [coordinator, auditor, auditorOfYear].map((person) => story.tries(TakeArchive, {}, person).refusal?.code);

  it('needs two officers, goes only to officers and auditors without limits, and can be withdrawn by one', () => {
    const story = withAuditors();
    const unavailable = ['NOT_READY_TO_LEAVE', 'NOT_READY_TO_LEAVE', 'NOT_PERMITTED'];
    const proposed = story.world.ask(AllowArchive, {}, coordinator);
    expect(refusalsIn(story)).toEqual(unavailable);
    story.world.approved(proposed);
    expect(refusalsIn(story)).toEqual([undefined, undefined, 'NOT_PERMITTED']);
    story.does(WithdrawLeavingConsent, {}, treasurer);
    expect(refusalsIn(story)).toEqual(unavailable);
  });
});

describe('An erasure', () => {
  const steps = {
    consent: (story: Story) => story.does(AllowErasure, {}),
    download: (story: Story) => story.does(TakeArchive, {}, auditor),
    wait: (story: Story) => wait(story, 90),
  };
  const erase = (story: Story) => story.tries(EraseAssociation, {}, systemActor);
  function closed(...furtherSteps: ((story: Story) => unknown)[]): Story {
    const story = withAuditors();
    story.does(CloseAssociation, {});
    for (const step of furtherSteps) step(story);
    return story;
  }

  it('is recorded once, and nothing follows it', () => {
    const story = closed(steps.consent, steps.download, steps.wait);
    expect(story.tries(EraseAssociation, {}).refusal?.code).toBe('ASSOCIATION_CLOSED');
    expect(erase(story).events).toMatchObject([{ type: 'AssociationErased' }]);
    expect(erase(story)).toEqual({ refusal: undefined, events: [] });
    expect(story.tries(ReopenAssociation, { debtors: [] }).refusal?.code).toBe('NOT_FOUND');
  });

  it.each([
    ['open', withAuditors],
    ['closed', closed],
    ['allowed to be erased', () => closed(steps.consent)],
  ])('is repeated with its record if a restore left the association %s, and time then stands still', (_, restore) => {
    const story = restore();
    const { world } = story;
    const closedAt = world.now;
    const record = { erasedAt: daysAfter(closedAt, 90), signature: 'A'.repeat(86) };
    expect(story.tries(RepeatErasure, record).refusal).toBeDefined();
    const { events } = story.tries(RepeatErasure, record, systemActor);
    expect(events).toMatchObject([{ type: 'ErasureRecordAccepted', data: record }, { type: 'AssociationErased' }]);
    expect(story.tries(RepeatErasure, record, systemActor)).toEqual({ refusal: undefined, events: [] });
    expect(erase(story)).toEqual({ refusal: undefined, events: [] });
    expect(story.tries(ReopenAssociation, { debtors: [] }).refusal?.code).toBe('NOT_FOUND');
    expect(story.tries(AllowArchive, {}).refusal?.code).toBe('ASSOCIATION_CLOSED');
    expect(calculateEndOfPause('account', world.state(story.stream))).toBe(endOfTime);
    const time = world.log.reduce<FigureTime | undefined>(advanceTime, undefined);
    expect(time?.closures).toEqual([{ from: closedAt, until: endOfTime }]);
  });

  const downloadByDeciders = (story: Story) =>
    [coordinator, treasurer].map((officer) => story.does(TakeArchive, {}, officer));
  const allowByThird = (story: Story) => story.does(AllowErasure, {}, secondTreasurer);
  const downloadByThird = (story: Story) => story.does(TakeArchive, {}, secondTreasurer);
  const withdraw = (story: Story) => story.does(WithdrawLeavingConsent, {});
  const reopen = (story: Story) => story.does(ReopenAssociation, { debtors: [] });
  const closeAgain = (story: Story) => story.does(CloseAssociation, {});

  it.each([
    ['without consent', [steps.download, steps.wait], 'allow the erasure'],
    ['after a withdrawn consent', [steps.consent, steps.download, steps.wait, withdraw], 'allow the erasure'],
    ['if only the closing officers have the archive', [steps.consent, downloadByDeciders, steps.wait], 'download'],
    ['if only a consenting officer has the archive', [allowByThird, downloadByThird, steps.wait], 'download'],
    ['after 89 days', [steps.consent, steps.download, (story: Story) => wait(story, 89)], '90 days'],
    [
      '13 days after a late consent',
      [steps.download, steps.wait, steps.consent, (story: Story) => wait(story, 13)],
      '14 days',
    ],
    ['after a reopening', [steps.consent, steps.download, steps.wait, reopen], 'Close the association'],
    [
      'with the archive of an earlier closing',
      [steps.download, reopen, closeAgain, steps.consent, steps.wait],
      'download',
    ],
  ])('is refused %s', (_case, furtherSteps, advice) => {
    expect(erase(closed(...furtherSteps)).refusal?.message).toContain(advice);
  });
});

it.each<[AnyCommandDefinition, AnyCommandDefinition[]]>([
  [CloseAssociation, [CloseAssociation, ReopenAssociation]],
  [ReopenAssociation, [ReopenAssociation, CloseAssociation]],
  [AllowErasure, [ReopenAssociation, CloseAssociation]],
])('A proposal that was left waiting ends with the next closing or reopening (%#)', (command, laterSteps) => {
  const story = new Story();
  const inputOf = (step: unknown) => (step === ReopenAssociation ? { debtors: [] } : {});
  if (command !== CloseAssociation) story.does(CloseAssociation, {});
  const { changeId, said } = story.world.ask(command, inputOf(command), secondTreasurer).events[0]!.data;
  wait(story, 1);
  for (const step of laterSteps) story.does(step, inputOf(step));
  const approval = allCommands.find(({ type }) => type === `Approve${command.type}`)!;
  expect(story.world.ask(approval, { changeId, said }, treasurer).refusal?.code).toBe('NOT_FOUND');
});

describe('After a reopening', () => {
  const debtors = [{ enterpriseId: member }];
  /** A bill is due in so many days. The association is closed on day 10, and reopened on day 100. */
  function reopened(dueInDays: number): Story<'purchaseId'> {
    const story = new Story<'purchaseId'>();
    bills(story, member, 100_00, dueInDays);
    wait(story, 10);
    story.does(CloseAssociation, {});
    wait(story, 90);
    story.does(ReopenAssociation, { debtors });
    return story;
  }

  it.each([
    ['fell due on the day of the closing', 10, 107, 0],
    ['fell due meanwhile', 30, 107, 0],
    ['fell due meanwhile, and waits eight days', 30, 108, 1],
    ['is due within the week', 102, 107, 0],
    ['is due later', 120, 120, 0],
    ['was overdue before', 9, 101, 2],
    ['was overdue before, and is paid at once', 5, 100, 5],
  ])('a bill that %s is late by so many days', (_case, dueInDays, paidOnDay, daysLate) => {
    const story = reopened(dueInDays);
    wait(story, paidOnDay - 100);
    story.pay(member, 100_00, { evidence: receipt });
    expect(lenderFiguresIn(story).bills).toMatchObject([{ daysPastDue: daysLate }]);
    expect(trustIn(story).commitments).toMatchObject({ k: daysLate > 0 ? 0 : 1, n: 1 });
  });

  it('processes that start over postpone no later bill', () => {
    const story = reopened(9);
    bills(story, member, 50_00, 2);
    expect(story.world.startOver()).toEqual([]);
  });
});
