import type { PersonId } from '@jointly/kernel';
import {
  ConsortiumStory,
  coordinator,
  idIn,
  officer,
  paper,
  rulesWith,
  secondTreasurer,
  treasurer,
} from '../../testing';
import { ConfirmVotes, RejectVotes, ReportVotes, type Motion } from '.';

describe('An election with several candidates', () => {
  const candidates = [officer, treasurer, secondTreasurer];

  /** Each is a candidate for the office, and gets so many votes of five. */
  const elects = (office: 'CHAIR' | 'BOARD', votes: readonly number[], rules = rulesWith({ BOARD_SEATS: '2' })) => {
    const story = new ConsortiumStory({ members: 5, rules });
    const people = candidates.slice(0, votes.length);
    for (const person of people) story.knows(person);
    const items = story.begins(story.calls(people.map((personId) => ({ subject: 'ELECT', personId, office }))));
    for (const [place, item] of items.entries())
      for (const member of [1, 2, 3, 4, 5]) story.votes(item, member <= votes[place]! ? 'FOR' : 'AGAINST', member);
    const outcomes = story.ends(items[0]!);
    return [outcomes, story.consortium.officers.size];
  };

  it('fills the seats by votes, and repeats the vote on a tie for the last seat', () => {
    expect(elects('CHAIR', [3, 5])).toEqual([['OUTVOTED', 'PASSED'], 1]);
    expect(elects('CHAIR', [5, 3])).toEqual([['PASSED', 'OUTVOTED'], 1]);
    expect(elects('CHAIR', [4, 4])).toEqual([['TIED', 'TIED'], 0]);
    expect(elects('CHAIR', [2, 3])).toEqual([['REJECTED', 'PASSED'], 1]);
    expect(elects('BOARD', [3, 5, 4])).toEqual([['OUTVOTED', 'PASSED', 'PASSED'], 2]);
    expect(elects('BOARD', [3, 5, 3])).toEqual([['TIED', 'PASSED', 'TIED'], 1]);
    expect(elects('BOARD', [3, 5, 3], rulesWith())).toEqual([['PASSED', 'PASSED', 'PASSED'], 3]);
  });

  describe('An election whose votes are counted by tellers', () => {
    const begun = () => {
      const story = new ConsortiumStory({ members: 5, rules: rulesWith({ BOARD_SEATS: '2' }) });
      for (const person of candidates) story.knows(person);
      story.grant(secondTreasurer, 'COORDINATOR');
      const agenda = candidates.map((personId): Motion => ({ subject: 'ELECT', personId, office: 'BOARD' }));
      const items = story.begins(story.calls(agenda, { byTellers: true }));
      const reports = (place: number, votesFor: number, votesAgainst = 5 - votesFor, by = coordinator) => {
        const count = { itemId: items[place]!, votesFor, votesAgainst, abstained: 0, evidence: paper };
        return { reportId: idIn(story.does(ReportVotes, count, by), 'reportId') };
      };
      const outcomes = () => [...story.consortium.meetings.last()!.items.values()].map(({ result }) => result?.outcome);
      return { story, items, reports, outcomes };
    };
    const undecided = [undefined, undefined, undefined];

    it('is decided only once every candidate’s count is confirmed, and ignores a rejected count', () => {
      const { story, items, reports, outcomes } = begun();
      const first = reports(0, 3);
      story.does(ConfirmVotes, first, secondTreasurer);
      const wrong = reports(1, 1);
      story.does(ConfirmVotes, reports(2, 4), secondTreasurer);
      expect(outcomes()).toEqual(undecided);
      expect(story.tries(RejectVotes, first, secondTreasurer).refusal?.code).toBe('NOT_FOUND');
      const again = { itemId: items[0]!, votesFor: 5, votesAgainst: 0, abstained: 0, evidence: paper };
      expect(story.tries(ReportVotes, again).refusal?.code).toBe('NOT_VOTED_ON');
      story.does(RejectVotes, wrong, secondTreasurer);
      // Who reported the count of another candidate can confirm this one.
      story.does(ConfirmVotes, reports(1, 5, 0, secondTreasurer), coordinator);
      expect(outcomes()).toEqual(['OUTVOTED', 'PASSED', 'PASSED']);
      expect([...story.consortium.officers.keys()].sort()).toEqual([treasurer, secondTreasurer].sort());
    });

    it('waits for the count of every candidate, also of one without votes and after the meeting', () => {
      const { story, reports, outcomes } = begun();
      for (const place of [0, 1]) story.does(ConfirmVotes, reports(place, 4), secondTreasurer);
      story.wait(30);
      expect(outcomes()).toEqual(undecided);
      story.does(ConfirmVotes, reports(2, 0, 0), secondTreasurer);
      expect(outcomes()).toEqual(['PASSED', 'PASSED', 'NO_QUORUM']);
    });
  });

  it('is refused for a full board, unless a seat becomes free at the same meeting', () => {
    const story = new ConsortiumStory({ members: 5, rules: rulesWith({ BOARD_SEATS: '1' }) });
    for (const person of candidates) story.knows(person);
    const stands = (personId: PersonId): Motion => ({ subject: 'ELECT', personId, office: 'BOARD' });
    story.decides(stands(officer));
    const seats = { rule: 'BOARD_SEATS', value: '2', clause: 'art. 9' } as const;
    const codeFor = (...agenda: Motion[]) => story.calls(agenda).refusal?.code;
    expect(codeFor(stands(treasurer))).toBe('BOARD_FULL');
    expect(codeFor({ subject: 'DISMISS', personId: officer }, stands(treasurer))).toBeUndefined();
    expect(codeFor(stands(officer), stands(treasurer))).toBeUndefined();
    expect(codeFor({ subject: 'CHANGE_STATUTES', rules: [seats] }, stands(treasurer))).toBeUndefined();
  });

  it('takes the seat from a member of the board who stands again and is not elected', () => {
    const story = new ConsortiumStory({ members: 5, rules: rulesWith({ BOARD_SEATS: '2' }) });
    for (const person of candidates) story.knows(person);
    const stands = (personId: PersonId): Motion => ({ subject: 'ELECT', personId, office: 'BOARD' });
    story.decides(stands(officer), stands(treasurer));
    for (const votes of [3, 2]) {
      const items = story.begins(story.calls(candidates.map(stands)));
      for (const [place, item] of items.entries())
        for (const member of [1, 2, 3, 4, 5])
          story.votes(item, place !== 1 || member <= votes ? 'FOR' : 'AGAINST', member);
      expect(story.ends(items[0]!)).toEqual(['PASSED', votes === 3 ? 'OUTVOTED' : 'REJECTED', 'PASSED']);
      expect([...story.consortium.officers.keys()].sort()).toEqual([officer, secondTreasurer].sort());
      story.decides({ subject: 'DISMISS', personId: secondTreasurer }, stands(treasurer));
    }
  });

  it.each(['1', '2'])('leaves a chair in office who is also elected to a board of %s', (seats) => {
    const story = new ConsortiumStory({ members: 5, rules: rulesWith({ BOARD_SEATS: seats }) });
    for (const person of candidates) story.knows(person);
    const elects = (personId: PersonId, office: 'CHAIR' | 'BOARD'): Motion => ({ subject: 'ELECT', personId, office });
    const agenda = [elects(officer, 'CHAIR'), elects(officer, 'BOARD'), elects(treasurer, 'BOARD')];
    expect(story.decides(...agenda)).toEqual(['PASSED', 'MOOT', 'PASSED']);
    const offices = story.consortium.officers.map(({ office }) => office);
    expect(offices.toObject()).toEqual({ [officer]: 'CHAIR', [treasurer]: 'BOARD' });
  });

  it('leaves a chair in office who is elected to the board later, unless a successor is elected', () => {
    const story = new ConsortiumStory({ members: 5 }).elects().knows(treasurer);
    const elects = (personId: PersonId, office: 'CHAIR' | 'BOARD'): Motion => ({ subject: 'ELECT', personId, office });
    const offices = () => story.consortium.officers.map(({ office }) => office).toObject();
    expect(story.decides(elects(officer, 'BOARD'))).toEqual(['MOOT']);
    expect(offices()).toEqual({ [officer]: 'CHAIR' });
    expect(story.decides(elects(officer, 'BOARD'), elects(treasurer, 'CHAIR'))).toEqual(['PASSED', 'PASSED']);
    expect(offices()).toEqual({ [officer]: 'BOARD', [treasurer]: 'CHAIR' });
  });
});
