import { resultRow } from '../../parts/results/rows.fixture';
import { shown, visitBy, downloaded } from '../../shown-pages.fixture';

const round = resultRow('Glue', 'ORDER_ROUND', {
  costAlone: 500,
  costTogether: 400,
  membersSaved: 100,
  borneByAssociation: 200,
  saved: -100,
});
const sale = resultRow('Cocoa', 'JOINT_SALE', { incomeAlone: 50, incomeTogether: 80, membersSaved: 30, saved: 30 });
const total = resultRow('', '', { membersSaved: 130, borneByAssociation: 200, saved: -70, softSaved: 9 });
const association = { foundedAt: '2024-06-10T09:00:00Z', resultsStartAt: '2024-06-10T09:00:00Z' };
const results = {
  recorded: { ...resultRow('', '', {}), actions: 0 },
  total,
  unproven: total,
  byMonth: [],
  funnel: { invited: 0 },
  invitations: [],
  declined: [],
  keptByKind: [],
  byAction: [round, sale, resultRow('Export company', 'CONSORTIUM', {})],
  byMember: Array.from({ length: 65 }, (_, place) => resultRow(`Mill ${place}`, '', { saved: 2 })),
  savings: [
    { basis: 'LAST_PAID', class: 'HARD', byAction: [round], byMember: [] },
    { basis: 'GATE_PRICE', class: 'HARD', byAction: [sale], byMember: [] },
  ],
};

/** A treasurer on 1 March 2026, in an association that was founded on 10 June 2024. */
function visitAt(search = '', onAsked = (_asked: object): unknown => undefined) {
  const clusters = { nodes: ['north', 'south'].map((id) => ({ id, name: id })) };
  const answer = (asked: object) => {
    if ('clusterId' in asked) onAsked(asked);
    return { results, association, clusters };
  };
  return visitBy(['TREASURER'], answer, { address: new URL(`http://localhost/village/results${search}`) });
}
const textOf = async (visit = visitAt(), part?: string) =>
  (await shown(visit, 'results', part)).replaceAll(/(<[^>]*>|\s)+/g, ' ');

