import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { difference } from 'es-toolkit';
import { declaredForms } from '../../../apps/console/src/pages';
import { startOwnDemo } from '../../demo/own-demo';
import { afterTest } from '../../support/harness/story';
import { crawlDemo } from './demo-pages';
import { oneFormOfEachKind, openPreviews } from './found-forms';
import { checkGuards } from './guard-faults';
import { eachIdAndTheRest, findFaultsOfMissingFields } from './missing-fields';

/** The forms that need a stage, a role or an input which the crawl of the demo does not have. */
const unreachedForms = JSON.parse(readFileSync(join(__dirname, 'unreached-forms.json'), 'utf8')) as string[];

test('Every declared form is guarded and gives no server error in the demo, or is listed as not reached', async () => {
  const { server } = await startOwnDemo();
  afterTest(() => server.discard());
  const pages = await crawlDemo(server);
  const linkedForms = await oneFormOfEachKind(pages);
  const previews = await openPreviews(linkedForms);
  const forms = [...linkedForms, ...(await oneFormOfEachKind(previews))];
  const reached = forms.map(({ mutation }) => mutation);
  const unreached = difference([...declaredForms.keys()], reached);

  // One report has all faults. The missing fields come last, since some of those forms are saved.
  expect({
    failedPages: [...pages, ...previews]
      .filter(({ status }) => status === 403 || status >= 500)
      .map(({ path }) => path),
    // Let the demo or demo-pages.ts reach these. Otherwise, add them to unreached-forms.json.
    newlyUnreached: difference(unreached, unreachedForms),
    needlesslyListed: difference(unreachedForms, unreached),
    guards: (await checkGuards(pages)).faults,
    missingFields: await findFaultsOfMissingFields(forms, eachIdAndTheRest),
  }).toEqual({ failedPages: [], newlyUnreached: [], needlesslyListed: [], guards: [], missingFields: [] });
});
