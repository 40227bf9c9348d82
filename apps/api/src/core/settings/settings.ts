import { IsBase64, IsIn, IsNotEmpty, IsOptional, Matches, ValidateIf, validateSync } from 'class-validator';
import { defaultBackupKeep } from '@jointly/backup';
import { embeddedLog, type InstallationSettings } from '@jointly/installation';
import { absentFieldsModes, type AbsentFields } from '../graphql/absent-fields';
import {
  faultOfDirectory,
  faultOfDirectoryOrBucket,
  faultOfEventStore,
  faultOfHttpsWithoutLogin,
  faultOfOrigin,
} from './addresses';
import { MessageSettings } from './message-settings';
import { describeProblem, InvalidSettings, type Environment } from './problems';
import { Checked, isSecret, IsWhole, listSettingRows, Setting } from './setting';

export { InvalidSettings };

/** The settings from the environment. They are checked once at start. */
export class Settings extends MessageSettings implements InstallationSettings {
  @Setting('JOINTLY_PORT', 'TCP port of the HTTP server; 0 takes any free one.', '4000')
  @IsWhole(0, 65_535)
  port = 4000;

  @Setting('JOINTLY_HOST', 'Address to listen on. The default can be reached from this machine only.', '127.0.0.1')
  @Matches(/^[\w.:-]+$/, { message: 'it must be a host name or an address' })
  host = '127.0.0.1';

  @Setting(
    'JOINTLY_HEALTH_PORT',
    'A separate port for health and metrics, which answers even if the server is busy; 0 for none.',
    '4001',
  )
  @IsWhole(0, 65_535)
  healthPort = 0;

  @Setting(
    'JOINTLY_GRAPHIQL',
    'Whether /graphiql shows a page to try queries: `on` or `off`. The page needs no token, the queries do.',
    'on',
  )
  @IsIn(['on', 'off'], { message: 'it must be on or off' })
  graphiql: 'on' | 'off' = 'on';

  @Setting(
    'JOINTLY_SETUP_LINK',
    'Where an empty server prints its setup link: `terminal`, or `off` as in the container image.',
    'terminal',
  )
  @IsIn(['terminal', 'off'], { message: 'it must be terminal or off' })
  setupLink: 'terminal' | 'off' = 'terminal';

  @Setting(
    'JOINTLY_CORS_ORIGINS',
    'Origins of web pages that may send requests to this server, separated by commas; none by default.',
    'https://members.example.org',
  )
  @Matches(/^$|^https?:\/\/[\w.:-]+(,https?:\/\/[\w.:-]+)*$/i, { message: 'it must be origins, separated by commas' })
  corsOrigins = '';

  @Setting(
    'JOINTLY_PUBLIC_URL',
    'The server’s public address, if it is behind a proxy. Links to the console begin with it, and the client’s address is read from the proxy’s `X-Forwarded-For`.',
    'https://jointly.example.org',
  )
  // Links in messages begin with it, so it is required if messages are sent.
  @ValidateIf(({ publicUrl, smtpUrl, smsProvider, messageHookUrl }: Settings) =>
    Boolean(publicUrl ?? smtpUrl ?? smsProvider ?? messageHookUrl),
  )
  @Checked(faultOfOrigin)
  publicUrl?: string;

  @Setting(
    'JOINTLY_DATA_DIR',
    'Directory of the log, the keys and the read models. It is created if it does not exist.',
    './data',
  )
  @Checked(faultOfDirectory)
  dataDir = './data';

  @Setting(
    'JOINTLY_PAPERS_DIR',
    'Where uploaded papers and sealed bids are stored: a directory, or a bucket of an S3-compatible store. Servers on one log need the same one. Without it, they are in the data directory.',
    '/mnt/jointly',
    isSecret,
  )
  @IsOptional()
  @Checked(faultOfDirectoryOrBucket)
  papersDir?: string;

