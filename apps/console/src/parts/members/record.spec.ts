import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { visitBy } from '../../shown-pages.fixture';
import { VisitContext } from '../../visit';
import { loadRecord, RecordCard } from './record';
import { listTicks } from './record-in-brief';

describe('A member’s record of kept commitments', () => {
  const dues = { kind: 'OTHER_DEBT', result: 'UNPAID', dueAt: '2026-02-01T00:00:00.000Z', daysLate: 29 };

  it('shows one mark for each bill paid on time or late, and none for dues or excused bills', () => {
    const bills = ['KEPT', 'EXCUSED', 'LATE'].map((result) => ({ kind: 'PAYMENT', result }));
    expect(listTicks([dues, ...bills])).toEqual([false, true]);
  });

  it('counts the days overdue from the end of the time to pay', async () => {
    const notKept = [{ ...dues, dueAt: '2020-02-01T00:00:00.000Z', unpaidDueAt: dues.dueAt }];
    const record = { kept: { k: 0, n: 0 }, entries: notKept, notKept, outlook: {} };
    const visit = visitBy([], () => ({ enterprise: { record, reliability: {} } }));
    const of = (await loadRecord(visit, 'mill'))!;
    expect(renderToString(h(VisitContext.Provider, { value: visit }, h(RecordCard, { of })))).toMatch(/[^\d,]29\sdays/);
  });

  it('shows the same last day to pay dues as their bill does', async () => {
    const record = { kept: { k: 0, n: 0 }, entries: [dues], notKept: [dues], outlook: {} };
    const visit = visitBy([], () => ({ enterprise: { record, reliability: {} } }));
    const of = (await loadRecord(visit, 'mill'))!;
    expect(renderToString(h(VisitContext.Provider, { value: visit }, h(RecordCard, { of })))).toMatch(
      /Jan\D31|31\DJan/,
    );
  });

  it('shows no amount for a missed booking, since the price of its time is not owed', async () => {
    const missed = { ...dues, kind: 'BOOKING', result: 'MISSED', value: { amount: '60.00', currency: 'EUR' } };
    const record = { kept: { k: 0, n: 1 }, entries: [missed], notKept: [missed], outlook: {} };
    const visit = visitBy([], () => ({ enterprise: { record, reliability: {} } }));
    const of = await loadRecord(visit, 'mill');
    const page = renderToString(h(VisitContext.Provider, { value: visit }, of && h(RecordCard, { of })));
    expect(page).toContain('Missed or cancelled late');
    expect(page).not.toContain('60.00');
  });
});
