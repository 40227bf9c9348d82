import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { ties } from './tie.fields';

const entries = Array.from({ length: 60 }, (_, place) => ({ id: `firm_${place}` }));
const parties = entries.slice(0, 30).map(({ id }) => id);

const models = {
  directory: {
    enterprises: () => Promise.resolve({ entries }),
    association: () => Promise.resolve({ agents: [] }),
    clustersById: () => Promise.resolve([]),
    suppliersById: () => Promise.resolve([]),
  },
  accounts: { partiesOfActions: () => Promise.resolve([]) },
  recordedActions: { recordsById: () => Promise.resolve([]), helpedByAgent: () => Promise.resolve([]) },
  ties: { byOwnDays: () => Promise.resolve([{ actionId: 'seed', parties, recordedAt: '2026' }]) },
} as unknown as ReadModels;

describe('The joint actions that link members', () => {
  it.each([true, false])('reveal who took part only if the viewer may see members: %s', async (seesMembers) => {
    const viewer = { seesTotals: true, seesNetworkNames: seesMembers } as Viewer;
    const { enterpriseIds, actions } = (await ties.answer(viewer, { id: 'cluster' }, models))!;
    expect(actions[0]!.places).toHaveLength(parties.length);
    // Everybody can list the members in this order.
    const listed = actions[0]!.places.map((place) => entries[place]!.id).sort();
    expect(JSON.stringify(listed) === JSON.stringify([...parties].sort())).toBe(seesMembers);
    expect(enterpriseIds).toHaveLength(seesMembers ? entries.length : 0);
  });
});
