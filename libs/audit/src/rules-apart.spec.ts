import { stranger, testAssociation } from '@jointly/domain/testing';
import {
  checksBesideRules,
  exportLine,
  hideEntry,
  parseLogEntry,
  readExport,
  RulesApart,
  toRulesMessage,
  Verification,
} from '.';
import { entriesOf, exported, key, log, purchase, verified } from './testing/story-log';

async function verifyApart(lines: readonly string[]) {
  const verification = new Verification(checksBesideRules(), [], key);
  const rules = new RulesApart(true);
  for await (const input of readExport(lines)) {
    const isIntact = verification.take(input);
    rules.take(structuredClone(toRulesMessage(input, isIntact)));
  }
  return verification.verdict(structuredClone(rules.result()));
}

const story = purchase().world.log;
const entries = entriesOf(story);
const lines = exported(entries);
const byStranger = entriesOf(story.map((event) => ({ ...event, metadata: { ...event.metadata, actor: stranger } })));
const at = entries.findIndex(({ event }) => event?.type === 'CommitmentMade');

const balancesLine = (formula: number) =>
  exportLine(log, { is: 'shown', association: testAssociation, sequence: 1, figure: 'balances', formula, digest: '' });

function withSecondData() {
  const { sequence, body, read } = entries[at]!;
  return entries.with(at, parseLogEntry(sequence, `${body},"data":${body}`, read));
}

describe('Checking the rules apart gives the same verdict', () => {
  it.each(
    Object.entries({
      'an event was changed': lines.with(at, lines[at]!.replace('"data":[{', '"data":[ {')),
      'an event is hidden': exported(entries.with(at, hideEntry(entries[at]!))),
      'a line has its data twice': exported(withSecondData()),
      'a figure is wrong, and another can’t be compared': [...lines, balancesLine(1), balancesLine(99)],
      'the end is missing after a forged command': exported(byStranger).slice(0, 5),
      'both halves find more faults than are listed': exported(byStranger).flatMap((line) => [line, 'damaged']),
      'both halves find a fault at the same event': exported(byStranger).toSpliced(8, 1),
    }),
  )('if %s', async (_name, changedLines) => {
    const verdict = await verified(changedLines);
    expect(verdict.faultsInAll).toBeGreaterThan(0);
    expect(await verifyApart(changedLines)).toEqual(verdict);
  });
});
