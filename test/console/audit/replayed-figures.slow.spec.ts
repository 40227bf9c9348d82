// An auditor follows the three figures of three years, in the API, on the page Replay and in the command line.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, type Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { hashOfPaper, middleYear, villageOfThreeYears } from '../../support/scenes/three-years';
import { giveRole, opening, type Village } from '../../support/scenes/village';
import { signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let auditor: Client;
let auditorOfYear: Client;
let page: Page;
let lateMember: string;

const formulaTitle = '=1+1';
const text = async () => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
const pathOf = (name: string) => join(server.directory, name);

/** Runs `jointly audit` on a file in the server's directory. Columns are set apart by one blank. */
async function audit(command: string, file: string, ...args: string[]) {
  const { code, out, err } = await jointly(server.directory, ['audit', command, pathOf(file), ...args]);
  return { code, out: out.replace(/ +/g, ' '), err };
}

async function download(subject: string, file: string): Promise<void> {
  const headers = { authorization: `Bearer ${await server.token(subject)}`, 'jointly-association': 'village' };
  writeFileSync(pathOf(file), await (await fetch(`${server.url}/log-export`, { headers })).text());
}

const trustFields =
  'trust { expected keptWeight brokenWeight commitments { result daysLate keptWeight brokenWeight } }';

const askTrust = (client: Client, asOf: string) =>
  client.ask(`{
    explanation(figure: RELIABILITY, enterpriseId: "${lateMember}", asOf: "${asOf}", last: 1) { nodes { recordedAt } ${trustFields} }
    replayIndicators(enterpriseId: "${lateMember}", asOf: "${asOf}") { state { field after { field text } } ${trustFields} } }`);

/** Reads the association's figures on an audit page, each with its label. */
async function readLabelledNumbers(path: string) {
  await page.goto(`${server.url}/village/audit/${path}`);
  const recomputedRows = page.locator('table', { hasText: 'Members that took part' }).locator('tbody tr');
  const rows = [...(await page.locator('dl.facts > div').all()), ...(await recomputedRows.all())];
  const texts = await Promise.all(rows.map((row) => row.innerText()));
  return texts.flatMap((rowText) => {
    const [, label, number] = /^([^\d−-]+?)\s+([\d−-][\d,.]*)/.exec(rowText.trim()) ?? [];
    return label && number ? { label, number } : [];
  });
}

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await villageOfThreeYears(server);
  lateMember = village.members[1]!.enterpriseId;
  await moveClock(server, '2028-01-20T08:00:00.000Z');
  const { coordinator } = village.by;
  await coordinator.doesApproved('changeRules', { reliabilityHalfLifeDays: 100 });
  const terms = { demandClosesAt: '2028-02-01T00:00:00Z', commitmentsCloseAt: '2028-02-10T00:00:00Z' };
  const offered = { ...opening(village, terms), title: 'Only offered' };
  const { purchaseId } = await coordinator.does('openBulkPurchase', offered, 'purchaseId');
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: [lateMember] });
  const permit = (scope: object) => ({
    role: 'AUDITOR',
    scope: { purpose: 'Audit', ...scope },
    end: '2028-03-01T00:00:00Z',
  });
  auditor = await giveRole(server, village, 'selam@donor', permit({}));
  auditorOfYear = await giveRole(server, village, 'year@donor', permit(middleYear));
  await caughtUp(server);
  await download('year@donor', 'year.ndjson');
  await jointly(server.directory, ['audit', 'export', 'village', '--names', '--to', pathOf('all.ndjson')]);
  [page] = await signIn(server, village, [auditor]);
});
afterAll(() => server?.discard());

