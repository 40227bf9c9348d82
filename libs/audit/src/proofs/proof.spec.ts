import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createHash } from 'node:crypto';
import { leafParts } from '@jointly/merkle';
import { LogCheckpoint } from '@sigstore/verify/dist/tlog/checkpoint';
import { verifyMerkleInclusion } from '@sigstore/verify/dist/tlog/merkle';
import {
  checkEvent,
  checkGrowth,
  EventProver,
  GrowthProver,
  readCheckpoint,
  formatNoteKey,
  InvalidNoteKey,
  InvalidProof,
  openNote,
  parseNoteKey,
  textOfNote,
  UntrustedNote,
} from '..';
import { checkpointOf, entriesOf, key, purchase } from '../testing/story-log';

const entries = entriesOf(purchase().world.log);
const note = checkpointOf(entries);

function proofOf(sequence: number): string {
  const prover = new EventProver(sequence, note);
  for (const entry of entries) prover.add(entry);
  return prover.proof();
}

describe('An inclusion proof of one event', () => {
  const checker = resolve(__dirname, '../../../../docs/check-proof.mjs');
  const directory = mkdtempSync(join(tmpdir(), 'jointly-proof-'));
  const file = join(directory, 'proof');
  afterAll(() => rmSync(directory, { recursive: true }));

  it('is valid for every event', () => {
    for (const { sequence, body } of entries) expect(checkEvent(proofOf(sequence), key).entry.body).toBe(body);
  });

  it('is accepted by an independent implementation', () => {
    const checkpoint = LogCheckpoint.fromString(textOfNote(note));
    const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();
    for (const { sequence, body } of entries) {
      const hashes = proofOf(sequence).split('\n\n')[0]!.split('\n').slice(3);
      const inclusionProof = {
        logIndex: String(sequence - 1),
        hashes: hashes.map((hash) => Buffer.from(hash, 'base64')),
      };
      const canonicalizedBody = Buffer.concat(leafParts(body).map(sha256));
      expect(() => verifyMerkleInclusion({ inclusionProof, canonicalizedBody } as never, checkpoint)).not.toThrow();
      const another = { inclusionProof, canonicalizedBody: Buffer.alloc(64) } as never;
      expect(() => verifyMerkleInclusion(another, checkpoint)).toThrow();
    }
  });

  it('is accepted by the standalone checker, which rejects a changed one', () => {
    for (const sequence of [1, 2, 37, entries.length]) {
      writeFileSync(file, proofOf(sequence));
      expect(String(execFileSync(process.execPath, [checker, file, formatNoteKey(key)]))).toContain(
        entries[sequence - 1]!.body,
      );
    }
    writeFileSync(file, proofOf(37).replace('index 36', 'index 35'));
    expect(spawnSync(process.execPath, [checker, file, formatNoteKey(key)]).status).toBe(2);
  });

  it('is rejected if its path is longer than the tree is high', () => {
    const [head, ...rest] = proofOf(1).split('\n\n');
    const more = `\n${head!.split('\n').at(-1)}`.repeat(30);
    writeFileSync(file, [`${head}${more}`, ...rest].join('\n\n'));
    expect(spawnSync(process.execPath, [checker, file, formatNoteKey(key)]).status).toBe(2);
  });

  it('is invalid for another event, another tree or another key', () => {
    const proof = proofOf(37);
    expect(() => checkEvent(proof.replace('index 36', 'index 35'), key)).toThrow(InvalidProof);
    expect(() => checkEvent(proof.replace(`\n${entries.length}\n`, `\n${entries.length - 1}\n`), key)).toThrow(
      UntrustedNote,
    );
    expect(() => checkEvent(`nothing\n\n${note}`, key)).toThrow(InvalidProof);
  });
});

it('a consistency proof is valid for the earlier checkpoint, and for no other history', () => {
  const earlier = readCheckpoint(checkpointOf(entries.slice(0, 21)));
  const prover = new GrowthProver(21, note);
  for (const entry of entries) prover.add(entry);
  expect(checkGrowth(prover.proof(), earlier, key).size).toBe(entries.length);
  const another = readCheckpoint(checkpointOf(entries.slice(1, 22)));
  expect(() => checkGrowth(prover.proof(), another, key)).toThrow('its past was changed');
});

it('the key of a log can be written as one line of text', () => {
  const keyText = formatNoteKey(key);
  expect(formatNoteKey(parseNoteKey(` ${keyText}\n`))).toBe(keyText);
  expect(() => parseNoteKey(keyText.replace('+', '-'))).toThrow(InvalidNoteKey);
  const otherLetter = keyText.endsWith('x') ? 'y' : 'x';
  expect(() => parseNoteKey(keyText.slice(0, -1) + otherLetter)).toThrow(InvalidNoteKey);
});

it('a signed note of the reference implementation is read correctly', () => {
  const peter = parseNoteKey('PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW');
  const text = "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n";
  const signature = 'x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=';
  expect(openNote(`${text}\n— PeterNeumann ${signature}\n`, peter)).toBe(text);
  expect(() => openNote(`Not ${text}\n— PeterNeumann ${signature}\n`, peter)).toThrow(UntrustedNote);
});
