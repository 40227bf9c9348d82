// A basket is corrected after the order was placed.
import * as domain from '@jointly/domain';
import { basketLines, paper } from '@jointly/domain/testing';
import type { Play } from '../play';
import { roundOf } from './round-settling';

export function correctBasket(play: Play, roundId: string): void {
  const { enterpriseId } = play.dice.pick(domain.listCountingBaskets(roundOf(play, roundId)));
  const lines = basketLines({ FLOUR: play.dice.pick([55, 5]), ...play.dice.maybe({ OIL: [5, 8] }) });
  play.officer(domain.CorrectBasket, { roundId, enterpriseId, lines, evidence: paper });
}