describe('An auditor with a permit for everything', () => {
  it('gets a member’s reliability, and the look is recorded', async () => {
    const query = `{ reliability(enterpriseId: "${lateMember}") { commitments { k n } } }`;
    const countEvents = async () => (await village.by.coordinator.ask('{ checkpoint { size } }')).checkpoint.size;
    const before = await countEvents();
    expect(await auditor.ask(query)).toEqual(await village.by.coordinator.ask(query));
    expect(await countEvents()).toBe(before + 1);
  });

  it.each(['2027-12-31', '2028-01-15', '2028-01-20'])(
    'sees the same commitments on %s in the API, on the page and in the command line',
    async (day) => {
      const { explanation, replayIndicators } = await askTrust(auditor, day);
      const { expected, keptWeight, brokenWeight, commitments } = explanation.trust;
      expect(replayIndicators.trust).toEqual(explanation.trust);
      expect(JSON.stringify(replayIndicators.state)).toContain(`"text":"${expected}"`);
      expect(explanation.nodes[0].recordedAt < `${day}T21`).toBe(true);
      expect(commitments).toContainEqual(expect.objectContaining({ result: 'LATE', daysLate: 9 }));
      await page.goto(`${server.url}/village/audit/replay?of=${lateMember}&day=${day}`);
      const { out } = await audit('figures', 'all.ndjson', '--member', lateMember, '--on', day);
      for (const shown of [await text(), out]) {
        expect(shown).toContain(`r is ${keptWeight} and s is ${brokenWeight}`);
        for (const weights of commitments) expect(shown).toContain(`${weights.keptWeight} ${weights.brokenWeight}`);
      }
    },
  );

  it.each(['day=2020-01-01', 'entry=1', 'entry=2'])(
    'sees no commitments before there are any, at %s',
    async (moment) => {
      await page.goto(`${server.url}/village/audit/replay?of=${lateMember}&${moment}`);
      expect(await text()).toMatch(/Nothing was recorded until [^.]*$/);
    },
  );

  it.each([
    ['all times', '2026-01-01', '2028-01-20', ['replay?of=indicators', 'savings']],
    ['a year with a late invoice', '2027-01-01', '2027-12-31', []],
  ])('finds the same number under the same label on every audit page, for %s', async (_period, from, until, paths) => {
    const figures = [];
    for (const path of [...paths, `recompute?from=${from}&until=${until}`, `report?from=${from}&until=${until}`])
      figures.push(...(await readLabelledNumbers(path)));
    const distinctFigures = uniqBy(figures, ({ label, number }) => `${label} ${number}`);
    const labels = distinctFigures.map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(['Joint actions', 'Realised saving', 'Kept on time']));
    expect(distinctFigures).toEqual(uniqBy(distinctFigures, ({ label }) => label));
  });
});

describe('An auditor with a permit for one year', () => {
  it('is told that reliability is unavailable, and sees that year’s other figures', async () => {
    const { explanation, replayIndicators } = await askTrust(auditorOfYear, '2027-12-31');
    expect([explanation.trust, replayIndicators.trust]).toEqual([null, null]);
    const { body } = await auditorOfYear.inTurn(`{ reliability(enterpriseId: "${lateMember}") { expected } }`);
    expect(JSON.stringify(body)).toContain('NOT_FOUND');
    const { out } = await audit('figures', 'year.ndjson');
    expect(out).toContain(' 40.00 0.00 2 2 3 4 6\n');
    expect(out).toMatch(new RegExp(`${lateMember} .* unavailable\n`));
    expect(out).not.toMatch(/Early salt|Late tea/);
    expect((await audit('figures', 'year.ndjson', '--on', '2026-12-30')).out).not.toMatch(/\d\.\d\d/);
  });
});

