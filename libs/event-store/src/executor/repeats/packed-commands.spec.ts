import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { commandId, instant, later, type AssociationId, type CommandId, type PersonId } from '@jointly/kernel';
import { CommandMemory } from './command-memory';
import { PackedCommands, type DatedCommand } from './packed-commands';

const hash = (text: string): Buffer => createHash('sha256').update(text).digest();
const idOf = (key: string): CommandId =>
  commandId(hash, 'valley' as AssociationId, 'amina' as PersonId, 'StoreSack', key);
const fingerprint = (text: string): string => createHash('sha256').update(text).digest('base64url');
const start = instant('2026-05-01T00:00:00Z');

/** So many commands, one an event, of which every seventh was refused. */
const commands = (count: number, at: (index: number) => number): [CommandId, DatedCommand][] =>
  Array.from({ length: count }, (_, index) => [
    idOf(`k${index}`),
    {
      fingerprint: fingerprint(`${index}`),
      revision: index,
      recordedAtMs: at(index),
      ...(index % 7 === 0 && { refusal: { code: 'FULL', message: 'It is full.', remedy: 'WAIT' as const } }),
    },
  ]);

describe('Executed commands that are remembered in PackedCommands', () => {
  it('are all found by their ids after being added in several batches', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 40 }), { maxLength: 5 }), (parts) => {
        const total = parts.reduce((sum, part) => sum + part, 0);
        const entries = commands(total, (index) => index);
        let from = 0;
        const packed = parts.reduce((whole, part) => {
          const next = whole.append(new Map(entries.slice(from, from + part)));
          from += part;
          return new PackedCommands(next.records, JSON.parse(JSON.stringify(next.refusals)) as typeof next.refusals);
        }, PackedCommands.none);
        expect(packed.size).toBe(total);
        for (const [id, { recordedAtMs: _, ...remembered }] of entries) expect(packed.get(id)).toEqual(remembered);
        expect(packed.get(idOf('another'))).toBeUndefined();
      }),
    );
  });

  it('are returned with the later revision if they were added twice', () => {
    const once = PackedCommands.none.append(new Map(commands(3, () => 0)));
    const [[id, command]] = commands(1, () => 0) as [[CommandId, DatedCommand]];
    expect(once.append(new Map([[id, { ...command, revision: 9 }]])).get(id)?.revision).toBe(9);
  });

  it('are removed by dropOld only if they are too old and not among the most recent to keep', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.nat(20), { minLength: 1, maxLength: 40 }),
        fc.nat(40),
        fc.nat(100),
        (pauses, keepAtLeast, keepFor) => {
          let time = 0;
          const entries = commands(pauses.length, (index) => (time += pauses[index]!));
          const packed = PackedCommands.none.append(new Map(entries)).dropOld(keepAtLeast, keepFor);
          const kept = entries.filter(
            ([, { recordedAtMs }], index) => recordedAtMs >= time - keepFor || index >= entries.length - keepAtLeast,
          );
          for (const [id, { recordedAtMs: _, ...remembered }] of kept) expect(packed.get(id)).toEqual(remembered);
          expect([packed.size, Object.keys(packed.refusals).map(Number)]).toEqual([
            kept.length,
            kept.filter(([, { refusal }]) => refusal).map(([, { revision }]) => revision),
          ]);
        },
      ),
    );
  });

  it('can’t be added with a malformed fingerprint, which throws a RangeError', () => {
    const [[id, command]] = commands(1, () => 0) as [[CommandId, DatedCommand]];
    expect(() => PackedCommands.none.append(new Map([[id, { ...command, fingerprint: 'amina' }]]))).toThrow(RangeError);
  });
});

it('CommandMemory keeps at least the last 10,000 commands and those of the last 90 days, in less than 1 MB', () => {
  const memory = new CommandMemory();
  const hourly = (index: number) => later(start, index * 3_600_000);
  for (let index = 0; index < 12_500; index++) {
    const metadata = { commandId: idOf(`k${index}`), commandFingerprint: fingerprint(`${index}`) };
    memory.remember({ revision: index, recordedAt: hourly(index), metadata } as never);
  }
  const known = (...entries: number[]) => entries.map((index) => memory.get(idOf(`k${index}`))?.revision);
  expect(known(0, 1_999, 2_500, 12_499)).toEqual([undefined, undefined, 2_500, 12_499]);
  expect(memory.weight).toBeLessThan(1_000_000);
  memory.pack();
  expect(known(2_499, 2_500, 12_499)).toEqual([undefined, 2_500, 12_499]);
});
