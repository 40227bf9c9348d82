// Law 3. No figure moves if a record gets a new title, or is withdrawn and entered again.
import { union } from 'es-toolkit';
import { hasAllChecks } from '@jointly/domain';
import { listSplits } from '../deeds/records';
import { Dice } from '../dice';
import { listActions } from '../moves/course';
import { correcting, findVersion, record, withdrawRecord } from '../moves/record';
import type { Play } from '../play';
import { requireSameFigures } from './beside-the-point';
import { exemptSetOffs } from './lasting-effects';
import { allExcept, type Law } from './law';

export const recordedAgain: Law = {
  title: 'Law 3, a record that is renamed or entered again',
  async check({ history: { seed }, play }) {
    const plain = play.fork().step('officers catch up, and days pass', catchUp, seed);
    const splitIds = listSplits(plain.world).map(({ recordId }) => recordId);
    // A correction by two officers is an approval, so it lets a split count that still lacked its checks.
    const recordIds = union(listActions(plain, record.kind), splitIds).filter((id) => {
      const version = findVersion(plain, id);
      return version && hasAllChecks(version);
    });
    if (recordIds.length === 0) return;
    const dice = new Dice(seed);
    const recordId = dice.pick(recordIds);
    // Officers can't enter a member's split again.
    const [title, change] = dice.pick(Object.entries(splitIds.includes(recordId) ? renaming : changes));
    // An approver who sells nothing makes a sale's gain hard, so the same person approves again.
    plain.firstApprovers = findVersion(plain, recordId)?.approvedBy.toReversed() ?? [];
    const changed = plain.fork().step(title, (fork) => change(fork, recordId));
    // An opening list that came later can forbid billing that day again.
    const version = findVersion(changed, recordId);
    if (!version) return;
    // Proceeds and outlays that are entered again are a new credit, so the rule for set-offs applies.
    const setOffs = exemptSetOffs(changed, plain);
    await requireSameFigures(
      changed,
      plain,
      allExcept(version.kind === 'SALE' || version.paidBy?.length ? setOffs : []),
    );
  },
};

function catchUp(play: Play): void {
  for (const proposal of play.waiting) play.decide(proposal, 'approve');
  play.wait(play.dice.pick([40, 1]));
}

function enterAgain(play: Play, recordId: string): void {
  withdrawRecord(play, recordId);
  correcting((old) => old)(play, recordId);
}

const renaming = { 'the record gets a new title': correcting((old) => ({ ...old, title: 'Renamed' })) };
const changes = {
  'the record is withdrawn and entered again': enterAgain,
  ...renaming,
};
