// A saved history once broke a law. Moves and mistakes change, so its replay also checks that it still does its job.
import { playHistory, playStep, type History, type Step } from './history';
import { requireThat, type Law } from './laws/law';
import type { Play } from './play';
import { findBreach } from './search';

export interface SavedHistory extends History {
  /** The law that it broke. For law 4, `mendedMistakeOf` names the mistake and its variant. */
  readonly law: Law;
}

/** Plays a step, and says in which ways it fell short. The list is empty if the step did what its move says. */
function listShortfalls(play: Play, step: Step): string[] {
  const { now, story } = play;
  const storyLength = story.length;
  play.refusals.clear();
  playStep(play, step);
  const hasRecorded = story.slice(storyLength).some((line) => typeof line !== 'string' && line.firstEvent);
  if (hasRecorded) return play.hasFoundNothing ? ['only prepares'] : [];
  const refusals = [...play.refusals.values()].map(({ code }) => `refused with ${code}`);
  if (refusals.length > 0) return refusals;
  const isWaiting = step[0] === 'clock' || (play.now > now && !play.hasFoundNothing);
  return isWaiting ? [] : ['records nothing'];
}

function playSavedStep(play: Play, step: Step): void {
  const [subject, move, , , mark] = step;
  const shortfalls = listShortfalls(play, step);
  requireThat(
    mark ? shortfalls.includes(mark) : shortfalls.length === 0,
    `The step "${subject}: ${move}" was saved as "${mark ?? 'accepted'}", and is now "${shortfalls[0] ?? 'accepted'}".`,
  );
}

/**
 * Checks the history's own law, and then the other ones that are given.
 * @returns the report of the first breach, or undefined if all laws hold
 */
export async function replaySaved({ law, ...history }: SavedHistory, otherLaws: readonly Law[] = []) {
  const onNothingToCheck = () => requireThat(false, 'The history gives this law nothing to check.');
  const ownLaw: Law = { ...law, check: (played) => law.check({ ...played, onNothingToCheck }) };
  const laws = [ownLaw, ...otherLaws.filter(({ title }) => title !== law.title)];
  const finding = await findBreach(history, laws, (_, start) => playHistory(history, start, playSavedStep));
  return finding?.report;
}
