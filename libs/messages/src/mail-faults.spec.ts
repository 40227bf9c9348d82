import { explainMailFault } from './mail-faults';

function explainTimeout(port: number, startsWithTls: boolean): string {
  const timeout = Object.assign(new Error('Connection timeout'), { code: 'ETIMEDOUT', command: 'CONN' });
  return explainMailFault(timeout, { host: 'mail.example.org', port, startsWithTls, user: '', password: '' }).message;
}

test.each([25, 465, 587])('If port %s does not answer, the advice is a relay on port 2525', (port) => {
  for (const startsWithTls of [true, false])
    expect(explainTimeout(port, startsWithTls)).toMatch(/smtp:\/\/.*port 2525/);
});

test('If port 2525 does not answer either, the advice is to look for a firewall', () => {
  expect(explainTimeout(2525, false)).toContain('firewall');
});
