import { startOwnDemo } from '../../demo/own-demo';
import { afterTest } from '../../support/harness/story';
import { crawlDemo } from './demo-pages';
import { listFailedPages, oneFormOfEachKind, openPreviews } from './found-forms';
import { checkGuards } from './guard-faults';
import { eachIdAndTheRest, findFaultsOfMissingFields } from './missing-fields';

// In CI, the page driver checks these forms in small stories. The demo has more data, and here the forms are saved.
test('The forms of the demo are guarded, and give no server error', async () => {
  const { server } = await startOwnDemo();
  afterTest(() => server.discard());
  const pages = await crawlDemo(server);
  const linkedForms = await oneFormOfEachKind(pages);
  const previews = await openPreviews(linkedForms);
  const forms = [...linkedForms, ...(await oneFormOfEachKind(previews))];
  expect(forms.length).toBeGreaterThan(150);

  // One report has all faults. The missing fields come last, since some of those forms are saved.
  expect({
    failedPages: listFailedPages([...pages, ...previews]),
    guards: (await checkGuards(pages)).faults,
    missingFields: await findFaultsOfMissingFields(forms, eachIdAndTheRest),
  }).toEqual({ failedPages: [], guards: [], missingFields: [] });
});
