import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import { step } from '../../support/harness/story';
import { giveRole } from '../../support/scenes/village';
import { parse } from '../../console/driver/dom';
import { listFaultsInData } from './queries-with-data';
import { readEverything, serverForLongQuestions } from './reading';
import { loneSavings, playTwoClusters } from './two-clusters';

/** Lists the single members' savings that are an amount in the text, or the sum or difference of two. */
function findLoneSavings(text: string): number[] {
  const figures = text.match(/(?<=[" >]-?)\d+(\.\d\d?)?(?=["<\s])/g) ?? [];
  const cents = new Set([0, ...figures.map((figure) => Math.round(100 * Number(figure)))]);
  return Object.values(loneSavings).filter((saving) => {
    const secret = Math.round(100 * saving);
    return [...cents].some((amount) => cents.has(amount + secret) || cents.has(secret - amount));
  });
}

/** Asks for the savings at a day in each month, in both ways of counting. */
async function askEachMonth(reader: Client): Promise<string> {
  const answers = [await reader.ask('{ programmeStrategy(byQuarter: true) { targets { achieved reached } } }')];
  for (let month = 0; month < 12; month++) {
    const at = JSON.stringify(new Date(Date.UTC(2026, month, 20)));
    const query = `{ quarterTotals(at: ${at}) { saved { amount } achieved { amount } } clusters(first: 2) { nodes {
      until: targets(periodEndsAt: ${at}, byQuarter: true) { achieved reached }
      since: targets(start: ${at}, byQuarter: true) { atStart first } } } }`;
    answers.push(await reader.ask(query));
  }
  return JSON.stringify(answers);
}

async function savedByQuarter(reader: Client, clusterId: string) {
  const { cluster } = await reader.ask(`{ cluster(id: "${clusterId}") { quarters { saved { amount } } } }`);
  return cluster.quarters?.map(({ saved }: { saved?: { amount: string } }) => saved?.amount ?? null);
}

