import { generateKeyPairSync, randomBytes, type KeyObject } from 'node:crypto';
import { CloseAssociation, RepeatErasure } from '@jointly/domain';
import { morning, Story, testAssociation } from '@jointly/domain/testing';
import { systemActor, type RecordedEvent } from '@jointly/kernel';
import { signErasureRecord, toFounding } from '../proofs/erasure-record';
import { entriesOf, exported, privateKey, verified } from '../testing/story-log';

interface Forgery {
  readonly signer?: KeyObject;
  readonly founding?: string;
  readonly change?: (log: readonly RecordedEvent[]) => RecordedEvent[];
}

/** Verifies the log of an association that was erased with a record, and returns what the verdict says of that. */
async function verifyErasure(
  { signer = privateKey, founding, change = (log) => [...log] }: Forgery,
  story = new Story(),
) {
  const { leaf } = entriesOf(story.world.log).find(({ event }) => event?.type === 'AssociationFounded')!;
  const erasure = { association: testAssociation, erasedAt: morning, founding: founding ?? toFounding(leaf) };
  const signature = signErasureRecord(erasure, signer).slice(-86);
  story.tries(RepeatErasure, { erasedAt: morning, signature }, systemActor);
  const { faults, remarks } = await verified(exported(entriesOf(change(story.world.log))));
  return { faults: faults.map(({ says }) => says), remarks: remarks.map(({ says }) => says) };
}

describe('An audit of an erasure', () => {
  it('accepts one that rests on a record, and says so', async () => {
    const { faults, remarks } = await verifyErasure({});
    expect(faults).toEqual([]);
    expect(remarks).toContainEqual(expect.stringContaining('rests on the operator’s record'));
  });

  it.each<[string, Forgery]>([
    ['that another key signed', { signer: generateKeyPairSync('ed25519').privateKey }],
    ['of another association with the same id', { founding: toFounding(randomBytes(32)) }],
  ])('reports a record %s', async (_, forgery) => {
    expect((await verifyErasure(forgery)).faults).toEqual([
      expect.stringContaining('did not sign this erasure record'),
    ]);
  });

  it.each(['RepeatErasure', 'EraseAssociation'])('reports %s without a record and without consent', async (command) => {
    const story = new Story();
    story.does(CloseAssociation, {});
    const change = (log: readonly RecordedEvent[]) => {
      const erased = log.at(-1)!;
      return [
        ...log.slice(0, -2),
        { ...erased, revision: erased.revision - 1, metadata: { ...erased.metadata, command } },
      ];
    };
    expect((await verifyErasure({ change }, story)).faults).toEqual([
      expect.stringContaining('conditions of an erasure'),
    ]);
  });
});
