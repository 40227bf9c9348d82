// A quality mark, as far as the wording of its requirements goes.
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import { created, type Play } from '../play';
import { reason, type Moves } from './course';

const criteria = { requirements: 'The oil is pressed cold.', years: 2, evidence: paper };

export const setUpMark = (play: Play): string =>
  created(play.officer(domain.SetUpQualityMark, { title: 'Good oil', ...criteria }), 'markId');

/** An edit that is left waiting may find the mark called off. */
function editRequirements(play: Play): void {
  const markId = setUpMark(play);
  if (!play.dice.oneIn(2)) play.officer(domain.ChangeMarkCriteria, { markId, ...criteria, years: 3 });
  const edit = { criteriaVersion: play.dice.pick([1, 2]), requirements: 'The oil is pressed cold, and filtered.' };
  play.officer(domain.EditMarkRequirements, { markId, ...edit });
  if (!play.dice.oneIn(2)) play.officer(domain.CallOffQualityMark, { markId, reason });
}

export const markMoves: Moves = { 'the requirements of a quality mark are edited': editRequirements };
