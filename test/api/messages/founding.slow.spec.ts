import { Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { Receivers } from './receivers';

it('Founding officers get mails in the association’s language, and the API reports that no SMS gateway is set up', async () => {
  const receivers = await Receivers.start();
  const withoutGateway = Object.entries(receivers.settings).filter(([name]) => !name.includes('HOOK'));
  const server = await SpawnedServer.here(undefined, Object.fromEntries(withoutGateway));
  try {
    const founding = await jointly(server.directory, [
      ...['association', 'create', 'thies', '--name', 'Thiès', '--currency', 'XOF', '--time-zone', 'Africa/Dakar'],
      ...['--coordinator', 'Awa', '--subject', 'awa', '--coordinator-phone', '77 123 45 67'],
      ...['--treasurer', 'Fatou', '--treasurer-subject', 'fatou', '--treasurer-email', 'Fatou@example.org'],
      ...['--language', 'fr-SN', '--url', server.url],
    ]);
    expect(founding.code).toBe(0);
    const coordinator = await Client.of(server, 'awa', 'thies');
    const { messages } = await coordinator.ask('{ messages { obstacle person { phone } } }');
    expect(messages[0]).toEqual({ obstacle: 'NO_GATEWAY', person: { phone: '+221771234567' } });
    await coordinator.does('changeRules', { graceDays: 10 });
    await receivers.told('fatou@example.org', 'Bonjour Fatou,');
  } finally {
    await server.discard();
    await receivers.stop();
  }
});
