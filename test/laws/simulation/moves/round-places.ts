// A round gets several places to collect, and members collect at one of them.
import * as domain from '@jointly/domain';
import { members } from '../founding';
import type { Play } from '../play';
import { roundOf } from './round-settling';

/** The first of the round's places stays, and the others are replaced. */
function setPlaces(play: Play, roundId: string): string[] {
  const kept = roundOf(play, roundId).places?.[0] ?? { name: 'Hall', details: 'Friday afternoon' };
  const places = [kept, { name: play.dice.pick(['School', 'Market']) }];
  play.officer(domain.SetRoundPlaces, { roundId, places });
  return (roundOf(play, roundId).places ?? []).map(({ placeId }) => placeId);
}

export function choosePlaces(play: Play, roundId: string): void {
  const placeIds = setPlaces(play, roundId);
  if (placeIds.length === 0) return;
  for (const enterpriseId of play.dice.most(members))
    play.member(domain.ChooseRoundPlace, { roundId, enterpriseId, placeId: play.dice.pick(placeIds) });
}

export function assignPlace(play: Play, roundId: string): void {
  const placeId = setPlaces(play, roundId).at(-1);
  if (placeId) play.officer(domain.AssignRoundPlace, { roundId, enterpriseId: play.dice.pick(members), placeId });
}