describe('The results page', () => {
  it('shows the three figures and their period, with figures of the previous period', async () => {
    const text = await textOf();
    expect(text).toContain('-70.00 ETB Last 12 months plus 9.00 ETB estimated The association bore costs of 200.00');
    expect(text).toMatch(
      /2 of 8 members took part Last 12 months Previous period: 2 of 8 .* 3 of 4 Last 12 months Previous period: 3 of 4/,
    );
    expect(text).not.toMatch(/gain or loss|Mill/);
  });

  it('has no column of zeros if all savings are estimated, but keeps the zeros in the download', async () => {
    const row = { ...resultRow('Flour', 'BULK_PURCHASE', { softSaved: 9 }), kept: { k: 0, n: 0 } };
    const estimated = { ...results, total: row, byAction: [row], byMember: [row], byKind: [row] };
    const visit = visitBy(['TREASURER'], () => ({ results: estimated, association }));
    const text = await textOf(visit);
    expect(text).toMatch(/Estimated saving 9.00 ETB .* Previous period: an estimated 9.00 ETB/);
    expect(text).not.toMatch(/ 0\.00|Kept on time|Not counted/);
    const onDownload = jest.fn();
    await textOf({ ...visit, address: visitAt('?members.download=csv').address, onDownload });
    expect(onDownload.mock.calls[0][0].rows).toEqual([['Flour', 1, 0, 0, { amount: '0.00' }, { amount: '9.00' }]]);
  });

  it.each([
    [{ saved: -12, softSaved: 562 }, /Estimated saving 562.00 ETB .* bore costs of 12.00 ETB. They are not deducted/],
    [{ saved: -12, membersSaved: -12 }, /together -12.00 ETB .* cost more than it saved/],
    [{ softSaved: -12 }, /Estimated saving -12.00 ETB .* comparison prices were better/],
  ])('explains the loss in %j', async (amounts, explanation) => {
    const answer = { results: { ...results, total: resultRow('', '', amounts) }, association };
    expect(await textOf(visitBy(['TREASURER'], () => answer))).toMatch(explanation);
  });

  it('calls a provisional loss a loss, and marks an action that may be a repeat', async () => {
    const happenedAt = '2025-07-20T09:00:00Z';
    const row = resultRow('Eggs', '', { softSaved: -50 });
    const action = { ...row.action, __typename: 'RecordedAction', kind: 'PURCHASE', happenedAt, similarActions: [{}] };
    const waitingResults = {
      ...row,
      memberCount: 2,
      firstHappenedAt: happenedAt,
      lastHappenedAt: happenedAt,
      approvals: [{ persons: [], isLast: false }],
      byAction: [{ ...row, action }],
    };
    const nothing = { ...resultRow('', '', {}), participants: { k: 0, n: 8 }, kept: { k: 0, n: 0 } };
    const visit = visitBy(['TREASURER'], () => ({ results: { total: nothing }, waitingResults, association }));
    expect(await textOf(visit)).toMatch(/A loss of 50.00 ETB for 2 members.* Eggs .* counted twice/);
  });

  it('leaves the unfinished month out of the line of participation', async () => {
    const byMonth = ['02-01', '03-01', '03-02'].map((day) => ({ ...total, endsAt: `2026-${day}T00:00:00Z` }));
    const text = await textOf(visitBy(['TREASURER'], () => ({ results: { ...results, byMonth }, association })));
    const [participation] = /Participation.*Those who bought/.exec(text)!;
    expect(participation).toContain('Feb');
    expect(participation).not.toContain('Mar');
  });

  it('opens the form for other dates only if they have to change', async () => {
    const openForm = /<details open[^>]*><summary>Filters/;
    expect(await shown(visitAt('?from=2024-01-01&until=2025-12-31'), 'results')).not.toMatch(openForm);
    expect(await shown(visitAt('?until=2020-12-31'), 'results')).toMatch(openForm);
  });

  it('names the part of recorded actions among the others', async () => {
    const recorded = resultRow('', '', { saved: 30, softSaved: 9 });
    const visit = visitBy(['TREASURER'], () => ({ results: { ...results, recorded }, association }));
    expect(await textOf(visit, 'details')).toContain(
      '1 action that was recorded afterwards saved 30.00 ETB plus 9.00 ETB estimated',
    );
  });

  it('shows what the association kept, what is no saving, and the running costs beside them', async () => {
    const row = resultRow('Flour', 'ORDER_ROUND', {
      membersSaved: 100,
      borneByAssociation: -30,
      uncounted: 20,
      saved: 130,
    });
    const runningCosts = { amount: '75.00', currency: 'ETB' };
    const visit = visitBy(['TREASURER'], () => ({
      results: { ...results, total: row, byAction: [row, round], runningCosts },
      association,
    }));
    const text = await textOf(visit, 'details');
    expect(text).toMatch(
      /Members saved 100.00 ETB Association’s gain or loss 50.00 ETB Not counted as a saving -20.00 .*running costs of 75.00/,
    );
    expect((await downloaded(visit, 'results'))?.rows.slice(1, 2).map((cells) => [cells[3], cells[6]])).toEqual([
      [{ amount: '30.00' }, 'Cost to the association'],
    ]);
  });

  it('has a row for each joint action and each member, which add up to the totals', async () => {
    expect(await textOf()).toMatch(/Cocoa .* Export company .* Not compared .* Glue .* Total -70.00/);
    expect(await textOf(visitAt(), 'details')).toContain('Total 130.00 -200.00 -70.00');
    const text = await textOf(visitAt(), 'members');
    expect(text).toMatch(
      /Total 130.00 .*Members saved 130.00 ETB Association’s gain or loss -200.00 ETB Saved by acting together -70.00/,
    );
    expect(text.match(/Mill \d+/g)).toHaveLength(65);
  });

  it('has a row "Cost to the association" in its download', async () => {
    const sheet = await downloaded(visitAt(), 'results');
    const cells = (...amounts: number[]) => amounts.map((amount) => ({ amount: amount.toFixed(2) }));
    expect(sheet?.head[3]).toBe('Saved or gained');
    expect(sheet?.rows.slice(0, 3)).toEqual([
      ['Glue', ...cells(500, 400, 100, 0), 'ETB', 'Compared with the last price paid', ...cells(0), ''],
      ['Glue', ...cells(0, 200, -200, 0), 'ETB', 'Cost to the association', ...cells(0), ''],
      ['Cocoa', ...cells(50, 80, 30, 0), 'ETB', 'Compared with selling alone', ...cells(0), ''],
    ]);
  });

  it.each([
    ['members0', 'Alone (ETB)'],
    ['members1', 'Income alone (ETB)'],
  ])('offers the members’ table %s as a CSV download', async (id, heading) => {
    const onDownload = jest.fn();
    await textOf({ ...visitAt(`?${id}.download=csv`), onDownload });
    expect(onDownload.mock.calls).toMatchObject([[{ head: expect.arrayContaining([heading, 'Rate']) }, 'csv']]);
  });

  it.each([
    ['', ['2026-03-02', '2025-04-01', '2024-04-01'], {}],
    [
      '?from=2025-01-01&until=2025-12-31&cluster=south',
      ['2026-01-01', '2025-01-01', '2024-01-01'],
      { clusterId: 'south' },
    ],
    [
      '?from=2025-05-01&until=2025-05-10&kind=CAMPAIGN',
      ['2025-05-11', '2025-05-01', '2025-04-21'],
      { kind: 'CAMPAIGN' },
    ],
    ['?from=1900-01-01&until=2099-01-01', ['2026-03-02', '2024-06-10'], {}],
  ])(
    'at the address "%s" queries the chosen period and the one before it, bounded by %j',
    async (search, days, filters) => {
      const asked = jest.fn();
      await textOf(visitAt(search, asked));
      const moments = days.map((day) => `${day}T00:00:00.000Z`);
      expect(asked.mock.calls).toEqual(
        moments
          .slice(1)
          .map((start, place) => [{ start, end: moments[place], clusterId: null, kind: null, ...filters }]),
      );
    },
  );

  it('shows a period of one day as a single date, not as a range', async () => {
    expect(await textOf(visitAt('?from=2025-05-01&until=2025-05-01'))).not.toContain('2025 to');
  });

  it('shows no participation while there are no members', async () => {
    const empty = { ...results, total: { ...total, participants: { k: 0, n: 0 } } };
    const visit = visitBy(['TREASURER'], () => ({
      results: empty,
      association,
    }));
    expect(await textOf(visit)).toContain('Participation – Last 12 months Previous period: –');
  });

  it('asks for other dates if the period ends before the founding', async () => {
    expect(await textOf(visitAt('?from=2020-04-01&until=2020-05-01'))).toContain('Choose other dates.');
  });
});
