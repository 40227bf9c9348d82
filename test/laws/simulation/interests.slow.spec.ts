import { treasurer } from '@jointly/domain/testing';
import { playHistory, type Step } from './history';
import { checkInterests } from './laws/own-firm';
import { listRemarksOfAudit } from './laws/verdict';

const step = (subject: string, move: string, seed = 0): Step => [subject, move, seed, 'plainly'];
const stateInterests = (seed: number) =>
  ['supplier', 'buyer'].map((party) => step('interests', `an officer has an interest in the ${party}`, seed));

describe.each([
  ['treasurer', 0],
  ['coordinator', 713171],
])('A %s with an interest', (_officer, seed) => {
  it.each(['purchase', 'round', 'machine', 'sale', 'campaign', 'record'])(
    'approves nothing about that party in a %s, and does nothing that the audit objects to',
    (kind) => {
      const play = playHistory({ seed: 0, steps: [...stateInterests(seed), step(kind, 'runs its course')] });
      expect(() => checkInterests(play)).not.toThrow();
      expect(listRemarksOfAudit(play.world.log)).toEqual([]);
    },
  );
});

it.each([
  ['consortium', 'its guarantee for a member is called', 320619, 0],
  ['machine', 'it needs no payment, or does after all', 0, 0],
  ['machine', 'its sale is corrected or taken back', 0, 12],
])('An officer with an interest approves no correction that concerns that party (%s: %s)', (kind, move, who, seed) => {
  const play = playHistory({ seed: 0, steps: [...stateInterests(who), step(kind, move, seed)] });
  expect(() => checkInterests(play)).not.toThrow();
  expect(listRemarksOfAudit(play.world.log)).toEqual([]);
});

it('An officer approves again once the interest has ended, and the law would notice it before', () => {
  const ending = step('interests', 'an interest ends');
  const play = playHistory({ seed: 0, steps: [stateInterests(0)[0]!, ending, step('record', 'runs its course')] });
  checkInterests(play);
  const { log } = play.world;
  log.splice(
    log.findIndex(({ type }) => type === 'PartyInterestEnded'),
    1,
  );
  expect(() => checkInterests(play)).toThrow(`${treasurer} approved`);
});
