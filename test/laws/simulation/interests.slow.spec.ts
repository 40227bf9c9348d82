import { treasurer } from '@jointly/domain/testing';
import { playHistory, type Step } from './history';
import { checkInterests } from './laws/own-firm';

const step = (subject: string, move: string): Step => [subject, move, 0, 'plainly'];
const interests = ['supplier', 'buyer'].map((party) => step('interests', `an officer has an interest in the ${party}`));

it.each(['purchase', 'round', 'machine', 'sale', 'campaign', 'record'])(
  'An officer with an interest approves nothing about that party in a %s',
  (kind) => {
    const play = playHistory({ seed: 0, steps: [...interests, step(kind, 'runs its course')] });
    expect(() => checkInterests(play)).not.toThrow();
  },
);

it('An officer approves again once the interest has ended, and the law would notice it before', () => {
  const ending = step('interests', 'an interest ends');
  const play = playHistory({ seed: 0, steps: [interests[0]!, ending, step('record', 'runs its course')] });
  checkInterests(play);
  const { log } = play.world;
  log.splice(
    log.findIndex(({ type }) => type === 'PartyInterestEnded'),
    1,
  );
  expect(() => checkInterests(play)).toThrow(`${treasurer} approved`);
});