test('The agency and a development agent follow their clusters', async () => {
  const server = await serverForLongQuestions();
  const { pressers, roundId, weaversId, changeFirstQuarter } = await playTwoClusters(server);
  const { clusterId, by } = pressers;
  const agency = await giveRole(server, pressers, 'agency', { role: 'PROGRAMME' });
  const weaversAgent = await giveRole(server, pressers, 'local', { role: 'CDA', clusterIds: [weaversId] });
  await caughtUp(server);
  async function readPages(reader: Client, paths = ['', '/results']): Promise<string> {
    const open = await signedIn(server, reader);
    const pages = await Promise.all(paths.map(async (path) => (await open(`/village${path}`)).text()));
    return pages.map((page) => [...parse(page).querySelectorAll('main')][0]?.innerHTML).join(' ');
  }

  await step('by finished quarters of three members, also after subtracting clusters', async () => {
    expect(await savedByQuarter(agency, clusterId)).toEqual(['260.00', null, null]);
    expect(await savedByQuarter(agency, weaversId)).toEqual(['45.00', '0.00', null]);
    const { cluster } = await agency.ask(`{ cluster(id: "${clusterId}") { quarters { participants { k } } } }`);
    expect(cluster.quarters).toEqual([{ k: 4 }, null, { k: 3 }].map((participants) => ({ participants })));
    const { programmeStrategy } = await agency.ask('{ programmeStrategy(byQuarter: true) { targets { achieved } } }');
    expect(programmeStrategy.targets).toEqual([{ achieved: '305' }]);
    expect(await readPages(agency, ['/clusters/all'])).toMatch(/– \/ 5,000 ETB[^]*– \/ 1,000 ETB/);
  });

  await step('where no answer or pair of answers gives the agency one member’s saving', async () => {
    expect(findLoneSavings(await askEachMonth(by.treasurer))).toEqual(Object.values(loneSavings));
    const enterpriseId = pressers.members[0]!.enterpriseId;
    const actionIds = { id: roundId, actionId: roundId, purchaseId: roundId, assetId: roundId };
    const times = { start: '2026-03-31T21:00:00Z', end: '2026-06-30T21:00:00Z', date: '2026-05-09' };
    const about = { clusterId, enterpriseId, partyId: enterpriseId, ...actionIds, ...times };
    const calls = ['quarterTotals(at: "2026-02-01T00:00:00Z")', 'programmeStrategy(byQuarter: true)'];
    const reading = await readEverything(server, { knowing: by.treasurer, about, calls, readers: { agency } });
    const texts = reading.receivedByReader.get('agency')!.map(({ text }) => text);
    expect(findLoneSavings([...texts, await askEachMonth(agency)].join(' '))).toEqual([]);
    expect(listFaultsInData('agency', reading)).toEqual([]);
  });

  await step('nor do its pages, which add up no savings while a quarter is withheld', async () => {
    for (const path of ['', '/results', `/clusters/${clusterId}/cycle`, `/clusters/${clusterId}/report`])
      expect(await readPages(agency, [path])).toContain('no sum of savings without Q2 2026 and Q3 2026');
    expect(findLoneSavings(await readPages(agency))).toEqual([]);
    expect(await readPages(agency, [`/clusters/${clusterId}/report?until=2026-03-31`])).not.toContain(
      'no sum of savings',
    );
  });

  await step('while the agent’s Home and Results agree with the plan’s target', async () => {
    expect(await savedByQuarter(by.agent, clusterId)).toEqual(['260.00', '187.17', '60.00', '119.63']);
    const pages = await readPages(by.agent);
    expect(pages).toMatch(
      /626\.80[^]*Targets that are behind[^]*627 ETB so far[^]*Visit the mill[^]*Overdue[^]*626\.80/,
    );
    expect(pages).not.toContain('Hold a fair');
  });

  await step('with names only for the cluster’s agents, once the rule allows it', async () => {
    const query = `{ cluster(id: "${clusterId}") { inactivity { members { enterprise { name } } } } }`;
    const namesFor = async (reader: Client) => [
      ...new Set((JSON.stringify(await reader.ask(query)) + (await readPages(reader))).match(/Presser \d/g)),
    ];
    expect(await namesFor(by.agent)).toEqual([]);
    expect(await readPages(by.agent)).toMatch(/1 member has not taken part for six months.*1 member never took part/);
    await by.coordinator.doesApproved('changeRules', { networkNames: 'AGENTS_TOO' });
    await caughtUp(server);
    expect(await namesFor(by.agent)).toEqual(['Presser 3', 'Presser 4']);
    expect(await readPages(by.agent, [''])).toMatch(/Presser 3.*Last took part in Jan 2026.*Presser 4.*Never took/);
    for (const reader of [agency, weaversAgent, by.verifier]) expect(await namesFor(reader)).toEqual([]);
  });

  await step('and the agent of one cluster gets no figure of another', async () => {
    const query = `{ cluster(id: "${clusterId}") { quarters { end } targets { name } inactivity { stopped } } }`;
    expect((await weaversAgent.ask(query)).cluster).toEqual({ quarters: null, targets: null, inactivity: null });
    const pages = await readPages(weaversAgent, ['', `/results?cluster=${clusterId}`, '/clusters', '/clusters/all']);
    expect(pages).toMatch(/Weavers[^]*45\.00/);
    expect(pages).not.toMatch(/Pressers|260\.00/);
  });

  await step('and no link of theirs is broken', async () => {
    for (const reader of [by.agent, agency, weaversAgent]) {
      const isNew = firstOfEachKind((path) => path.replace(/_\w+|\?.*/g, ''));
      const pages = await crawl(await signedIn(server, reader), ['/village'], isNew);
      expect(pages.filter(({ status }) => status >= 400).map(({ path }) => path)).toEqual([]);
    }
  });

  await step('and later corrections change no saving that the agency has seen', async () => {
    await changeFirstQuarter();
    expect((await savedByQuarter(by.agent, weaversId))[0]).toBe('308.00');
    expect(await savedByQuarter(agency, clusterId)).toEqual(['260.00', null, null]);
    expect(await savedByQuarter(agency, weaversId)).toEqual(['45.00', '0.00', null]);
  });
});
