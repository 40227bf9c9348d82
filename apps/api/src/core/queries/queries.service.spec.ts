import { ProjectionStatus } from '@jointly/projections';
import type { AllReadModels } from '@jointly/installation';
import { QuestionHandler } from './queries.service';
import { defineQuery } from './query';
import type { Viewer } from '../rights/viewer';

describe('A query of the read models', () => {
  const status = new ProjectionStatus([{ name: 'proposals', foldVersion: 1 }]);
  const reach = (position: bigint) => {
    const reached = { projection: 'proposals', version: 1, position, state: 'running' as const };
    status.report({ head: 7n, projections: [reached], heapBytes: 0 });
  };
  const models = { status, head: async () => 7n, of: () => ({}) } as unknown as AllReadModels;
  const answer = async () => status.position('proposals');
  const asks = (latest: boolean, recorded?: bigint) =>
    new QuestionHandler(models).execute({
      definition: defineQuery({ waitsFor: [{ name: 'proposals', foldVersion: 1 }], latest, answer }),
      viewer: {} as Viewer,
      args: {},
      atLeast: undefined,
      ...(recorded !== undefined && { recorded: { position: recorded, until: Date.now() + 100 } }),
    });

  it('waits for the latest events if a decision depends on the answer, and otherwise answers at once', async () => {
    reach(6n);
    const answers = [asks(false), asks(true)];
    setTimeout(() => reach(7n), 20);
    expect(await Promise.all(answers)).toEqual([6n, 7n]);
  });

  it('waits, on a console page, until the read model has all events from before the page was opened', async () => {
    reach(7n);
    const page = asks(false, 8n);
    setTimeout(() => reach(8n), 20);
    expect(await page).toBe(8n);
  });

  it('is answered from older data on a console page while the read model is stopped', async () => {
    expect(await asks(false, 9n)).toBe(8n);
  });
});