  @Setting(
    'JOINTLY_BACKUP_TO',
    'Where a backup is stored each day: a directory, or a bucket written like JOINTLY_PAPERS_DIR. Without it, none is made.',
    '/var/backups/jointly',
    isSecret,
  )
  @IsOptional()
  @Checked(faultOfDirectoryOrBucket)
  backupTo?: string;

  @Setting(
    'JOINTLY_BACKUP_PUBLIC_KEY',
    'The public key with which backups are encrypted. Only its secret opens them. Required with JOINTLY_BACKUP_TO.',
    'the public key that `jointly backup secret` prints',
    // Somebody may put the secret here by mistake.
    isSecret,
  )
  @ValidateIf(({ backupTo, backupPublicKey }: Settings) => Boolean(backupTo ?? backupPublicKey))
  @Matches(/^age1[02-9ac-hj-np-z]{58}$/, { message: 'it must be a public key of 62 characters that begins with age1' })
  backupPublicKey?: string;

  @Setting('JOINTLY_BACKUP_KEEP', 'How many backups are kept in JOINTLY_BACKUP_TO. Older ones are deleted.', '14')
  @IsWhole(1, 10_000)
  backupKeep = defaultBackupKeep;

  @Setting(
    'JOINTLY_EVENT_STORE_URL',
    'Where the log is stored: `sqlite:` for the data directory, `esdb://…` for an EventStoreDB server or cluster.',
    embeddedLog,
    isSecret,
  )
  @Checked(faultOfEventStore)
  eventStoreUrl = embeddedLog;

  @Setting('JOINTLY_READ_MODEL_URL', 'Where the read models are stored: `sqlite:` for the data directory.', 'sqlite:')
  @IsIn(['sqlite:'], { message: 'this version keeps its read models on the embedded SQLite only' })
  readModelUrl = 'sqlite:';

  @Setting(
    'JOINTLY_CLOCK',
    '`wall` for real time, `controlled` for demonstrations and tests. It can’t be changed for an existing log.',
    'wall',
  )
  @IsIn(['wall', 'controlled'], { message: 'it must be wall or controlled' })
  clock: 'wall' | 'controlled' = 'wall';

  @Setting(
    'JOINTLY_CLOCK_START',
    'The time at which a controlled clock starts on a new log.',
    '2026-01-05T08:00:00.000Z',
  )
  @Checked((time) => new Date(time).toJSON() !== time && 'it must be an instant in UTC, with milliseconds')
  clockStart = '2026-01-05T08:00:00.000Z';

  @Setting(
    'JOINTLY_CLOCK_CONFIRMED',
    'Today’s date. Set it only if the server asks for it because the log’s last event is old or later than the machine’s clock.',
    '2026-03-01',
  )
  @IsOptional()
  @Matches(/^\d{4}-\d{2}-\d{2}$/, { message: 'it must be a day' })
  clockConfirmed?: string;

  @Setting('JOINTLY_LOG_LEVEL', 'What is logged: fatal, error, warn, info, debug, trace or silent.', 'info')
  @IsIn(['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'], { message: 'it must be one of $constraint1' })
  logLevel = 'info';

  @Setting('JOINTLY_BODY_LIMIT', 'Maximum size of a request in bytes, apart from a file in it.', '262144')
  @IsWhole(1024, 8_388_608)
  bodyLimit = 262_144;

  @Setting(
    'JOINTLY_WORK_PER_PERSON',
    'The work budget of a person: milliseconds of one core per second, of which a minute’s worth can be saved up, or ten minutes’ worth for pages. A mutation takes 5, a screen 1 to 50. Requests above it are refused for now.',
    '100',
  )
  @IsWhole(1, 1_000_000)
  workPerPerson = 100;

  @Setting(
    'JOINTLY_ABSENT_FIELDS',
    'What a mutation does with 28 fields of release 0.6 if they are absent: `keep` their earlier values, or `clear` them as 0.6 did. The header `Jointly-Absent-Fields` overrides it. The pages ignore both.',
    'keep',
  )
  @IsIn(absentFieldsModes, { message: 'it must be keep or clear' })
  absentFields: AbsentFields = 'keep';

