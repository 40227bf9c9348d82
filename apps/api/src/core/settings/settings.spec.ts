import { InvalidSettings, readSettings, Settings, settingsTable } from './settings';

function problemsOf(environment: Record<string, string>): readonly string[] {
  try {
    readSettings(environment);
  } catch (error) {
    if (error instanceof InvalidSettings) return error.problems;
    throw error;
  }
  return [];
}

describe('The server’s settings', () => {
  it('all have defaults that let a server start', () => {
    expect(readSettings({})).toEqual(new Settings());
  });

  it('come from the environment', () => {
    expect(readSettings({ JOINTLY_PORT: '0', JOINTLY_CLOCK: 'controlled' })).toMatchObject({
      port: 0,
      clock: 'controlled',
    });
  });

  it.each([
    ['JOINTLY_PORT', 'http'],
    ['JOINTLY_PORT', '70000'],
    ['JOINTLY_PORT', '-1'],
    ['JOINTLY_HOST', 'not a host'],
    ['JOINTLY_READ_MODEL_URL', 'postgres://localhost/jointly'],
    ['JOINTLY_CLOCK', 'sundial'],
    ['JOINTLY_CLOCK_START', 'yesterday'],
    ['JOINTLY_LOG_LEVEL', 'loud'],
    ['JOINTLY_BODY_LIMIT', '10'],
    ['JOINTLY_AUTH_JWKS_URL', 'ftp://id.example.org'],
    ['JOINTLY_AUTH_JWKS_URL', 'http://id.example.org/jwks.json'],
    ['JOINTLY_GRAPHIQL', 'maybe'],
    ['JOINTLY_ABSENT_FIELDS', 'Clear'],
  ])('refuse %s=%s, naming the setting, the value and a valid one', (name, value) => {
    const example = settingsTable.find((row) => row.name === name)!.example;
    expect(problemsOf({ [name]: value })).toEqual([expect.stringContaining(`${name} is "${value}"`)]);
    expect(problemsOf({ [name]: value })[0]).toContain(example);
  });

  it.each([
    ['JOINTLY_PORT', 'abc', 'a whole number from 0 to 65535'],
    ['JOINTLY_BODY_LIMIT', '10', 'a whole number from 1024 to 8388608'],
    ['JOINTLY_ABSENT_FIELDS', 'erase', 'keep or clear'],
    ['JOINTLY_LOG_LEVEL', 'loud', 'one of fatal, error, warn, info, debug, trace, silent'],
  ])('refuse %s=%s with a message that states the allowed values', (name, value, wanted) => {
    expect(problemsOf({ [name]: value })[0]).toContain(`it must be ${wanted}`);
  });

  it('accept a URL in any case or with its default port, and normalise it to an origin', () => {
    const typed = {
      JOINTLY_PUBLIC_URL: 'https://Jointly.Example.org:443',
      JOINTLY_CORS_ORIGINS: 'HTTP://a.example:80',
    };
    const wrong = { JOINTLY_PUBLIC_URL: 'https://jointly.example.org/console' };
    expect(problemsOf(wrong)).toEqual([expect.stringContaining('an address without a path')]);
    expect(readSettings(typed)).toMatchObject({
      publicUrl: 'https://jointly.example.org',
      corsOrigins: 'http://a.example',
    });
  });

  it('leave an invalid master key out of the error message', () => {
    const [message] = problemsOf({ JOINTLY_MASTER_KEY: 'hunter2' });
    expect(message).toContain('JOINTLY_MASTER_KEY');
    expect(message).not.toContain('hunter2');
  });

  it('select EventStoreDB by its address, and never show its password', () => {
    for (const scheme of ['esdb', 'esdb+discover', 'kurrentdb', 'kurrentdb+discover']) {
      const url = `${scheme}://jointly:secret@eventstore:2113`;
      expect(readSettings({ JOINTLY_EVENT_STORE_URL: url }).eventStoreUrl).toBe(url);
    }
    const [message] = problemsOf({ JOINTLY_EVENT_STORE_URL: 'https://jointly:secret@eventstore:2113' });
    expect(message).toContain('esdb://');
    expect(message).not.toContain('secret');
  });

  it('accept only a directory or a valid bucket address as the place for uploaded files', () => {
    for (const place of ['./papers', '/mnt/jointly', 'https://id:secret@s3.example.org/papers?region=here'])
      expect(readSettings({ JOINTLY_PAPERS_DIR: place }).papersDir).toBe(place);
    for (const place of ['s3://papers', 'https://s3.example.org/papers', 'http://id:secret@s3.example.org/papers']) {
      const [message] = problemsOf({ JOINTLY_PAPERS_DIR: place });
      expect(message).toMatch(/it must be a directory, or https:/);
      expect(message).not.toContain('id:secret');
    }
  });

  it('report all invalid values at once', () => {
    expect(problemsOf({ JOINTLY_PORT: 'x', JOINTLY_CLOCK: 'y' })).toHaveLength(2);
  });

  it('accept an identity provider only with all its settings', () => {
    expect(problemsOf({ JOINTLY_AUTH_ISSUER: 'https://id.example.org' })[0]).toContain('go together');
  });

  it('accept a message channel only with the settings that it needs', () => {
    const address = { JOINTLY_PUBLIC_URL: 'https://jointly.example.org' };
    const mail = { JOINTLY_SMTP_URL: 'smtps://mail.example.org' };
    expect(problemsOf(mail)).toHaveLength(2);
    expect(problemsOf({ ...mail, ...address, JOINTLY_MAIL_FROM: 'Jointly <jointly@example.org>' })).toEqual([]);
    expect(problemsOf({ ...address, JOINTLY_MESSAGE_HOOK_URL: 'https://gateway.example.org' })).toHaveLength(1);
  });

  it('accept each example value in the table of settings', () => {
    const shown = settingsTable.filter((row) => !row.secret && !/^JOINTLY_(AUTH_|SMS_PROVIDER)/.test(row.name));
    for (const { name, example } of shown) expect(problemsOf({ [name]: example })).toEqual([]);
  });
});
