import { shownWithForms, visitBy } from '../../shown-pages.fixture';

const person = { id: 'person_1', name: 'Sara', phone: null };
const role = { role: 'COORDINATOR', awaits: false, end: null, clusters: [], actions: [], person };
const page = (...roles: object[]) =>
  shownWithForms(
    visitBy(['COORDINATOR'], () => ({ association: { roles } })),
    'people',
  );

describe('The list of officers', () => {
  it('has separate "Remove role" forms for a current role and for a proposed change to it', async () => {
    const forms = (await page(role, { ...role, awaits: true, clusters: [{ name: 'Ambo' }] })).match(
      /<form.*?<\/form>/g,
    )!;
    const taken = forms.filter((form) => form.includes('Remove role'));
    expect(taken.map((form) => form.includes('name="onlyProposed" value="true"'))).toEqual([false, true]);
  });

  it('leaves out roles that have ended', async () => {
    const ends = (end: string) => page({ ...role, end });
    const shownNames = [await ends('2026-03-02T00:00:00Z'), await ends('2026-02-28T00:00:00Z')];
    expect(shownNames.map((html) => />Sara<\/th><td[^>]*>coordinator/.test(html))).toEqual([true, false]);
  });
});
