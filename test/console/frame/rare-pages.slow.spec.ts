import { agreed, opened } from '../../support/scenes/mill';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { signIn } from '../driver';

// Opening these pages lets the page driver check their forms.
test('The pages that few stories come by open, and have their forms', async () => {
  const { server, village, home } = await foundOnSharedServer(2);
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const [coordinator, member] = await signIn(server, village, [village.by.coordinator, village.members[0]!.by]);
  for (const [page, path] of [
    [coordinator, 'money/transfer'],
    [coordinator, 'money/bank-accounts'],
    [coordinator, 'invoices/details'],
    [coordinator, 'people/messages'],
    [coordinator, 'people/lost-phone'],
    [coordinator, `rounds/${roundId}/meeting?columns=S1`],
    [member, 'people/me'],
  ] as const) {
    expect([path, (await page.goto(`${home}/${path}`))?.status()]).toEqual([path, 200]);
    const formsAndEntries = page.locator('main form, main a[href*="form="]');
    expect([path, (await formsAndEntries.count()) > 0]).toEqual([path, true]);
  }
});
