import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instant, type AssociationId, type PersonId, type SealedAt } from '@jointly/kernel';
import { deriveSecrets, SharedFolder } from '@jointly/privacy';
import { maxPaperBytes } from '@jointly/papers';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { EvidenceFiles } from './evidence-files.service';

describe('An uploaded evidence file', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-papers-'));
  afterAll(() => rmSync(directory, { recursive: true }));
  const installation = {
    filesOf: () => new SharedFolder(directory),
    keys: { secrets: deriveSecrets(Buffer.alloc(32)) },
    time: { now: () => instant('2026-01-05T08:00:00Z') },
    models: { name: ({ field }: { field: string }) => field },
  };
  const papers = new EvidenceFiles(installation as never, new WorkBudget(100, () => 0));
  const village = 'village' as AssociationId;
  const sends = (subject: string, size: number) =>
    papers.keep(
      { issuer: 'urn:test', subject },
      { association: village, person: `person_${subject}` as PersonId },
      Buffer.concat([Buffer.from('%PDF-'), Buffer.alloc(size - 5)]),
    );

  it('gets a download address only if it matches the recorded hash', async () => {
    const { uri, sha256 } = await sends('almaz', 100);
    const address = (hash: string) =>
      papers.addressOf(
        { association: village, person: 'person_almaz' as PersonId },
        { uri: { field: uri } as unknown as SealedAt, sha256: hash },
      );
    expect([address(sha256), address('a'.repeat(64))]).toEqual([expect.stringContaining(sha256), null]);
  });

  it.each(['none', 'village.1', 'village.1.2.3.4', ''])(
    'is not found at an address that the server did not issue: %j',
    async (at) => {
      await expect(papers.read(at)).resolves.toBeUndefined();
    },
  );

  it('counts against the uploader’s rate limit by its size', async () => {
    for (const _ of ['first', 'second']) await sends('berhanu', maxPaperBytes);
    await expect(sends('berhanu', maxPaperBytes)).rejects.toMatchObject({ code: 'RATE_LIMITED' });
    await expect(sends('almaz', maxPaperBytes)).resolves.toBeDefined();
  });
});
