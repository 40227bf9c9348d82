// Plays the story on a release, and then writes down what that release answers on the data that it has left.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { buildASTSchema, parse, printSchema, visit, type GraphQLSchema } from 'graphql';
import { Client } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { sendLists } from '../lists/send-lists';
import type { Access, Recording } from '../program/recording';
import { readQuarterFigures } from '../quarter-figures';
import { backupSecret, type ReleaseFacts } from '../release';
import { recordAddresses, signIn } from './addresses';
import { answerCalls, answerRoutes } from './answers';
import type { Checkout } from './checkout';
import { downloadArchive, makeBackup, packData, writeAuditExport } from './files';
import { listQuestions, routes } from './questions';
import { association, endOfStory, loginOf, playStory, startOfStory, type Story } from './story';
import { listWork } from './work';

interface Recorder {
  readonly checkout: Checkout;
  /** Gets the files of the release. */
  readonly folder: string;
  /** For data directories, which are deleted afterwards. */
  readonly workFolder: string;
}

const writeJson = (path: string, value: unknown): void => writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`);

export async function recordRelease(recorder: Recorder): Promise<void> {
  const { checkout, folder } = recorder;
  const schema = readSchema(checkout);
  writeFileSync(join(folder, 'schema.graphql.br'), brotliCompressSync(printSchema(schema)));
  writeJson(join(folder, 'waiting.json'), checkout.listWaitingCommands());

  const { directory, story, access, archivePassphrase } = await writeData(recorder);
  const { resultsVersion, ...answers } = await checkout.serve(directory, endOfStory, async (server) => {
    return {
      routes: await answerRoutes(server, access, routes),
      questions: await answerCalls(server, access, listQuestions(schema, story)),
      resultsVersion: await recordFiguresAndPages(server, folder),
      work: await answerCalls(server, access, listWork(schema, story)),
    };
  });
  const afterRestore = await askAfterRestore(recorder, access, answers);
  const recording = { ...access, ...answers, afterRestore } satisfies Recording;
  writeFileSync(join(folder, 'program.json.br'), brotliCompressSync(JSON.stringify(recording)));
  await recordLists(recorder);

  const facts = { commit: checkout.commit, clock: endOfStory, association, resultsVersion, archivePassphrase };
  writeJson(join(folder, 'release.json'), facts satisfies ReleaseFacts);
}

/** Descriptions are no promise, and make up most of the schema. */
function readSchema(checkout: Checkout): GraphQLSchema {
  const withoutDescriptions = visit(parse(checkout.read('schema.graphql')), {
    StringValue: (_node, key) => (key === 'description' ? null : undefined),
  });
  return buildASTSchema(withoutDescriptions);
}

/** Plays the story, and saves its data as a directory, as a backup and as an archive. */
async function writeData({ checkout, folder, workFolder }: Recorder) {
  const directory = join(workFolder, 'data');
  const played = await checkout.serve(directory, startOfStory, async (server) => {
    const story = await playStory(server);
    const archivePassphrase = await downloadArchive(server, story, folder);
    await signIn(server);
    return { story, archivePassphrase, access: await giveAccess(server, story) };
  });
  writeAuditExport(checkout, directory);
  await makeBackup(checkout, directory, folder);
  packData(directory, folder);
  return { directory, ...played };
}

/** The tokens are valid for 50 years. They open nothing but this invented data. */
async function giveAccess(server: SpawnedServer, { village, programKey }: Story): Promise<Access> {
  const tokens: Record<string, string> = { program: programKey };
  for (const name of [...Object.keys(village.by), ...village.members.map((_, index) => `delegate${index}`)])
    tokens[name] = await server.token(loginOf(name), 50 * 365 * 86_400);
  return { tokens, seen: { [association]: village.by.treasurer.token! } };
}

/** @returns the version of the formula by which the release counts results */
async function recordFiguresAndPages(server: SpawnedServer, folder: string): Promise<number> {
  const reader = loginOf('treasurer');
  const client = await Client.of(server, reader, association);
  const { formulaVersion } = (await client.ask('{ results { formulaVersion } }')).results;
  const figures = await readQuarterFigures(reader, formulaVersion, (query) => client.ask(query));
  writeJson(join(folder, 'quarters.json'), { [reader]: figures });
  writeJson(join(folder, 'pages.json'), await recordAddresses(server));
  return formulaVersion;
}

/** The lists go to an empty server, as they do in their test. */
async function recordLists({ checkout, folder, workFolder }: Recorder): Promise<void> {
  writeJson(join(folder, 'lists.json'), await checkout.serve(join(workFolder, 'lists'), startOfStory, sendLists));
}

/** A restored server gets the questions whose answers follow from the log alone. */
function askAfterRestore(recorder: Recorder, { tokens }: Access, { questions }: Pick<Recording, 'questions'>) {
  const { checkout, folder, workFolder } = recorder;
  const directory = join(workFolder, 'restored');
  const backup = join(folder, 'backup.tar.gz.age');
  checkout.jointly(directory, ['backup', 'restore', backup], { JOINTLY_BACKUP_SECRET: backupSecret });
  const calls = questions.filter(({ restored }) => restored);
  return checkout.serve(directory, endOfStory, (server) => answerCalls(server, { tokens, seen: {} }, calls));
}
