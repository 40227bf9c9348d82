// Starts and stops all parts of the server: the installation (the event log, the keys, the read models and the
// background processes), the Nest application on top of it, and the separate port for health checks.
import type { Provider } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { noop } from 'es-toolkit';
import type { Logger } from 'pino';
import { localIssuerName } from '@jointly/privacy';
import { NamedError } from '@jointly/kernel';
import {
  appointFirstOperator,
  noteRunningServer,
  openHealthPort,
  openInstallation,
  outdatedTimeZones,
  type HealthPort,
  type Installation,
  type Page,
} from '@jointly/installation';
import { AppModule } from './app.module';
import { Backups } from './features/backups/backups.service';
import { Setup } from './features/setup/setup.service';
import { Pusher } from './features/push/pusher.service';
import { Messenger } from './features/messages/messenger.service';
import { verifyKey } from './core/auth/program-keys';
import { createLogger } from './core/http/log';
import type { Environment } from './core/installation/installation.module';
import { createServer } from './server';
import { digestOfSettings } from './core/settings/digest';
import type { Settings } from './core/settings/settings';

/** The port is taken, or the user may not use it. */
export class CannotListen extends NamedError {
  constructor(host: string, port: number, setting: string, cause: unknown) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    super(`The server can't listen on ${host}, port ${port}: ${reason}. Set ${setting} or JOINTLY_HOST.`, { cause });
  }
}

export interface RunningServer {
  readonly url: string;
  /** Tells whoever started an empty server how to create the first association. */
  announceSetup(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Lets a benchmark write data before the first request. It returns further providers, such as resolvers to compare
 * with.
 */
export type Seed = (installation: Installation) => Promise<readonly Provider[]>;

/**
 * Opens the installation and answers requests until it is closed.
 * @throws CannotListen, and the errors of `openInstallation`
 */
export async function serve(settings: Settings, seed?: Seed): Promise<RunningServer> {
  const log = createLogger(settings.logLevel);
  const timeZoneWarning = outdatedTimeZones(process.versions['tz'], new Date());
  if (timeZoneWarning) log.warn(timeZoneWarning);

  // The background processes start only once the server listens, since they may have much to catch up on.
  let startProcesses: () => void = noop;
  const processesMayStart = new Promise<void>((resolve) => {
    startProcesses = resolve;
  });
  const installation = await openInstallation(settings, log, processesMayStart);
  const operator = { issuer: settings.authIssuer ?? localIssuerName, subject: settings.operatorSubject };
  await appointFirstOperator(installation.executor, installation.keys.secrets, operator);

  const seededProviders = (await seed?.(installation)) ?? [];
  const app = await createApp({ installation, settings, log }, seededProviders);
  const closeAppAndInstallation = async (): Promise<void> => {
    // The processes can only be stopped once they have started.
    startProcesses();
    await app.close();
    await installation.close();
  };
  const healthPort = await listen(app, settings).catch(async (error: unknown) => {
    await closeAppAndInstallation();
    throw error;
  });

  startProcesses();
  app.get(Messenger).start();
  app.get(Pusher).start();
  app.get(Backups).start();

  const url = await app.getUrl();
  const removeAddressNote = writeAddressNote(settings, url, log);
  return {
    url,
    announceSetup: () => app.get(Setup).announce(url),
    async close() {
      removeAddressNote?.();
      await healthPort?.close();
      await closeAppAndInstallation();
    },
  };
}

/** Creates the Nest application. It does not listen yet. */
function createApp(environment: Environment, extraProviders: readonly Provider[]): Promise<NestFastifyApplication> {
  const { installation, settings, log } = environment;
  const rootModule = { ...AppModule.forRoot(environment), providers: [...extraProviders] };
  return createServer(rootModule, {
    log,
    verifier: installation.verifier,
    verifyKey: (secret) => verifyKey(secret, installation.models),
    bodyLimit: settings.bodyLimit,
    behindProxy: settings.publicUrl !== undefined,
    origins: settings.corsOrigins ? settings.corsOrigins.split(',') : [],
  });
}

/**
 * Notes the server's address in the data directory, where the command line finds it. Returns the function that removes
 * the note. A failure is only logged, since the server also runs on a disk that is full or read-only.
 */
function writeAddressNote(settings: Settings, localUrl: string, log: Logger): (() => void) | undefined {
  const { dataDir, publicUrl } = settings;
  try {
    return noteRunningServer(dataDir, { localUrl, publicUrl, settingsDigest: digestOfSettings(settings) });
  } catch (err) {
    log.warn({ err }, 'the address could not be noted in the data directory; commands need JOINTLY_URL to find it');
    return undefined;
  }
}

/**
 * The number of connections that may wait to be accepted. With Node's default of 511, clients that arrive in a rush are
 * dropped and try again seconds later.
 */
const backlog = 4_096;

/**
 * Listens on the main port, and opens the separate port for health checks if one is set.
 * @throws CannotListen
 */
async function listen(
  app: NestFastifyApplication,
  { host, port, healthPort }: Settings,
): Promise<HealthPort | undefined> {
  await app.listen({ host, port, backlog }).catch((error: unknown) => {
    throw new CannotListen(host, port, 'JOINTLY_PORT', error);
  });
  if (healthPort === 0) return undefined;
  const readPage = async (url: string): Promise<Page> => {
    const { statusCode: status, headers, body } = await app.inject({ method: 'GET', url });
    return { status, type: String(headers['content-type']), body };
  };
  return openHealthPort({ host, port: healthPort }, readPage).catch((error: unknown) => {
    throw new CannotListen(host, healthPort, 'JOINTLY_HEALTH_PORT', error);
  });
}