  @Setting(
    'JOINTLY_MASTER_KEY',
    'The key that encrypts all other keys: 32 bytes in base64. Without it, a key file is created in the data directory.',
    'the output of `openssl rand -base64 32`',
    isSecret,
  )
  @IsOptional()
  @IsBase64({}, { message: 'it must be 32 bytes in base64' })
  @Matches(/^.{43}=$/, { message: 'it must be 32 bytes in base64' })
  masterKey?: string;

  @Setting(
    'JOINTLY_AUTH_JWKS_URL',
    'Address of the keys of your own identity provider. Without it, this installation issues its own tokens.',
    'https://id.example.org/.well-known/jwks.json',
  )
  @IsOptional()
  @Checked(faultOfHttpsWithoutLogin)
  authJwksUrl?: string;

  @Setting(
    'JOINTLY_AUTH_ISSUER',
    'The `iss` of the identity provider’s tokens. Required with JOINTLY_AUTH_JWKS_URL.',
    'https://id.example.org',
  )
  @IsOptional()
  @IsNotEmpty({ message: 'it must name the issuer' })
  authIssuer?: string;

  @Setting('JOINTLY_AUTH_AUDIENCE', 'The `aud` that a token must have.', 'jointly')
  @IsNotEmpty({ message: 'it must name the audience' })
  authAudience = 'jointly';

  @Setting('JOINTLY_OPERATOR_SUBJECT', 'The `sub` of the operator, who may create associations.', 'operator')
  @IsNotEmpty({ message: 'it must name somebody' })
  operatorSubject = 'operator';
}

/** All settings, in the order of the documentation. */
export const settingsTable = [...listSettingRows(Settings), ...listSettingRows(MessageSettings)];

/** @throws InvalidSettings */
export function readSettings(environment: Environment): Settings {
  const settings = new Settings();
  for (const { name, property } of settingsTable) {
    const text = environment[name];
    if (text === undefined || text === '') continue;
    const value = typeof settings[property] === 'number' ? parseNumber(text) : text;
    Object.assign(settings, { [property]: value });
  }
  // Any other empty setting counts as unset.
  if (environment['JOINTLY_PUSH_SERVICES'] === '') settings.pushServices = 'none';
  const problems = listProblems(settings, environment);
  if (problems.length > 0) throw new InvalidSettings(problems);
  if (settings.publicUrl) settings.publicUrl = parseOrigin(settings.publicUrl);
  settings.corsOrigins = settings.corsOrigins.split(',').map(parseOrigin).join(',');
  return settings;
}

/** Describes each invalid setting, and then the settings that don't fit together. */
function listProblems(settings: Settings, environment: Environment): string[] {
  const errors = validateSync(settings, { stopAtFirstError: true });
  const problems: string[] = [];
  for (const row of settingsTable) {
    const error = errors.find(({ property }) => property === row.property);
    const [reason] = Object.values(error?.constraints ?? {});
    if (reason !== undefined) problems.push(describeProblem(row, reason, environment));
  }
  const hasJwksUrl = settings.authJwksUrl !== undefined;
  const hasIssuer = settings.authIssuer !== undefined;
  if (problems.length === 0 && hasJwksUrl !== hasIssuer)
    problems.push(
      'JOINTLY_AUTH_JWKS_URL and JOINTLY_AUTH_ISSUER go together: set both, such as https://id.example.org/.well-known/jwks.json and https://id.example.org, or neither.',
    );
  if (settings.backupTo && settings.eventStoreUrl !== embeddedLog)
    problems.push(
      'JOINTLY_BACKUP_TO is set, but the log is on EventStoreDB, which Jointly can’t back up. Remove the setting, and back up the database, the master key and the papers with their own tools.',
    );
  return problems;
}

/** An origin as browsers send it: in lower case, without the default port. */
const parseOrigin = (address: string): string => (URL.canParse(address) ? new URL(address).origin : address);

const parseNumber = (text: string): number => (/^\d+$/.test(text) ? Number(text) : NaN);
