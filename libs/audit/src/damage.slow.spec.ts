import { range } from 'es-toolkit';
import { stranger, testAssociation } from '@jointly/domain/testing';
import { exportLine, findFormulaVersion, readKept } from '.';
import { checkpointed, checkpointOf, entriesOf, exported, key, log, nameLine } from './testing/story-log';
import { purchase, verified } from './testing/story-log';

const story = purchase().world.log;
const entries = entriesOf(story);
const kept = [readKept(checkpointOf(entries), key)];

/** An export with names, and with a checkpoint after every ten events. */
const lines = entries.flatMap((entry) => {
  const hasName = typeof entry.event?.data['name'] === 'object';
  const hasCheckpoint = entry.sequence % 10 === 0 || entry.sequence === entries.length;
  return [
    exportLine(log, { is: 'event', entry }),
    ...(hasName ? [nameLine(entry)] : []),
    ...(hasCheckpoint ? [exportLine(log, checkpointed(checkpointOf(entries.slice(0, entry.sequence))))] : []),
  ];
});

const findLine = (sequence: number): number => lines.findIndex((line) => line.includes(`"sequence":"${sequence}"`));

/** All that the checks may say of a damaged file: nothing about anybody's rights, or about amounts. */
const aboutLines = /missing|out of order|in the checkpoint|changed|can’t be read|belongs to another event|it is dated/;

const tamperings: Record<string, (at: number, next: number) => string[]> = {
  missing: (at) => lines.toSpliced(at, 1),
  changed: (at) => lines.with(at, lines[at]!.replace('"data":[{', '"data":[ {')),
  repeated: (at) => lines.toSpliced(at, 0, lines[at]!),
  unreadable: (at) => lines.with(at, lines[at]!.slice(0, 200)),
  moved: (at, next) => lines.with(at, lines[next]!).with(next, lines[at]!),
  cutOff: (at, next) => [...lines.slice(0, at + 1), lines[next]!.slice(0, 200)],
};

describe('The verdict on a damaged export', () => {
  it.each(Object.keys(tamperings))(
    'has the one cause "%s" and blames nobody, whichever event it hits',
    async (kind) => {
      for (const sequence of range(1, entries.length + (kind === 'moved' || kind === 'cutOff' ? 0 : 1))) {
        const { damage, faults } = await verified(tamperings[kind]!(findLine(sequence), findLine(sequence + 1)), kept);
        expect(damage?.causes).toMatchObject([{ kind, sequence }]);
        expect(faults.filter(({ says, followsDamage }) => !followsDamage || !aboutLines.test(says))).toEqual([]);
        expect(faults.some(({ says }) => says.includes('the end of this export'))).toBe(kind === 'cutOff');
      }
    },
  );

  it('names several lost events together, and a second damage apart', async () => {
    const changed = tamperings['changed']!(findLine(33), 0);
    const { damage } = await verified(changed.toSpliced(findLine(18), findLine(24) - findLine(18)));
    expect(damage?.causes).toMatchObject([
      { kind: 'missing', sequence: 18, lastSequence: 23 },
      { kind: 'changed', sequence: 33 },
    ]);
  });

  it('does not blame the server’s figures for a lost event', async () => {
    const figure = { association: testAssociation, sequence: entries.length, figure: 'savings', digest: 'any' };
    const shown = exportLine(log, { is: 'shown', ...figure, formula: findFormulaVersion('savings')! });
    const { faults } = await verified([...lines.toSpliced(findLine(entries.length), 1), shown]);
    expect(faults.map(({ says }) => says)).toEqual([expect.stringContaining('in the checkpoint')]);
    const figureBeforeCheckpoint = await verified(lines.with(findLine(entries.length), shown));
    expect(figureBeforeCheckpoint.damage?.causes).toMatchObject([{ kind: 'missing', sequence: entries.length }]);
    expect(figureBeforeCheckpoint.faults.filter(({ followsDamage }) => !followsDamage)).toEqual([]);
  });

  it('keeps a fault from before the damage as a fault of its own', async () => {
    const forged = story.map((event) =>
      event.type === 'BaselineDeclared' ? { ...event, metadata: { ...event.metadata, actor: stranger } } : event,
    );
    const { faults } = await verified(exported(entriesOf(forged)).toSpliced(-3, 1));
    expect(faults[0]?.says).toContain(`${stranger} was not allowed`);
    expect(faults[0]?.followsDamage).toBeUndefined();
  });
});
