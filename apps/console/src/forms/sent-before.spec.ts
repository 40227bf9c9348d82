import { visitBy } from '../shown-pages.fixture';
import { toForm } from './requests';
import { askAboutRepeat, identifySending, readSentBefore, writeSentCookie } from './sent-before';

const visit = visitBy([]);
const sending = (fields: Record<string, string>) => identifySending(toForm(Object.entries(fields)), visit);
const saved = { do: 'recordCampaignCost', 'amount.amount': '40', idempotencyKey: 'first' };

it.each([
  ['asks about the same entry from a page that was loaded again', { idempotencyKey: 'second' }, ['REPEATED_FORM']],
  ['asks the same when the box is ticked', { idempotencyKey: 'third', agreed: 'yes' }, ['REPEATED_FORM']],
  ['lets a retry with the same key pass', {}, []],
  ['lets another entry pass', { idempotencyKey: 'second', 'amount.amount': '41' }, []],
])('The check for a form that is sent twice %s', (_title, changes, codes) => {
  const [cookie = ''] = writeSentCookie(visit, [sending(saved)]).split(';');
  const sentBefore = readSentBefore(new Request(visit.address, { headers: { cookie } }));
  expect(askAboutRepeat(sending({ ...saved, ...changes }), sentBefore).map(({ code }) => code)).toEqual(codes);
});
