import { send, type Page } from '../driver';

/** Votes for every open item on the page of a meeting. */
export async function voteForAll(page: Page): Promise<void> {
  for (const answer of await page.getByRole('radio', { name: 'Yes' }).all()) await answer.check();
  await send(page, 'Send votes');
}
