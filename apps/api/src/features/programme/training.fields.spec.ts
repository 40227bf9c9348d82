import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { attendance, trainings } from './training.fields';

const people = [1, 2, 3].map((n) => ({ id: `person_${n}`, sex: 'FEMALE', yearOfBirth: '1999' }));
const mandateOf = (personId: string, place: number, more: object = {}) => ({
  id: `mandate_${personId}`,
  enterpriseId: `firm_${place}`,
  personId,
  given: 'DELEGATE',
  start: '2025-02-01T00:00:00.000Z',
  end: null,
  endedAt: null,
  ...more,
});
const ownDelegates = people.map(({ id }, place) => mandateOf(id, place));

const counts = async (
  role: 'COORDINATOR' | 'CDA' | 'COMMISSION',
  came: number,
  mandates = ownDelegates,
  kind?: string,
) => {
  const enterpriseIds = ownDelegates.slice(0, came).map(({ enterpriseId }) => enterpriseId);
  const models = {
    name: (text: string) => text,
    clock: { now: () => '2026-02-01T00:00:00.000Z' },
    directory: {
      association: () => Promise.resolve({ timeZone: 'Africa/Dakar' }),
      trainings: () => Promise.resolve([{ heldAt: '2026-01-05T09:00:00.000Z', enterpriseIds }]),
      mandates: () => Promise.resolve(mandates),
      enterprisesById: (ids: readonly string[]) => Promise.resolve(ids.map((id) => ({ id, kind }))),
      personsById: () => Promise.resolve([...people, { id: 'person_other', sex: 'MALE', yearOfBirth: '1960' }]),
    },
  } as unknown as ReadModels;
  const seesMembers = role === 'COORDINATOR';
  const viewer = { seesTotals: true, seesMembers, holds: (wanted: string) => wanted === role } as unknown as Viewer;
  const [training] = await trainings.answer(viewer, { id: 'cluster' }, models);
  const inPeriod = await attendance.answer(viewer, { id: 'cluster' }, models);
  expect(training!.attendance).toEqual(inPeriod);
  const { guests: _guests, sexUnknown: _unknown, ...counted } = inPeriod!;
  return counted;
};

describe('Counts of a training’s attendees by sex and age', () => {
  it.each([1, 2])('are shown to coordinators but not to agents, if only %d came', async (came) => {
    expect(await counts('CDA', came)).toEqual({ members: came, women: null, men: null, under35: null });
    expect(await counts('COORDINATOR', came)).toEqual({ members: came, women: came, men: 0, under35: came });
  });

  it('are shown to agents if three came', async () => {
    expect(await counts('CDA', 3)).toEqual({ members: 3, women: 3, men: 0, under35: 3 });
  });

  it('are hidden from a commission member, who could compare trainings to identify people', async () => {
    expect(await counts('COMMISSION', 3)).toEqual({ members: 3, women: null, men: null, under35: null });
  });

  it.each([
    ['an earlier one', { start: '2025-01-01T00:00:00.000Z' }],
    ['one whose time is over', { start: '2025-03-01T00:00:00.000Z', end: '2026-01-01T00:00:00.000Z' }],
    ['one whose time has not begun', { start: '2026-03-01T00:00:00.000Z' }],
    ['one whom nobody confirmed', { start: '2025-03-01T00:00:00.000Z', given: 'RECORDED_ON_BEHALF' }],
    ['the leader of a network', { start: '2025-03-01T00:00:00.000Z', given: 'ELECTED' }],
  ])('take a member’s sex and age from its present delegate, not from %s', async (_whom, terms) => {
    const other = mandateOf('person_other', 0, terms);
    expect(await counts('COORDINATOR', 1, [...ownDelegates, other])).toMatchObject({ women: 1, men: 0, under35: 1 });
  });

  it('take a consortium’s sex and age from the elected officer who represents it', async () => {
    const officer = mandateOf('person_other', 0, { given: 'ELECTED' });
    expect(await counts('COORDINATOR', 1, [officer], 'CONSORTIUM')).toMatchObject({ women: 0, men: 1, under35: 0 });
  });
});
