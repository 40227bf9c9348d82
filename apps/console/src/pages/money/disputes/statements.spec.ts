import { shown, visitBy } from '../../../shown-pages.fixture';

describe('A dispute that waits for a mediator', () => {
  const dispute = {
    ...{ __typename: 'Dispute', id: 'dispute_1', status: 'OPENED', reason: 'WRONG_FIGURE' },
    ...{ endsAt: '2026-04-01T00:00:00Z', statements: [], outcomes: [], viewerActions: [] },
  };
  const pageFor = (role: string, mediators: readonly object[]) =>
    shown(
      visitBy([role], () => ({ node: { ...dispute, mediators }, proposals: [] })),
      'disputes',
      'dispute_1',
    );

  it('tells a coordinator to appoint two mediators if nobody can decide it', async () => {
    const advice = 'Give the mediator role to two people who are not involved.';
    expect(await pageFor('COORDINATOR', [])).toContain(advice);
    expect(await pageFor('COORDINATOR', [{ id: 'person_1' }])).not.toContain(advice);
    expect(await pageFor('TREASURER', [])).not.toContain(advice);
  });
});
