import { releasedServer } from '../../released/release';
import { afterTest, step } from '../../support/harness/story';
import { listFailedPages, oneFormOfEachKind } from './found-forms';
import { checkGuards } from './guard-faults';
import { eachField, findFaultsOfMissingFields } from './missing-fields';
import { crawlOldData } from './old-pages';

test('On the data of release 0.2, the forms are guarded and give no server error', async () => {
  const { server } = await releasedServer('0.2.0');
  afterTest(() => server.discard());
  const { pages, pagesWithMenuForms } = await crawlOldData(server);

  await step('no page answers 403 or a server error', () => {
    expect(listFailedPages(pages)).toEqual([]);
  });

  await step('each form asks about a concurrent edit, or has a reason not to', async () => {
    const { faults, guarded } = await checkGuards(pagesWithMenuForms);
    expect(faults).toEqual([]);
    expect(guarded.size).toBeGreaterThan(20);
  });

  await step('each form is answered without a fault if fields are missing', async () => {
    const forms = await oneFormOfEachKind(pages);
    expect(forms.length).toBeGreaterThan(50);
    expect(await findFaultsOfMissingFields(forms, eachField)).toEqual([]);
  });
});
