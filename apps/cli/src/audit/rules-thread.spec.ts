import { entriesOf, purchase } from '@jointly/audit/testing';
import { RulesThread } from './rules-thread';

describe('The thread that checks the rules', () => {
  it('throws instead of giving a result if it has crashed', async () => {
    const thread = new RulesThread(false);
    for (const entry of entriesOf(purchase().world.log))
      await thread.take({ is: 'event', entry: { ...entry, body: 'damaged' } }, true);

    await expect(thread.result()).rejects.toMatchObject({ name: 'SyntaxError' });
    await thread.close();
  });
});
