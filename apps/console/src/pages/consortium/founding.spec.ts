import { shown, visitBy } from '../../shown-pages.fixture';

it('A consortium’s page says "Nobody has signed yet" only to officers, since members can’t see others’ signatures', async () => {
  const consortium = {
    ...{ id: 'consortium_1', title: 'REOP plc', phase: 'SIGNING', currency: 'ETB', exchange: null, accounts: null },
    ...{ statutesVersion: 1, signatures: [], rules: [], law: [], officers: [], capTable: [], viewerActions: [] },
    ...{ meetings: { nodes: [] }, correctableShares: [], rejectedPapers: [], fundings: [], dueSteps: [] },
    ...{ registrationDueAt: '2027-01-01T00:00:00Z', guarantees: [], repaidGuarantees: [], relations: [] },
  };
  const page = (roles: string[], firm?: object) =>
    shown(
      visitBy(roles, () => ({ consortium }), { firm }),
      'consortia',
      'consortium_1',
    );
  expect(await page([], { id: 'enterprise_1', name: 'Mill' })).not.toContain('Nobody has signed yet');
  expect(await page(['TREASURER'])).toContain('Nobody has signed yet');
});
