import { leafBody, systemActor, type AssociationId, type StoredEvent, type StreamId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { loadHistoryEntries } from './history';

const association = 'village' as AssociationId;

/** One chain of events: each is the cause of the next one. */
const chain = [
  { stream: 'campaign-village.campaign_other', recordedAt: '2026-02-01T00:00:00.000Z', of: 'other' },
  { stream: 'campaign-village.campaign_own', recordedAt: '2026-02-02T00:00:00.000Z', of: 'own' },
  { stream: 'campaign-village.campaign_own', recordedAt: '2026-03-02T00:00:00.000Z', of: 'own, later' },
].map(({ stream, recordedAt, of: title }, place) => ({
  association,
  stream: stream as StreamId,
  revision: 0,
  eventId: `event_${place + 1}`,
  type: 'CampaignOpened',
  schemaVersion: 1,
  occurredAt: recordedAt,
  recordedAt,
  data: { title },
  metadata: { actor: systemActor, authority: [], causationId: `event_${Math.max(place, 1)}` },
})) as unknown as StoredEvent[];

const none = () => Promise.resolve([]);
const models = {
  log: { rows: (_: string, sequence: number) => [{ body: leafBody(chain[sequence - 1]!) }] },
  load: () => Promise.resolve({ state: {} }),
  history: {
    events: { titledById: none },
    mentions: (as: 'EVENT' | 'CAUSE', ids: readonly string[]) =>
      Promise.resolve(
        chain.flatMap(({ eventId, metadata: { causationId } }, place) => {
          const id = as === 'EVENT' ? eventId : causationId;
          return ids.includes(id) ? [{ id, sequence: place + 1 }] : [];
        }),
      ),
  },
  directory: { enterprisesById: none, personsById: none, suppliersById: none },
} as unknown as ReadModels;

const linksOfSecond = async (scope: object) => {
  const [entry] = await loadHistoryEntries([2], scope, models);
  return [entry!.cause, ...entry!.effects];
};

describe('The cause and the effects of an event', () => {
  const cause = 'Jointly opened the campaign “other”.';
  const effect = 'Jointly opened the campaign “own, later”.';
  const hidden = 'This is outside your permit.';

  it('are described to people who may read the whole log', async () => {
    expect(await linksOfSecond({})).toEqual([cause, effect]);
  });

  it('are hidden from an auditor if they happened outside the period that the audit permit covers', async () => {
    expect(await linksOfSecond({ end: '2026-03-01T00:00:00.000Z' })).toEqual([cause, hidden]);
    expect(await linksOfSecond({ start: '2026-02-02T00:00:00.000Z' })).toEqual([hidden, effect]);
  });

  it('are hidden from an auditor if they are about a joint action that the permit does not name', async () => {
    expect(await linksOfSecond({ actions: ['campaign_own'] })).toEqual([hidden, effect]);
  });
});
