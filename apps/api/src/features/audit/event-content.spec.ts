import { readFileSync } from 'node:fs';
import type { ActiveAssociation } from '@jointly/domain';
import type { RecordedEvent } from '@jointly/kernel';
import { summarize } from './event-content';

describe('The one-sentence summary of an event', () => {
  it('for a commitment names its quantity, maximum price and estimated cost', () => {
    const event = JSON.parse(readFileSync('test/golden-events/CommitmentMade.v1.json', 'utf8')) as RecordedEvent;
    const names = new Map([['enterprise_3', 'Abay']]);
    expect(summarize(event, { names, association: {} as ActiveAssociation, next: () => undefined })).toBe(
      'Abay committed to 300 kg, for 99 ETB each at most: estimated cost 27000.00 ETB.',
    );
  });
});
