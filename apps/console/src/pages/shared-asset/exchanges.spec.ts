import { h, type ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { renderWithMenus } from '../../components/menu/render';
import { VisitContext, type MemberVisit } from '../../visit';
import { shown, visitBy } from '../../shown-pages.fixture';
import { Displaced } from './booked';
import { Downtime, OutOfService } from './downtime';
import { NextExchange } from './exchanges';
import { Missed } from './missed';
import type { Asset } from './asset.query';

const subject = {
  ...{ id: 'booking_1', asset: { id: 'asset_1' }, enterprise: { id: 'mill', name: 'Mill' } },
  ...{ start: '2026-03-01T06:00:00Z', end: '2026-03-01T08:00:00Z', ending: null, excused: null },
  ...{ handOver: null, return: null, displacement: null, pieces: null },
};

/** Renders a part of a page, followed by the forms that its menus open. */
function renderWithForms(visit: MemberVisit, body: ComponentChildren): string {
  const render = (address: URL) =>
    renderWithMenus({ ...visit, address }, { title: 'Press', body }, (page) => page.body);
  const html = render(visit.address);
  const links = [...html.matchAll(/href="([^"]*\?form=[^"]*)/g)].map(([, href = '']) => href.replaceAll('&amp;', '&'));
  return html + links.map((link) => render(new URL(link, visit.address))).join('');
}

it.each(['UTC', 'Africa/Addis_Ababa'])('The form for a return asks for its time (asset in %s)', (timeZone) => {
  const visit = visitBy([], undefined, { who: { association: { timeZone: 'UTC' } } });
  const toDo = [{ command: 'recordReturn', subject }];
  const children = h(NextExchange, { asset: { id: 'asset_1', meterUnit: null, timeZone } as Asset, toDo });
  const page = renderToString(h(VisitContext.Provider, { value: visit, children }));
  expect([page.includes('Record return'), page.includes('name="occurredAt.at"')]).toEqual([true, true]);
});

it.each([
  [30, true],
  [90, false],
])(
  'The form for a hand-over is the next step only in the hour before the booking (%i minutes before: %s)',
  (minutes, isNext) => {
    const visit = visitBy([], undefined, { who: { association: { timeZone: 'UTC' } } });
    const start = new Date(Date.parse(visit.format.now) + minutes * 60_000).toISOString();
    const toDo = [{ command: 'recordHandOver', subject: { ...subject, start } }];
    const children = h(NextExchange, {
      asset: { id: 'asset_1', meterUnit: null, timeZone: 'UTC' } as Asset,
      toDo,
    });
    const page = renderToString(h(VisitContext.Provider, { value: visit, children }));
    expect([page.includes('Hand over equipment'), page.includes('Next step')]).toEqual([true, isNext]);
  },
);

it.each([
  [[], ['COORDINATOR']],
  [[{ id: 'mill', name: 'Mill' }], ['COORDINATOR', 'TREASURER']],
])(
  'The form for a new asset preselects the treasurer as a custodian if the coordinator represents a member (%j: %j)',
  async (enterprises, ticked) => {
    const roles = ['COORDINATOR', 'TREASURER', 'AUDITOR'].map((role) => ({ role, person: { id: role, name: role } }));
    const me = { roles: ['COORDINATOR'], person: { id: 'COORDINATOR' }, enterprises };
    const visit = visitBy(me.roles, () => ({ association: { roles } }), { who: { me } });
    const page = await shown(visit, 'equipment', 'new');
    expect([...page.matchAll(/name="custodians" value="(\w+)" checked/g)].map(([, id]) => id)).toEqual(ticked);
  },
);

describe('The list of an asset’s unused bookings', () => {
  const releasedLate = (id: string, late: boolean) => ({
    ...{ ...subject, id, enterprise: { id, name: id } },
    ending: { late },
  });
  const page = (person: string, own: readonly string[] = [], retiredAt: string | null = null) => {
    const me = { roles: [], person: { id: person }, enterprises: own.map((id) => ({ id })) };
    const visit = visitBy([], undefined, { who: { me, association: { timeZone: 'UTC' } } });
    const released = { nodes: [releasedLate('Bakery', true), releasedLate('Dairy', false)] };
    const of = { custodians: [{ id: 'person_1' }], meterUnit: null, timeZone: 'UTC', retiredAt };
    const excused = { ...subject, id: 'booking_2', excused: { at: subject.end } };
    const asset = { ...of, missed: { nodes: [subject, excused] }, released };
    return renderWithForms(visit, h(Missed, { asset: asset as never }));
  };

  it('is shown only to a custodian, with a form for a forgotten hand-over and its time', () => {
    expect(page('person_2')).toBe('');
    expect(page('person_1')).toMatch(/Record hand-over: Mill[^]*Sunday[^]*name="occurredAt.at"[^>]* required/);
    expect(page('person_1').match(/Not handed over, excused</g)).toHaveLength(1);
    expect(page('person_1', [], '2026-02-28T08:00:00Z')).not.toContain('occurredAt.at');
  });

  it('offers to excuse a missed or late-cancelled booking only to somebody who does not represent that member', () => {
    const excusable = (...own: string[]) =>
      [...page('person_1', own).matchAll(/<h1>Excuse member: (\w+)/g)].map(([, name]) => name);
    expect(excusable()).toEqual(['Mill', 'Bakery']);
    expect(excusable('mill')).toEqual(['Bakery']);
    expect(page('person_1').match(/name="reason"/g)).toHaveLength(2);
  });
});

it.each([
  [['reportDowntime'], ['reportDowntime']],
  [
    ['reportDowntime', 'endDowntime'],
    ['endDowntime', 'reportDowntime'],
  ],
  [['requestBooking'], []],
])('A person who may send %s gets these forms for downtime: %s', (allowed, shown) => {
  const viewerActions = allowed.map((command) => ({ command, refusal: null }));
  const visit = visitBy([], undefined, { who: { association: { timeZone: 'UTC' } } });
  const asset = { id: 'asset_1', viewerActions, meterUnit: null, timeZone: 'UTC', downtime: null };
  const html = renderWithForms(visit, h(Downtime, { asset: asset as never }));
  expect([...html.matchAll(/name="do" value="(\w+)"/g)].map(([, step]) => step)).toEqual(shown);
});

it('A member sees until when the asset can’t be used, and which of its bookings ended', () => {
  const firm = { id: 'mill', name: 'Mill' };
  const visit = visitBy([], undefined, { firm });
  const bookings = ['DISPLACED', 'CONFIRMED'].map((status) => ({ ...subject, status }));
  const show = (children: ComponentChildren) => renderToString(h(VisitContext.Provider, { value: visit, children }));
  const until = (expectedEndAt: string, retiredAt: string | null = null): string =>
    show(
      h(OutOfService, {
        asset: { downtime: { expectedEndAt, isUnconfirmed: null }, retiredAt, dueBackAt: null } as Asset,
      }),
    );
  expect(until('2026-03-02T12:00:00Z')).toContain('Out of service until Monday, March 2, 12:00 PM.');
  expect(until('2026-03-01T07:00:00Z')).toContain('Out of service<');
  expect(until('2026-03-02T12:00:00Z', '2026-02-09T07:00:00Z')).toContain('Retired on February 9.');
  expect(show(h(Displaced, { bookings: bookings as never })).match(/>Sunday/g)).toHaveLength(1);
});
