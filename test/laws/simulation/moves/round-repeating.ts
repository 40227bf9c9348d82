// The rounds of an agreement open by themselves.
import * as domain from '@jointly/domain';
import type { Play } from '../play';

/** @returns the ids of the rounds that opened */
export function repeatForSomeWeeks(play: Play, agreementId: string): string[] {
  const eventsBefore = play.world.log.length;
  const first = play.inDays(6);
  const second = play.inDays(13);
  play.officer(domain.RepeatRounds, { agreementId, closesAt: first, everyWeeks: 1, daysOpen: 5 });
  for (const closesAt of [first, second]) play.officer(domain.SkipRoundDate, { agreementId, closesAt });
  play.officer(domain.RestoreRoundDate, { agreementId, closesAt: play.dice.pick([second, first]) });
  play.wait(play.dice.pick([9, 2, 16]));
  play.officer(domain.StopRepeatingRounds, { agreementId });
  const opened = play.world.log.slice(eventsBefore).filter(({ type }) => type === 'OrderRoundOpened');
  return opened.map(({ data }) => data['roundId'] as string);
}
