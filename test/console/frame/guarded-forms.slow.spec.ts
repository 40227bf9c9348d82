import { declaredForms } from '../../../apps/console/src/pages';
import { releasedServer } from '../../released/release';
import { Client } from '../../support/harness/client';
import { crawl, firstOfEachKind } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import { afterTest } from '../../support/harness/story';
import { parse, type Element } from '../driver/dom';
import { findGuardFaults, listFilledFields, readField } from './guard-faults';

const people = [
  ['reop', 'coordinator'],
  ['reop', 'member-1'],
  ['atuntaqui', 'atuntaqui-coordinator'],
  ['bosawas', 'bosawas-coordinator'],
] as const;

const kindOf = (path: string): string => path.replace(/^\/\w+|_[\w%.:-]+|\/\d+|(?<!form)=[^&]*/g, '');

/** A step or a choice may suggest a day. Any other filled field would send a saved value back. */
function findFalseReasons(mutation: string, form: Element): string[] {
  const reason = declaredForms.get(mutation)?.unguarded;
  if (reason !== 'takesStep' && reason !== 'statesChoice') return [];
  return listFilledFields(form)
    .filter((name) => !/\.(at|start|end)$/.test(name))
    .map((name) => `is unguarded, but begins with a value in ${name}`);
}

test('Every form that people reach asks about a concurrent edit, or has a reason not to', async () => {
  const { server } = await releasedServer('f4bd5063');
  afterTest(() => server.discard());
  const faults: string[] = [];
  const guarded = new Set<string>();
  const officersChoice = firstOfEachKind(kindOf);
  const membersChoice = firstOfEachKind(kindOf);
  for (const [association, who] of people) {
    const open = await signedIn(server, await Client.of(server, who, association));
    const isNew = who.startsWith('member') ? membersChoice : officersChoice;
    const isChosen = (path: string) => !/\b(download|sort|page)=|\/(audit|results)/.test(path) && isNew(path);
    for (const { path, text } of await crawl(open, [`/${association}`], isChosen)) {
      if (!/<main[^]* name="do"/.test(text)) continue;
      for (const form of parse(text).querySelectorAll('main form[method=post]')) {
        const mutation = readField(form, 'do') ?? '';
        if (readField(form, 'firstValues')) guarded.add(mutation);
        const found = [...findFalseReasons(mutation, form), ...(await findGuardFaults(open, path, form))];
        faults.push(...found.map((fault) => `${mutation} at ${path} ${fault}`));
      }
    }
  }
  expect(faults).toEqual([]);
  expect(guarded.size).toBeGreaterThan(20);
});