describe('`jointly audit figures`', () => {
  it('takes a day for its end, and `explain` says that it takes it for its start', async () => {
    expect((await audit('figures', 'all.ndjson', '--on', '2027-01-19')).out).not.toContain('Flour');
    expect((await audit('figures', 'all.ndjson', '--on', '2027-01-20')).out).toMatch(
      /end of 2027-01-20[^]*Flour 20\.00/,
    );
    const { out } = await audit('explain', 'all.ndjson', lateMember, '--to', '2027-01-20');
    expect(out).toContain('until 2027-01-20 began in UTC');
  });

  it('names the bill by which a reliability fell, with its payment, who approved that, and its paper', async () => {
    const days = ['--on', '2028-01-15', '--compare', '2027-10-31'];
    const { out } = await audit('figures', 'all.ndjson', '--member', lateMember, ...days);
    expect(out).toMatch(/Reliability \(%\) [\d.]+ [\d.]+ -[\d.]+\n/);
    expect(out).toMatch(/-\nBill, Sugar 60\.00 2027-12-03 2028-01-10 38 Late Did not exist yet -\d+\.\d\d /);
    const paper = hashOfPaper('2028-01-10T08:00:00.000Z 1').slice(0, 12);
    expect(out).toMatch(new RegExp(`2028-01-10 Proposed by .*, approved by .* ${paper} .*payment of 60.00 ETB`));
  });

  it('shows a change of the rules as a reason', async () => {
    const { out } = await audit('figures', 'all.ndjson', '--member', lateMember, '--compare', '2028-01-19');
    expect(out).toMatch(/The association’s rules changed \d+\n/);
  });

  it('saves tables in which a title stays text', async () => {
    const { auditSubjects } = await auditor.ask('{ auditSubjects(search: "Oil") { actions { id } } }');
    await village.by.coordinator.does('correctEntry', { id: auditSubjects.actions[0].id, name: formulaTitle });
    await audit('figures', '.', '--csv', pathOf('tables'), '--on', '2027-12-31');
    const names = ['actions', 'association', 'members'].map((name) => `${name}-2027-12-31.csv`);
    expect(readdirSync(pathOf('tables')).sort()).toEqual(names);
    expect(readFileSync(pathOf(`tables/${names[0]}`), 'utf8')).toContain(`\r\n'${formulaTitle},20.00,0.00,2,`);
  });

  it('shows how a saving is calculated, and the entry with the price alone', async () => {
    const { out } = await audit('figures', 'all.ndjson', '--action', 'Flour');
    expect(out).toMatch(/How the saving is calculated[^]*Cost alone[^]* 65\.00 55\.00 10\.00\n/);
    expect(out).toMatch(/Entries\n[^]*alone/);
  });

  it('breaks a member’s figures down under a permit for one year too', async () => {
    expect((await audit('figures', 'year.ndjson', '--member', lateMember)).out).toMatch(
      /By joint action[^]*Flour 10\.00/,
    );
  });

  it.each([
    ['its end is cut off', (lines: string[], last: number) => lines.slice(0, last)],
    ['its last event is missing', (lines: string[], last: number) => lines.toSpliced(last, 1)],
  ])('shows no figures of a file if %s', async (_how, damage) => {
    const lines = readFileSync(pathOf('all.ndjson'), 'utf8').split('\n');
    const last = lines.findLastIndex((line) => line.includes('"sequence":"'));
    writeFileSync(pathOf('damaged.ndjson'), damage(lines, last).join('\n'));
    expect(await audit('figures', 'damaged.ndjson')).toEqual({
      code: 1,
      out: '',
      err: expect.stringContaining('damaged'),
    });
  });

  it.each([
    [['--on', '2027-02-30'], 'is no day'],
    [['--compare', 'March'], 'is no day'],
    [['--member', 'Nobody'], 'has no member Nobody'],
    [['--action', 'Nothing'], 'has no joint action Nothing'],
    [['--entry', 'first'], 'no number of an entry'],
    [['--association', 'other'], '--association: village'],
  ])('says what to do about %j', async (args, advice) => {
    expect(await audit('figures', 'all.ndjson', ...args)).toEqual({
      code: 1,
      out: '',
      err: expect.stringContaining(advice),
    });
  });
});

describe('The released commands', () => {
  it('mark the events of late bills when they explain a reliability', async () => {
    const { out } = await audit('explain', 'all.ndjson', lateMember, '--figure', 'reliability');
    expect(out).toMatch(/\[38 days late\] .* a bill of 60\.00 ETB/);
    expect(out).not.toMatch(/late\] .* 55\.00 ETB/);
    const json = JSON.parse(
      (await audit('explain', 'all.ndjson', lateMember, '--figure', 'reliability', '--json')).out,
    );
    expect(json.trust).toMatchObject({ keptWeight: json.value.kept, brokenWeight: json.value.broken });
  });

  it('lead from the replay of a whole association to its figures', async () => {
    const { code, err } = await audit('replay', 'all.ndjson', 'village', '--to', '2027-12-31');
    const [, options = ''] = /jointly audit figures ".*" (.*)/.exec(err) ?? [];
    expect(code).toBe(1);
    expect((await audit('figures', 'all.ndjson', ...options.split(' '))).out).toContain('until the end of 2027-12-31');
  });
});
