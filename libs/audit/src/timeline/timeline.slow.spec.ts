import { range } from 'es-toolkit';
import { DeclareHireBaseline, RecordPastUse, SetTariff, VerifyHireBaseline } from '@jointly/domain';
import { AssetStory, custodian, hourlyTariff, idIn, memberId, monday, paper } from '@jointly/domain/testing';
import { price, tomorrow, treasurer, verifier } from '@jointly/domain/testing';
import { translatorFor } from '@jointly/languages';
import { limitToScope, readExport, Timeline, TimelineTables, unavailable } from '..';
import { entriesOf, exported, purchase } from '../testing/story-log';

async function read(lines: readonly string[]): Promise<Timeline> {
  const timeline = new Timeline();
  for await (const input of readExport(lines)) timeline.take(input);
  return timeline;
}

const story = purchase();
story.pay(story.members[0]!, 100_00);
const entries = entriesOf(story.world.log);
const lines = exported(entries);
const lastFigures = (timeline: Timeline) => timeline.on(timeline.outline()!.lastDay);

describe('The timeline of an export', () => {
  it('has nothing before the founding, and the last figures on every later day', async () => {
    const timeline = await read(lines);
    expect(timeline.on('2000-01-01')).toMatchObject({ upTo: 0, association: { saved: { minor: 0 } }, members: [] });
    expect(lastFigures(timeline).association).toMatchObject({ actions: 1, participants: { k: story.members.length } });
    expect(timeline.on('2999-01-01')).toEqual(lastFigures(timeline));
  });

  it('has tables for every subject on days before, within and after its time', async () => {
    const timeline = await read(lines);
    const { firstDay, lastDay, memberIds, actionIds } = timeline.outline()!;
    const tables = new TimelineTables(timeline, translatorFor('en'));
    const subjects = [{}, { memberId: memberIds[0] }, { actionId: actionIds[0] }];
    for (const day of ['0001-01-01', firstDay, lastDay, '9999-12-31']) {
      const comparisons = subjects.flatMap((subject) => tables.comparison(day, lastDay, subject));
      for (const { columns, rows } of [...tables.day(day), ...tables.trust(day, memberIds[0]!), ...comparisons])
        expect(rows.map(({ cells }) => cells.length)).toEqual(rows.map(() => columns.length));
    }
  });

  it('gives the same figures whatever day was shown before', async () => {
    const timeline = await read(lines);
    timeline.on(timeline.outline()!.firstDay);
    expect(lastFigures(timeline)).toEqual(lastFigures(await read(lines)));
  });

  it.each([
    ['missing', (index: number) => lines.toSpliced(index, 1)],
    ['cut off', (index: number) => lines.with(index, lines[index]!.slice(0, 200))],
    ['changed', (index: number) => lines.with(index, lines[index]!.replace('"data":{', '"data":{"a":1,'))],
    ['doubled', (index: number) => lines.toSpliced(index, 0, lines[index]!)],
  ])('calls the figures unavailable if any line is %s', async (_how, damage) => {
    for (const index of range(1, entries.length - 1, 3)) {
      const timeline = await read(damage(index));
      expect(timeline.outline()?.gap?.because).toBe('DAMAGED');
      expect(lastFigures(timeline).association).toMatchObject({ saved: unavailable, kept: unavailable });
    }
  });

  it('shows no number under a permit that hides what the figures follow from, and says why', async () => {
    const timeline = await read(exported(entries.map((entry) => limitToScope(entry, { actions: ['purchase_other'] }))));
    const { lastDay } = timeline.outline()!;
    const tables = new TimelineTables(timeline, translatorFor('en'));
    const shown = [...tables.day(lastDay), ...tables.trust(lastDay, story.members[0]!)];
    const figures = shown.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells.slice(1)));
    expect(new Set(figures)).toEqual(new Set(['unavailable']));
    for (const { notes } of shown) expect(notes.join()).toContain('Ask for a permit that covers all joint actions');
  });

  it('names the approver on every entry that an approval carried out, and on no entry of one person', async () => {
    const machine = new AssetStory().at(tomorrow(12));
    machine.does(RecordPastUse, { enterpriseId: memberId(1), startsAt: tomorrow(8), endsAt: tomorrow(10) }, custodian);
    const corrects = machine.asset.tariffs.first()!.tariffId;
    machine.does(SetTariff, { ...hourlyTariff, member: price('250'), corrects });
    const { log } = machine.world;
    const timeline = await read(exported(entriesOf(log)));
    const listApprovers = (type: string) =>
      log
        .flatMap((event, index) => (event.type === type ? [timeline.entry(index + 1)!] : []))
        .map(({ decisions }) => decisions.filter(({ step }) => step === 'APPROVED').map(({ personId }) => personId));
    // The first bill is the custodian's alone. The second one and its posting follow from the approved tariff.
    expect(listApprovers('UsageBilled')).toEqual([[], [treasurer]]);
    expect(listApprovers('ItemPosted').slice(-2)).toEqual([[], [treasurer]]);
  });

  it('names the second person on the entries that follow its check in the same command', async () => {
    const machine = new AssetStory();
    const checkQuote = (rate: string, correction = {}) => {
      const quote = { rate: price(rate), source: 'A firm', quotedAt: monday('00:00'), evidence: paper, ...correction };
      const declared = machine.does(DeclareHireBaseline, { basis: 'HIRE_RATE', per: 'HOUR', ...quote });
      const baselineId = idIn(declared, 'baselineId');
      machine.does(VerifyHireBaseline, { baselineId }, verifier);
      return baselineId;
    };
    const corrects = checkQuote('3500');
    machine.uses(1, tomorrow(8), tomorrow(12));
    checkQuote('350', { corrects });
    const { log } = machine.world;
    const timeline = await read(exported(entriesOf(log)));
    const entry = timeline.entry(log.findIndex(({ type }) => type === 'UseComparedAgain') + 1);
    expect(entry).toMatchObject({ decisions: [{ step: 'PROPOSED' }, { personId: verifier }], papers: [paper.sha256] });
  });

  it('has no outline without an association', async () => {
    expect((await read(['nonsense'])).outline()).toBeUndefined();
  });
});
