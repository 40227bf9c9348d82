import { generateKeyPairSync } from 'node:crypto';
import { checkpointKey, formatNoteKey, signCheckpoint } from '@jointly/audit';
import { associationId } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { check } from './check';
import { readTrimmedLines } from './files';
import { parseKeptTexts } from './kept';
import { buildVerifierReport } from './report';

const { privateKey } = generateKeyPairSync('ed25519');
const { privateKey: anotherKey } = generateKeyPairSync('ed25519');
const key = formatNoteKey(checkpointKey('log1', privateKey));
const checkpoint = { logId: 'log1', association: associationId('reop'), epoch: 0, size: 12, root: new Uint8Array(32) };
const note = signCheckpoint(checkpoint, privateKey);

const papers = { named: 0, found: [], unknown: [], missing: [], areExpected: false };

const read = (...texts: string[]) => parseKeptTexts(texts.map((text, place) => ({ name: `file ${place}`, text })));

describe('The key and checkpoint that an auditor gives to the offline verifier', () => {
  it.each([
    ['with Windows line ends', note.replaceAll('\n', '\r\n')],
    ['on one line', note.replaceAll('\n', ' ')],
    ['with another dash', note.replace('—', 'â€”')],
    ['within a message', `Dear Selam,\n\n${note}\nRegards`],
    ['in its short form', `On paper: 12 ${'A'.repeat(32)}`],
  ])('are read %s', (_, text) => {
    expect(read(text, key).kept).toMatchObject([{ size: 12 }]);
  });

  it.each([
    ['a checkpoint without its end', [note.slice(0, 70)], 'notKept'],
    ['a short form that lacks a character, beside a key', [`${key}\n12 ${'A'.repeat(31)}`], 'notKept'],
    ['a checkpoint with another number', [note.replace('\n12\n', '\n13\n'), key], 'otherKey'],
    ['two keys', [key, formatNoteKey(checkpointKey('log2', anotherKey))], 'twoKeys'],
    ['a checkpoint of another log', [key, signCheckpoint({ ...checkpoint, logId: 'log2' }, anotherKey)], 'otherKey'],
  ])('are refused if they are %s', (_, texts, reason) => {
    expect(() => read(...texts)).toThrow(reason);
  });

  it('are accepted as two pairs, from before and after the log moved to another store', () => {
    const movedKey = formatNoteKey(checkpointKey('log2', privateKey));
    const movedNote = signCheckpoint({ ...checkpoint, logId: 'log2', size: 20 }, privateKey);
    expect(read(key, note, movedKey, movedNote).kept).toMatchObject([{ size: 12 }, { size: 20 }]);
  });
});

it('The verifier’s report begins with a note if the log’s id differs from the one in the key', () => {
  const verdict = { associations: [], faults: [], faultsInAll: 0, remarks: [], unmet: [], figures: 0 };
  const result = { verdict: { ...verdict, otherLogIds: ['log2'] }, kept: [], keySource: 'auditor' as const, papers };
  const { sections } = buildVerifierReport(result, (text, values) => `${text} ${JSON.stringify(values)}`);
  expect(sections[0]!.lines).toEqual(['verifier.otherId {"id":"log2"}']);
});

it('The verifier’s report says that the hidden entries of an officer’s archive are votes, and were not checked', () => {
  const counts = { events: 12, hidden: 2, hidesVotes: true, confirmed: 0 } as const;
  const association = {
    association: checkpoint.association,
    first: '' as never,
    last: '' as never,
    root: '',
    ...counts,
  };
  const verdict = { associations: [association], faults: [], faultsInAll: 0, remarks: [], unmet: [], figures: 0 };
  const result = { verdict, kept: [], keySource: 'auditor' as const, papers };
  expect(buildVerifierReport(result, String).sections.at(-1)!.lines).toContain('verifier.not.votes');
});

it.each([
  ['The server has no intact copy. Its address is evidence:f00d', false, 'The server had no intact copy.'],
  ['The server has no intact copy. Its address is file:a.pdf', false, 'The paper is kept elsewhere: file:a.pdf'],
  ['The server has no intact copy. Its address is bid:1', true, 'It is a sealed bid'],
  ['Its owner was erased.', false, 'The paper was erased.'],
])(
  'The verifier gives the true reason for a missing paper of which an archive says "%s"',
  (says, isSealedBid, reason) => {
    const verdict = { associations: [], faults: [], faultsInAll: 0, remarks: [], unmet: [], figures: 0 };
    const missing = [{ sha256: 'f00d', sequence: 7, recordedAt: '2026-01-05T08:00:00.000Z', isSealedBid } as never];
    const missingPapers = `f00d, named by event 7: ${says}\nbeef, named by event 8: Its address is file:other.pdf\n`;
    const result = { verdict, kept: [], keySource: undefined, papers: { ...papers, missing, areExpected: true } };
    const { sections } = buildVerifierReport({ ...result, missingPapers }, translatorFor('en'));
    expect(sections[0]!.lines).toEqual([expect.stringContaining(reason)]);
  },
);

it('The verifier reads an export that Windows saved as UTF-16', async () => {
  const lines: string[] = [];
  const file = new Blob([Buffer.from('\ufeff{"a":"é"}\r\n\r\n{"b":1}', 'utf16le')]);
  for await (const line of readTrimmedLines(file, () => {})) lines.push(line);
  expect(lines).toEqual(['{"a":"é"}', '{"b":1}']);
});

it.each([
  ['', 'noExport'],
  ['date,amount', 'noExport'],
  ['PK\x03\x04', 'packed'],
])('A file that begins with %j is refused as %s', async (text, reason) => {
  const chosen = { log: new File([text], 'log.ndjson'), kept: [], typed: '', papers: [] };
  await expect(check(chosen, String, () => {})).rejects.toMatchObject({ reason, file: 'log.ndjson' });
});
