// Starts on a long log: `npm run bench -- first-start [events] [embedded|shared]`.
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { FirstData } from '@jointly/installation';
import { readOrCreateMasterKey, openKeys, SharedFolder } from '@jointly/privacy';
import type { Bench, Cost } from './figures';
import { directoryWithLog, newDirectory, startServer, type Started } from './long-log';

const million = 1_000_000;
const years = 6;

const logOf = (events: number, span = years): string => `${events.toLocaleString('en')} events of ${span} years`;

/** A server that has caught up is stopped at once. */
async function started(settings: Readonly<Record<string, string>>): Promise<Started> {
  const server = await startServer(settings);
  await server.stop();
  return server;
}

function costsOf(name: string, { seconds, processorSeconds, heaps }: Started, hasGoals = false): Cost[] {
  const note = `${seconds.toFixed(1)} s on the clock`;
  return [
    { name: `${name}: processor time`, used: [processorSeconds], unit: 's', note, ...(hasGoals && { atMost: 300 }) },
    ...Object.entries(heaps).map(([thread, bytes]) => ({
      ...{ name: `– largest heap of the thread "${thread}"`, used: [bytes / 1e6], unit: 'MB' },
      ...(hasGoals && { atMost: 400 }),
    })),
  ];
}

/** The shorter log has half of the years, with as many events a year. It shows whether memory grows with them. */
async function embedded(events: number): Promise<Cost[]> {
  const half = Math.round(events / 2);
  const young = await started({ JOINTLY_DATA_DIR: await directoryWithLog(half, years / 2) });
  const settings = { JOINTLY_DATA_DIR: await directoryWithLog(events, years) };
  return [
    ...costsOf(`first start on ${logOf(half, years / 2)}`, young),
    ...costsOf(`first start on ${logOf(events)}`, await started(settings), events === million),
    ...costsOf('restart with all data', await started(settings)),
  ];
}

/** It holds the whole log in memory, so it gets a larger heap than a server. @returns its address */
async function startStandIn(): Promise<string> {
  const child = fork(join(__dirname, 'servers/eventstoredb-stand-in.js'), { execArgv: ['--max-old-space-size=4096'] });
  process.once('exit', () => child.kill());
  return ((await once(child, 'message')) as [string])[0];
}

/** Moves the log to EventStoreDB's stand-in. A first server reads it and shares its data, and a second one takes it. */
async function shared(events: number): Promise<Cost[]> {
  const directory = await directoryWithLog(events, years);
  const papers = newDirectory();
  const settings = { JOINTLY_EVENT_STORE_URL: await startStandIn(), JOINTLY_PAPERS_DIR: papers };
  const first = { ...settings, JOINTLY_DATA_DIR: directory };
  const migrate = [join(__dirname, '../../apps/cli/src/main.js'), 'store', 'migrate', '--from', 'sqlite:'];
  execFileSync(process.execPath, migrate, {
    env: { ...process.env, ...first },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const costs = costsOf(`first server on EventStoreDB, on ${logOf(events)}`, await started(first));
  costs.push(await share(directory, join(papers, 'first-data')));
  const masterKey = readOrCreateMasterKey(join(directory, 'keys')).toString('base64');
  const own = { JOINTLY_DATA_DIR: newDirectory(), JOINTLY_MASTER_KEY: masterKey, JOINTLY_LOG_LEVEL: 'info' };
  const server = await started({ ...settings, ...own });
  if (!server.messages.some((message) => message.includes('starts with data')))
    throw new Error('The new server did not take the shared data.');
  return [...costs, ...costsOf('new server on EventStoreDB, from shared data', server)];
}

/** A server does this by itself, but only a minute or more after its start. It may have begun already. */
async function share(directory: string, place: string): Promise<Cost> {
  rmSync(place, { recursive: true, force: true });
  const keys = openKeys(join(directory, 'keys'));
  const data = new FirstData(new SharedFolder(place), keys.secrets.firstData, directory, 0);
  const began = process.cpuUsage();
  await data.share(new AbortController().signal);
  const { user, system } = process.cpuUsage(began);
  keys.store.close();
  const files = readdirSync(place, { recursive: true, encoding: 'utf8' }).map((name) => statSync(join(place, name)));
  const note = `${Math.round(files.reduce((sum, { size }) => sum + size, 0) / 1e6)} MB`;
  return { name: 'writing the shared data: processor time', used: [(user + system) / 1e6], unit: 's', note };
}

export const bench: Bench = {
  tinySize: 500,
  onRequest: true,
  async run(events = million, part) {
    if (part !== undefined && part !== 'embedded' && part !== 'shared')
      throw new RangeError(`There is no part "${part}". Choose embedded or shared.`);
    return [...(part === 'shared' ? [] : await embedded(events)), ...(part === 'embedded' ? [] : await shared(events))];
  },
};
