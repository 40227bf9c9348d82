import { readdirSync, readFileSync } from 'node:fs';
import { AllowArchive, allCommands, CastBallot, CloseAssociation, CountVotes, RecordMinutes } from '@jointly/domain';
import { ConsortiumStory, coordinator, idIn, memberId, paper, treasurer } from '@jointly/domain/testing';
import { hideEntry, readExport, RulesApart, toRulesMessage, withoutVote, type Entry } from '..';
import { Explained } from '../figures/explain';
import { ForecastReplay } from '../figures/forecasts';
import { entriesOf, exported, verified } from '../testing/story-log';

/** A meeting with ballots of delegates, and with ballots on paper that are confirmed, rejected and replaced. */
function holdMeeting(consents = [AllowArchive]): Entry[] {
  const story = new ConsortiumStory({ members: 3 });
  const called = story.calls([{ subject: 'RESOLUTION', text: 'Shall we open on Sundays?' }], { canEndEarly: true });
  const itemId = story.begins(called)[0]!;
  const enterpriseId = memberId(3);
  const onPaper = () => story.does(CastBallot, { itemId, enterpriseId, choice: 'AGAINST', evidence: paper });
  const decide = (type: string, more = {}) => {
    const input = { enterpriseId, wordId: idIn(onPaper(), 'wordId'), ...more };
    story.does(
      allCommands.find((command) => command.type === type)!,
      input,
      treasurer,
    );
  };
  decide('TurnDownConsortiumWord', { reason: 'It is not signed.' });
  decide('ConfirmConsortiumWord');
  onPaper();
  story.votes(itemId, 'FOR', 1, 2, 3);
  const meetingId = idIn(called, 'meetingId');
  story.does(CountVotes, { meetingId });
  story.does(RecordMinutes, { meetingId, evidence: paper });
  for (const consent of consents) story.world.approved(story.world.ask(consent, {}, coordinator));
  return entriesOf(story.world.log);
}

const listFaults = async (entries: Entry[], auditor?: string) =>
  (await verified(exported(entries), [], auditor)).faults.map(({ says }) => says);

describe('The log in the archive of coordinators and treasurers', () => {
  const entries = holdMeeting().map(withoutVote);
  const changing = (type: string, change: (entry: Entry) => Entry) =>
    entries.map((entry) => (entry.event?.type === type ? change(entry) : entry));

  it('shows no choice, and verifies with a note only on the rejected papers', async () => {
    expect(exported(entries).join()).not.toContain('"choice"');
    const { faults, remarks, associations } = await verified(exported(entries));
    expect(faults).toEqual([]);
    expect(remarks.map(({ says }) => says)).toEqual([expect.stringContaining('(such as WordTurnedDown)')]);
    expect(associations).toMatchObject([{ hidden: 7, hidesVotes: true }]);
  });

  it('verifies if only a closing made the archive available', async () => {
    expect(await listFaults(holdMeeting([CloseAssociation]).map(withoutVote))).toEqual([]);
  });

  it('explains figures and replays forecasts, since votes change none', () => {
    const explained = new Explained(memberId(1), ({ type }) => type);
    const forecasts = new ForecastReplay();
    for (const entry of entries) {
      explained.take({ is: 'event', entry });
      forecasts.take(entry);
    }
    expect([explained.hidden, forecasts.hidden]).toEqual([0, 0]);
  });

  it('verifies in a second thread too', async () => {
    const rules = new RulesApart(true);
    for await (const input of readExport(exported(entries))) rules.take(structuredClone(toRulesMessage(input)));
    expect(rules.result()).toMatchObject({
      found: { faults: [] },
      atEnd: [{ says: expect.stringContaining('1 more') }],
    });
  });

  it('is wrong if it hides another event', async () => {
    expect(await listFaults(changing('MinutesRecorded', hideEntry))).toContainEqual(
      expect.stringContaining('no permit'),
    );
  });

  it.each(['MinutesRecorded', 'MeetingOpened', 'ItemPosted', 'EnterpriseRegistered'])(
    'is wrong if it passes off %s as a vote',
    async (type) => {
      const forged = changing(type, (entry) => ({ ...hideEntry(entry), isVote: true }));
      expect(await listFaults(forged)).toContain('it is hidden as a vote, but no vote was open');
    },
  );

  it('is wrong as the export of an auditor, or if nobody allowed an archive', async () => {
    expect(await listFaults(entries, 'person_selam')).toContain(
      'it is hidden, but person_selam has no permit in force',
    );
    const withoutConsent = holdMeeting([]).map(withoutVote);
    expect(await listFaults(withoutConsent)).toContain('it is hidden, but no permit in force gives this export');
  });
});

it('No other type of event has a member’s choice, which `withoutVote` would have to hide', () => {
  const folder = 'test/storage/golden-events';
  const withChoice = readdirSync(folder).filter(
    (name) => /^[A-Z].*json$/.test(name) && /"(choice|ballots)":/.test(readFileSync(`${folder}/${name}`, 'utf8')),
  );
  expect(withChoice).toEqual(['BallotCast.v1.json']);
});
