import { translatorFor } from '@jointly/languages';
import { readList } from '@jointly/tables';
import { formatterFor } from '../texts/formatter.fixture';
import { downloaded, noMore, shown, visitBy, type Asked } from '../shown-pages.fixture';
import { pages } from '.';

describe('The import pages for lists', () => {
  it.each([
    ['money', 'bank'],
    ['members', 'import'],
  ])('are not found for a member without a role: /%s/%s', async (name, part) => {
    expect(await pages[name]!(visitBy([]), part)).toBeUndefined();
  });

  it('refuse more members than can be entered at once', async () => {
    const form = new FormData();
    form.set('cells', ['Name\tVillage', ...Array.from({ length: 2_001 }, (_, n) => `Mill ${n}\tAmbo`)].join('\n'));
    const answer = () => ({
      association: { timeZone: 'UTC', locale: null },
      clusters: { nodes: [], pageInfo: noMore },
    });
    expect(await shown(visitBy(['COORDINATOR'], answer, { form, readList }), 'members', 'import')).toContain(
      'The list is too long.',
    );
  });

  it('name the columns with unknown headings as not used', async () => {
    const form = new FormData();
    form.set('cells', 'Name\tVillage\tAge\t\nMill\tAmbo\t45\tx');
    const answer = () => ({
      association: { timeZone: 'UTC', locale: null },
      clusters: { nodes: [], pageInfo: noMore },
      memberListChanges: [{ outcome: 'NEW', enterprises: [], differences: [], similarOfficers: [] }],
    });
    const html = await shown(visitBy(['COORDINATOR'], answer, { form, readList }), 'members', 'import');
    expect(html.match(/(?<=name="was.column.[A-D]" value=")\w+/g)).toEqual(['name', 'village', 'none', 'none']);
  });

  const confirmed = { 'column.A': 'name', 'column.B': 'village' };

  async function previewOf(length: number): Promise<string> {
    const form = new FormData();
    form.set('said', JSON.stringify(confirmed));
    form.set('cells', ['Name\tVillage', ...Array.from({ length }, (_, n) => `Mill ${n}\tAmbo`)].join('\n'));
    const memberListChanges = Array.from({ length }, () => ({
      outcome: 'NEW',
      enterprises: [],
      differences: [],
      similarOfficers: [],
    }));
    const answer = () => ({ association: { timeZone: 'UTC', locale: null }, memberListChanges });
    return shown(visitBy(['COORDINATOR'], answer, { form, readList }), 'members', 'import');
  }

  it('show the rows of a short list above the import button', async () => {
    const inOrder = ['>Mill 1<', '2 members found', 'Import 2 members'];
    expect(await previewOf(2)).toMatch(new RegExp(inOrder.join('[^]*')));
  });

  it('say beside the import button how many rows will not be imported', async () => {
    const form = new FormData();
    form.set('cells', 'Name\tVillage\nMill\tAmbo\nPress\tAmbo');
    form.set('said', JSON.stringify({ ...confirmed, 'out.3': 'true' }));
    const memberListChanges = [{ outcome: 'NEW', enterprises: [], differences: [], similarOfficers: [] }];
    const answer = () => ({ association: { timeZone: 'UTC', locale: null }, memberListChanges });
    const html = await shown(visitBy(['COORDINATOR'], answer, { form, readList }), 'members', 'import');
    expect(html).toMatch(/class="bulk pinned"[^]*1 entry is left out[^]*Import 1 member/);
  });

  it('format every count of members with a thousands separator', async () => {
    expect((await previewOf(1_000)).match(/1,?000 (members found|new)/g)).toEqual(['1,000 members found', '1,000 new']);
  });
});

it('The "Select" box on the page of sign-in codes says that it selects only the people on the current page', async () => {
  const mandates = [{ end: null, endedAt: null, person: { id: 'person_1', name: 'Abebe' } }];
  const enterprises = { nodes: [{ name: 'Mill', mandates }], pageInfo: { hasNextPage: true, endCursor: 'next' } };
  const html = await shown(
    visitBy(['COORDINATOR'], () => ({ enterprises })),
    'people',
    'codes',
  );
  expect(/Select the [^<]*/.exec(html)?.[0]).toBe('Select the 1 person on this page who has not signed in');
});

it('A list of members is downloaded whole, and not only its first page', async () => {
  const member = { id: 'enterprise_1', name: 'Mill', village: 'Ambo', mandates: [] };
  const answer = ({ after }: Asked) => ({
    enterprises: { nodes: [member], pageInfo: after ? noMore : { hasNextPage: true, endCursor: 'next' } },
  });
  const rows = (await downloaded(visitBy(['COORDINATOR'], answer), 'members'))?.rows;
  expect(rows).toEqual([1, 2].map(() => ['Mill', '', 'Ambo', '', '']));
});

it('An installation that sends no messages says so once, and not beside each person', async () => {
  const person = (name: string) => ({ obstacle: 'NO_SERVICE', person: { name }, subjects: [] });
  const answer = () => ({ messages: ['Sara', 'Hawi'].map(person) });
  const page = await shown(visitBy(['COORDINATOR'], answer), 'people', 'messages');
  expect(page.match(/Sara|sends no e-mails|Hawi/g)).toEqual(['sends no e-mails', 'Sara', 'Hawi']);
});

it('The lists of officers, suppliers and disputes can be downloaded', async () => {
  const officer = {
    role: 'TREASURER',
    clusters: [],
    actions: [],
    person: { id: 'person_1', name: 'Sara', phone: '+251911' },
  };
  const dispute = {
    openedAt: '2026-02-01T08:00:00Z',
    reason: 'OTHER',
    status: 'OPENED',
    amount: { amount: '5.00', currency: 'ETB' },
  };
  const answer = () => ({
    association: { roles: [officer] },
    suppliers: { nodes: [{ name: 'Union', status: 'ACTIVE', record: null }], pageInfo: noMore },
    jointActions: { nodes: [{ title: 'Press', disputes: [dispute] }], pageInfo: noMore },
  });
  const rowsOf = async (name: string, part?: string) => (await downloaded(visitBy([], answer), name, part))?.rows;
  expect(await rowsOf('people')).toEqual([['Sara', 'treasurer', '+251911']]);
  expect(await rowsOf('people', 'suppliers')).toEqual([['Union', '', '–', '–', '–']]);
  expect(await rowsOf('disputes')).toEqual([
    ['Press', '', { day: '2026-02-01' }, 'Something else', { amount: '5.00' }, 'waiting for a mediator'],
  ]);
});

it.each(['purchases', 'sales'])(
  'The form at /%s/new shows quantity steps with a decimal comma in French',
  async (name) => {
    const format = formatterFor('fr-FR', 'UTC', '2026-03-01T08:00:00Z');
    const t = translatorFor('fr');
    const suppliers = { pageInfo: {}, nodes: [{ id: 'supplier_1', name: 'Mill', status: 'ACTIVE' }] };
    const answer = () => ({ suppliers, association: { currency: 'ETB' } });
    expect(await shown(visitBy(['COORDINATOR'], answer, { t, format }), name, 'new')).toContain('>0,001<');
  },
);

it('The messages page shows the reason why a person gets no messages', async () => {
  const answer = () => ({ messages: [{ obstacle: 'STOPPED', person: { name: 'Sara' }, subjects: [] }] });
  expect(await shown(visitBy(['COORDINATOR'], answer), 'people', 'messages')).toContain('wants no more messages');
});

describe('The page of a purchase for officers', () => {
  const kg = { members: 2, quantity: { value: '500', unit: 'kg' } };
  const committing = {
    ...{
      id: 'purchase_1',
      title: 'Seed',
      phase: 'COMMITTING',
      item: { name: 'Seed, 95% clean', unit: 'kg' },
      currency: 'ETB',
    },
    ...{ demandClosesAt: '2026-03-01T00:00:00Z', commitmentsCloseAt: '2026-03-09T00:00:00Z' },
    ...{
      packSize: null,
      terms: { prepayment: null },
      threshold: kg,
      demanded: kg,
      committed: kg,
      openedAt: '2026-02-01T08:00:00Z',
    },
    ...{ baselines: [], offers: [], offerComparison: null, tender: null, conflictsOfInterest: [], award: null },
    ...{ confirmation: null, deliveries: [], invoices: [], participants: { nodes: [], pageInfo: noMore } },
    ...{ waiting: [], rejectedPapers: [], dueSteps: [], viewerActions: [] },
  };
  const pageOf = (more: object) => {
    const answer = () => ({
      bulkPurchase: { ...committing, ...more },
      enterprises: { nodes: [], pageInfo: noMore },
    });
    return shown(visitBy(['COORDINATOR'], answer), 'purchases', 'purchase_1');
  };

  it('offers "Close requests" as the next step once the demand reaches the threshold', async () => {
    const viewerActions = [{ command: 'closeDemand', refusal: null }];
    const nextStep = /Close requests[^]*>Next step</;
    const little = { members: 1, quantity: { value: '100', unit: 'kg' } };
    expect(await pageOf({ phase: 'OPEN', viewerActions, demanded: little })).not.toMatch(nextStep);
    expect(await pageOf({ phase: 'OPEN', viewerActions })).toMatch(nextStep);
  });

  it('shows the product with its specification', async () => {
    expect(await pageOf({})).toContain('Seed, 95% clean');
  });

  it('includes the agreed freight and delivery time in the order text', async () => {
    const charges = [{ kind: 'FREIGHT', amount: { amount: '1200.00', currency: 'ETB' } }];
    const supplier = { id: 'supplier_1', name: 'Union' };
    const offer = { id: 'offer_1', supplier, tiers: [], charges, deliveryDays: 14, expiresAt: '2026-04-01T00:00:00Z' };
    const html = await pageOf({ phase: 'ORDERED', offers: [offer], award: { supplier, offerId: offer.id } });
    expect(html).toContain('Freight (ETB): 1,200.00\nDelivery time (days): 14');
  });

  it('warns the officer who confirms the purchase that a member’s answer on paper still awaits approval', async () => {
    const viewerActions = [{ command: 'confirmPurchase', refusal: null }];
    expect(await pageOf({ waiting: [{ kind: 'WORD' }], viewerActions })).toContain(
      '1 answer on paper is still waiting for approval.',
    );
  });

  it.each([
    ['COMMITTING', 'Ask them whether they agree to at most 55.64 ETB per kg.'],
    ['FAILED', 'you can open the purchase again'],
  ])('says how many members’ maximum prices block the order, and what to do: %s', async (phase, advice) => {
    const price = (amount: string) => ({ amount, currency: 'ETB' });
    const commitment = { status: 'BINDING', quantity: kg.quantity, maximumLandedUnitPrice: price('55.5') };
    const enterprise = { id: 'enterprise_1', name: 'Mill' };
    const participants = { nodes: [{ enterprise, commitment, allocations: [] }], pageInfo: noMore };
    const orderPrices = [{ enterprise, unitPrice: price('55.64'), holdsBack: true }];
    const html = await pageOf({ phase, participants, orderPrices });
    expect(html).toContain('2 members ordered 500 kg, but 1 of them pays at most 55.50 ETB per kg.');
    expect(html).toContain(advice);
  });
});

it('The home page shows equal tasks once, with their number', async () => {
  const subject = { __typename: 'Proposal', kind: 'WORD', terms: [], purchase: { id: 'purchase_1', title: 'Seed' } };
  const toDo = [subject, subject].map((proposal) => ({
    command: 'decide',
    dueAt: null,
    enterprise: null,
    subject: proposal,
  }));
  const home = await shown(
    visitBy(['TREASURER'], () => ({ me: { toDo } })),
    'home',
  );
  expect(home.match(/Does this match the paper\?[^<]*/g)).toEqual(['Does this match the paper? (2)']);
});

it('The home page shows one task for each supplier’s bill, and a single task for all refunds', async () => {
  const item = (__typename: string, name: string) => ({
    ...{ __typename: 'AccountItem', party: { __typename, name }, action: { title: 'Seed' } },
    open: { amount: '100.00', currency: 'ETB' },
  });
  const task = { command: 'enterPayments', enterprise: null };
  const toDo = [
    { ...task, dueAt: '2026-03-29T00:00:00Z', subject: item('Supplier', 'Seed Union') },
    { ...task, dueAt: null, subject: item('Enterprise', 'Mill') },
    { ...task, dueAt: null, subject: { ...item('Supplier', ''), party: { __typename: 'Supplier', name: null } } },
  ];
  const home = await shown(
    visitBy(['TREASURER'], () => ({ me: { toDo } })),
    'home',
  );
  expect(home.match(/Pay [^<]*/g)).toEqual([
    'Pay 100.00 ETB to Seed Union',
    'Pay a cost of 100.00 ETB',
    'Pay 1 refund',
  ]);
  expect(home).toContain('Due Mar 28');
});

it('The home page asks to send codes only while somebody has not signed in', async () => {
  const home = (...used: boolean[]) => {
    const codes = used.map((hasSignedIn) => ({ half: 'ABCDE', hasSignedIn }));
    const answer = () => ({ signInSheets: [{ expiresAt: '2026-03-04T08:00:00Z', codes }] });
    return shown(visitBy(['TREASURER'], answer), 'home');
  };
  expect(await home(true, false)).toContain('Send your half of each code');
  expect(await home(true, true)).not.toContain('Send your half of each code');
});

it('The home page shows the task to send sign-in codes again if sending one of them failed', async () => {
  const page = (hasFailed: boolean, ...path: [string, ...string[]]) => {
    const codes = [{ half: 'ABCDE', hasFailed }];
    const sheet = { id: 'sheet_1', expiresAt: '2026-03-04T08:00:00Z', codes, persons: [], mandates: [] };
    return shown({ ...visitBy(['TREASURER'], () => ({ signInSheets: [sheet] })), sentSheets: ['sheet_1'] }, ...path);
  };
  expect(await page(false, 'home')).not.toContain('Send your half of each code');
  expect(await page(true, 'home')).toContain('Send your half of each code');
  expect(await page(true, 'people', 'codes')).toContain('1 code could not be sent automatically.');
});

it('Officers are asked to make new sign-in codes for a week after unused ones expired', async () => {
  const expiredSignInCodes = { expiredAt: '2026-02-25T08:00:00Z', persons: [{ id: 'person_1' }, { id: 'person_2' }] };
  const visit = visitBy(['TREASURER'], () => ({ expiredSignInCodes }));
  expect(await shown(visit, 'home')).toContain('Make new codes for 2 people');
  expect(await shown(visit, 'people', 'codes')).toContain('The codes of 2 people expired on February 25');
  expiredSignInCodes.expiredAt = '2026-02-20T08:00:00Z';
  expect(await shown(visit, 'home')).not.toContain('Make new codes');
});
