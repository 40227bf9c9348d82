// Starts and stops all parts of the server.
import type { Provider } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { localIssuerName } from '@jointly/privacy';
import { NamedError } from '@jointly/kernel';
import {
  appointFirstOperator,
  MovableClock,
  openHealthPort,
  openInstallation,
  outdatedTimeZones,
  type HealthPort,
  type Installation,
  type Page,
} from '@jointly/installation';
import { apiProviders } from './api';
import { CalendarFeedController } from './features/calendar-feed/feed.controller';
import { consolePages, openConsole } from './features/console/pages';
import { Sessions } from './features/console/sessions';
import { WrongCodes } from './features/console/wrong-codes';
import { EvidenceController } from './features/papers/evidence.controller';
import { evidencePath, EvidenceFiles } from './features/papers/evidence-files';
import { WorkBudget } from './core/graphql/work-budget';
import { Letters } from './features/messages/letters';
import { MessagePages } from './features/messages/message-pages';
import { Messenger } from './features/messages/messenger';
import { GraphiqlController } from './core/http/graphiql.controller';
import type { Logger } from 'pino';
import { createLogger } from './core/http/log';
import { ClockController, clockPath } from './features/operations/clock.controller';
import { createServer } from './server';
import { MarkCheckController } from './features/quality-mark/check.controller';
import type { Settings } from './core/settings/settings';
import { Bidding } from './features/tender/bidding';

/** The port is taken, or the user may not use it. */
export class CannotListen extends NamedError {
  constructor(host: string, port: number, setting: string, cause: unknown) {
    const why = cause instanceof Error ? cause.message : String(cause);
    super(`The server can't listen on ${host}, port ${port}: ${why}. Set ${setting} or JOINTLY_HOST.`, { cause });
  }
}

export interface RunningServer {
  readonly url: string;
  close(): Promise<void>;
}

/** Additions for benchmarks: data before the first request, and resolvers to compare with. */
export type Seed = (installation: Installation) => Promise<readonly Provider[]>;

/** Opens an installation and answers requests until it is closed. @throws CannotListen and the errors of opening */
export async function serve(settings: Settings, seed?: Seed): Promise<RunningServer> {
  const log = createLogger(settings.logLevel);
  const outdated = outdatedTimeZones(process.versions['tz'], new Date());
  if (outdated) log.warn(outdated);
  // The processes start only once the server listens, since they may have much to catch up on.
  let startProcesses!: () => void;
  const listening = new Promise<void>((resolve) => (startProcesses = resolve));
  const installation = await openInstallation(settings, log, listening);
  const { executor, keys, health } = installation;
  const issuer = settings.authIssuer ?? localIssuerName;
  await appointFirstOperator(executor, keys.secrets, { issuer, subject: settings.operatorSubject });
  const { server, messenger } = await assemble(installation, settings, log, seed);
  const close = async (): Promise<void> => {
    // The processes can only be stopped once they have started.
    startProcesses();
    await messenger.stop();
    await server.close();
    await installation.close();
  };
  const healthPort = await listen(server, settings).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  startProcesses();
  // `contacts` are the ways in which this installation can send messages, such as e-mail.
  if (installation.models.contacts.length > 0) {
    messenger.start();
    health.others.push(messenger);
  }
  return {
    url: await server.getUrl(),
    async close() {
      await healthPort?.close();
      await close();
    },
  };
}

/** Creates the server and the messenger. Neither is started yet. */
async function assemble(installation: Installation, settings: Settings, log: Logger, seed?: Seed) {
  const { executor, keys, verifier, health, clock: movableClock } = installation;
  const { bodyLimit, corsOrigins, workPerPerson } = settings;
  const budget = new WorkBudget(workPerPerson);
  const sessions = new Sessions({
    budget,
    wrongCodes: new WrongCodes(installation.filesOf('sign-in'), keys.secrets),
    executor,
    secrets: keys.secrets,
    clock: installation.time,
    associations: () => installation.models.directory.associationIds(),
    // Only demonstrations have a clock that can be moved. There, a sign-in code can be used again.
    codesLast: movableClock !== undefined,
  });
  const papers = new EvidenceFiles({
    files: installation.filesOf('evidence'),
    secrets: keys.secrets,
    clock: installation.time,
    // `name` returns the plain text of any sealed value, not only of names.
    open: installation.models.name,
    budget,
  });
  const sendsMessages = installation.models.contacts.length > 0;
  const letters = new Letters({
    ...installation,
    // The settings require a public address if messages are sent.
    origin: settings.publicUrl ?? '',
    // Loaded when the first letter is written.
    get console() {
      return openConsole();
    },
    graphql: () => server.getHttpAdapter().getInstance().graphql,
  });
  const seedProviders = seed ? await seed(installation) : [];
  const server = await createServer({
    log,
    bodyLimit,
    behindProxy: settings.publicUrl !== undefined,
    origins: corsOrigins ? corsOrigins.split(',') : [],
    budget,
    open: installation.models.name,
    verifier,
    health,
    pages: consolePages({
      budget,
      sessions,
      clock: installation.time,
      publicUrl: settings.publicUrl,
      papers,
      ...(sendsMessages && { messages: new MessagePages({ ...installation, log, budget, letters }) }),
      bidding: new Bidding(installation.models, budget),
    }),
    providers: [
      ...apiProviders(installation),
      { provide: EvidenceFiles, useValue: papers },
      { provide: WorkBudget, useValue: budget },
      ...seedProviders,
      ...(movableClock ? [{ provide: MovableClock, useValue: movableClock }] : []),
    ],
    controllers: [
      CalendarFeedController,
      EvidenceController,
      MarkCheckController,
      ...(settings.graphiql === 'on' ? [GraphiqlController] : []),
      ...(movableClock ? [ClockController] : []),
    ],
    guarded: [evidencePath, ...(movableClock ? [clockPath] : [])],
  });
  return { server, messenger: new Messenger({ ...installation, log, letters }) };
}

/**
 * The number of connections that may wait to be accepted. With Node's default of 511, clients that arrive in a rush are
 * dropped and try again seconds later.
 */
const backlog = 4_096;

/** @throws CannotListen */
async function listen(
  server: NestFastifyApplication,
  { host, port, healthPort }: Settings,
): Promise<HealthPort | undefined> {
  const cannotListen = (at: number, setting: string) => (error: unknown) => {
    throw new CannotListen(host, at, setting, error);
  };
  await server.listen({ host, port, backlog }).catch(cannotListen(port, 'JOINTLY_PORT'));
  if (healthPort === 0) return undefined;
  const read = async (url: string): Promise<Page> => {
    const { statusCode: status, headers, body } = await server.inject({ method: 'GET', url });
    return { status, type: String(headers['content-type']), body };
  };
  return openHealthPort({ host, port: healthPort }, read).catch(cannotListen(healthPort, 'JOINTLY_HEALTH_PORT'));
}
