// Law 15. A member's word alone changes no account and no reliability. The history is played again in an association
// that refuses all splits and suggestions. Bills are the word of two officers, so neither play turns a split into bills.
import { ChangeRules } from '@jointly/domain';
import { listItems } from '../books';
import { listEvents, listSplits } from '../deeds/records';
import { hasStepsOn, playHistory, type History } from '../history';
import { billingOfSplit } from '../moves/split';
import { Play } from '../play';
import { requireSameFigures } from './beside-the-point';
import { requireSame, requireThat, type Law } from './law';

export const membersWord: Law = {
  title: 'Law 15, a member’s word binds nobody else',
  async check({ history, play, figures, onNothingToCheck }) {
    if (!hasStepsOn(history, 'split', 'suggestion')) return onNothingToCheck?.();
    for (const { action, amounts } of await figures.results.lines())
      if (amounts.due || amounts.kept) requireThat(!isOfSplit(play, action.id), `${action.id} adds a commitment.`);

    const unbilled = { ...history, steps: history.steps.filter(([, move]) => move !== billingOfSplit) };
    const allowed = unbilled.steps.length < history.steps.length ? playHistory(unbilled) : play;
    const refused = playWithoutMembersWord(unbilled);
    requireSame('The accounts', readAccounts(allowed), readAccounts(refused), allowed);
    await requireSameFigures(allowed, refused, (name) => !isOfSplit(allowed, name));
  },
};

const isOfSplit = ({ world }: Play, name: string): boolean =>
  listSplits(world).some(({ recordId }) => name.startsWith(recordId));

function playWithoutMembersWord(history: History): Play {
  const play = new Play(history);
  play.step('only officers may start', () => play.officer(ChangeRules, { membersMayStart: false }));
  const { world } = playHistory(history, play);
  const started = [...listSplits(world), ...listEvents(world, 'JointActionSuggested')];
  requireThat(started.length === 0, 'A member started something against the rule.');
  return play;
}

const readAccounts = ({ world }: Play): object =>
  Object.fromEntries(
    listItems(world).map(({ whose, itemId, left, open, dues }) => [
      `${whose.party.id} ${itemId}`,
      { left, open, dues },
    ]),
  );
