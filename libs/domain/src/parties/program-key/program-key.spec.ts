import { days, instant, later, logStream, systemActor, type Instant } from '@jointly/kernel';
import { associationStream } from '../../framework/streams';
import { coordinator, delegateOf, hawi, idIn, memberId, morning, roleGranted, Story } from '../../testing';
import { secondTreasurer, testAssociation, treasurer, type GivenEvent } from '../../testing';
import { ApproveProgramKey, CreateProgramKey, ResumeProgramKey, RevokeProgramKey } from './commands';
import { ReadFeed } from './feed-readers';
import { determineKeyStatus, programKeysStream, type KeyLookups, type KeysState } from './state';

const inDays = (count: number): Instant => later(morning, days(count));
const key = { name: 'Accounting', scopes: ['MONEY' as const], endsAt: inDays(365), secretHash: 'h'.repeat(43) };

/** The treasurer has made a key. */
class KeyStory extends Story {
  readonly key = { programKeyId: idIn(this.does(CreateProgramKey, key, treasurer), 'programKeyId') };

  get status() {
    const { world } = this;
    const known: KeyLookups = {
      association: { state: world.state(associationStream(testAssociation)) },
      restores: { state: world.state(logStream(testAssociation)) },
    };
    return determineKeyStatus(world.state<KeysState>(programKeysStream(testAssociation)).keys[0]!, known, world.now);
  }

  approve(): this {
    this.does(ApproveProgramKey, this.key, coordinator);
    return this;
  }

  changeRoles(...events: GivenEvent[]): void {
    this.world.tell(associationStream(testAssociation), ...events);
  }

  restore(epoch: number): void {
    this.world.tell(logStream(testAssociation), { type: 'LogRestored', data: { epoch } });
  }
}

const treasurerUntil = (end?: Instant): GivenEvent => ({
  type: 'RoleGranted',
  data: { personId: treasurer, role: 'TREASURER', ...(end && { end }) },
});

it('A program’s API key is active from its approval by a second officer until its end date', () => {
  const story = new KeyStory();
  expect(story.status).toBe('PROPOSED');
  expect(story.tries(ApproveProgramKey, story.key, treasurer).refusal?.code).toBe('SAME_PERSON');
  expect(story.tries(ApproveProgramKey, story.key, delegateOf(memberId(1))).refusal?.code).toBe('NOT_PERMITTED');
  expect(story.approve().status).toBe('ACTIVE');
  story.world.now = key.endsAt;
  expect(story.status).toBe('EXPIRED');
});

it('A program’s API key that was revoked can’t be resumed', () => {
  const story = new KeyStory().approve();
  story.does(RevokeProgramKey, story.key, secondTreasurer);
  expect(story.status).toBe('REVOKED');
  expect(story.tries(ResumeProgramKey, story.key).refusal?.code).toBe('KEY_ENDED');
});

it('A program’s API key stops working for good when its creator loses their role', () => {
  const story = new KeyStory().approve();
  story.changeRoles({ type: 'RoleRevoked', data: { personId: treasurer, role: 'TREASURER' } });
  expect(story.status).toBe('MAKER_LEFT');
  story.changeRoles(treasurerUntil());
  expect(story.status).toBe('MAKER_LEFT');
  story.does(ApproveProgramKey, { programKeyId: idIn(story.does(CreateProgramKey, key, treasurer), 'programKeyId') });
});

it('A program’s API key stays active until its creator’s extended term of office ends', () => {
  const story = new KeyStory().approve();
  story.changeRoles(treasurerUntil(inDays(10)), treasurerUntil(inDays(20)), roleGranted(hawi, 'MEDIATOR'));
  story.world.now = inDays(19);
  expect(story.status).toBe('ACTIVE');
  story.world.now = inDays(20);
  expect(story.status).toBe('MAKER_LEFT');
  story.changeRoles(treasurerUntil());
  expect(story.status).toBe('MAKER_LEFT');
});

it('Restoring the log from a backup suspends a program’s API key until two people resume it', () => {
  const story = new KeyStory().approve();
  expect(story.tries(ResumeProgramKey, story.key).refusal?.code).toBe('KEY_NOT_SUSPENDED');
  story.restore(7);
  expect(story.status).toBe('SUSPENDED');
  expect(story.tries(ApproveProgramKey, story.key).refusal).toBeDefined();
  story.does(ResumeProgramKey, story.key, secondTreasurer);
  expect(story.tries(ApproveProgramKey, story.key, secondTreasurer).refusal?.code).toBe('SAME_PERSON');
  expect(story.approve().status).toBe('ACTIVE');
  story.restore(8);
  expect(story.status).toBe('SUSPENDED');
});

it.each([morning, inDays(733)])(
  'Creating a program’s API key is refused if its end date %s is out of range',
  (endsAt) => {
    expect(new Story().tries(CreateProgramKey, { ...key, endsAt }).refusal?.code).toBe('KEY_END_OUT_OF_RANGE');
  },
);

it('An association can have at most twenty program keys that are not revoked', () => {
  const story = new KeyStory();
  for (let count = 1; count < 20; count++) story.does(CreateProgramKey, key);
  expect(story.tries(CreateProgramKey, key).refusal?.code).toBe('TOO_MANY_KEYS');
  story.does(RevokeProgramKey, story.key);
  story.does(CreateProgramKey, key);
});

it('A program that reads the event feed several times a day is recorded only once that day', () => {
  const story = new KeyStory().approve();
  const looksAt = (at: string): number => {
    story.world.now = instant(at);
    return story.does(ReadFeed, { readerId: story.key.programKeyId }, systemActor).events.length;
  };
  expect(['2026-01-05T09:00:00Z', '2026-01-05T20:59:00Z', '2026-01-05T21:00:00Z'].map(looksAt)).toEqual([1, 0, 1]);
  expect(story.tries(ReadFeed, { readerId: coordinator }).refusal?.code).toBe('NOT_PERMITTED');
});
