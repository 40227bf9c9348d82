// Writes every kind of message in every language, with short and long names in several alphabets.
import type { MessageInput, News } from '@jointly/console-contract';
import { languageTags, readLanguageFile, translatorFor } from '@jointly/languages';
import { countSmsSegments, inGsm, type Letter } from '@jointly/messages';
import type { Waiting } from '../parts/tasks/to-do.query';
import { visitBy } from '../shown-pages.fixture';
import { formatterFor } from '../texts/formatter.fixture';
import { bidReminder, codeMessage } from './index';
import { writeLetter } from './letter';
import { newsAndTasks } from './news';
import { tasksInWords } from './tasks';

const shortNames = ['Hawi', 'Yıldız Ɔsɛi', 'ሀዊ በቀለ', 'فاطمة', '合作社 🌾'];
const names = [...shortNames, ...shortNames.map((name) => `${name} `.repeat(16).trim())];
const shortLink = 'https://jointly.cooperative.example.org/-/oil-producers/7a11k3f9x2qd';
const dueAt = '2026-09-23T14:00:00.000Z';
const enterpriseId = 'enterprise_1';
const birr = (amount: number) => ({ amount: `${amount}.75`, currency: 'ETB' });

const findKinds = (pattern: RegExp) =>
  Object.keys(readLanguageFile('en')).flatMap((key) => pattern.exec(key)?.[1] ?? []);

function newsOf(became: string, title: string, amount = birr(481)): News {
  const offer = { name: title, price: amount };
  return {
    ...{ subjectId: 'round_1', enterpriseId, became: became as News['became'], title, place: title, wording: title },
    ...{ amount, recordedParts: [{ title, kind: 'SALE', at: dueAt, amount }] },
    ...(['MEETING_MOVED', 'COLLECTION_CHANGED'].includes(became) && { at: dueAt }),
    // The end of a use is no deadline.
    ...(became !== 'USE_ENTERED' && { dueAt }),
    repriced: [{ outcome: 'DEARER', before: { ...offer, price: birr(1) }, after: offer }],
  };
}

function billOf(title: string, open = birr(481)) {
  const subject = { __typename: 'AccountItem', id: open.amount, open, action: { title }, party: { name: title } };
  return { command: null, dueAt, enterprise: { id: enterpriseId, name: title }, subject };
}

function listTasks(title: string): object[] {
  const bill = billOf(title);
  const subject = { __typename: 'BulkPurchase', id: 'purchase_1', title };
  return [
    ...[dueAt, null, '2026-01-23T14:00:00.000Z'].map((time) => ({ ...bill, dueAt: time })),
    { ...bill, command: 'enterPayments', enterprise: undefined },
    ...findKinds(/^request\.(\w+)\.subject$/).map((command) => ({ ...bill, command, subject })),
    ...findKinds(/^step\.(\w+)\.message$/).map((command) => ({ command, dueAt, subject })),
  ];
}

/** The amounts, the days of deadlines, and the time to object to an order by phone. */
const findFigures = (text: string): string[] =>
  (text.match(/\d+[.,]75 ETB|23 (de )?(sep|jan|ene)|in one day|dans 24\sh|en un d[íi]a/gi) ?? []).map(inGsm);

function expectFigures({ text, short }: Letter, maxSegments: number): void {
  const lost = findFigures(text).filter((figure) => !findFigures(short).includes(figure));
  expect({ short, lost, isTooLong: countSmsSegments(short) > maxSegments }).toEqual({
    short,
    lost: [],
    isTooLong: false,
  });
}

describe.each([...languageTags()])('A text message in the language %s', (language) => {
  const words = { t: translatorFor(language), format: formatterFor(language, 'UTC', '2026-03-01T08:00:00Z') };

  function write(name: string, news: News[], givenTasks: object[] = [], withAmounts = true): Letter {
    const enterprises = [{ id: enterpriseId, name }, { id: 'enterprise_2' }].slice(0, name.length > 20 ? 2 : 1);
    const who = { me: { roles: [], person: { name }, enterprises }, association: { name: 'Mill' } };
    const visit = visitBy([], undefined, { ...words, who });
    const waiting = givenTasks as Waiting[];
    const tasks = waiting.map(({ subject, command, enterprise }) => ({
      subjectId: subject?.id,
      command,
      enterpriseId: enterprise?.id,
    }));
    const input = { shortLink, withAmounts, printedLinkIds: [], news, tasks } as unknown as MessageInput;
    const letter = writeLetter(visit, newsAndTasks(visit, input, tasksInWords(visit, waiting, input)), input);
    expect(letter.short.split('\n').at(-1)).toBe(shortLink);
    return letter;
  }

  it('keeps the amount, the deadline and the link of all news', () => {
    const kinds = findKinds(/^message\.news\.(\w+)\.text$/);
    expect(kinds).toContain('PHONE_ORDER');
    for (const name of names) for (const kind of kinds) expectFigures(write(name, [newsOf(kind, name)]), 6);
  });

  it('keeps the amounts of five past records', () => {
    for (const name of names) {
      const recordedParts = [1, 2, 3, 4, 5].flatMap((amount) => newsOf('', name, birr(amount)).recordedParts!);
      expectFigures(write(name, [{ ...newsOf('RECORDS_ENTERED', name), count: 5, recordedParts }]), 10);
    }
  });

  it.each(['PHONE_ORDER', 'PHONE_ANSWER', 'PHONE_ORDER_CONFIRMED'] as const)(
    'keeps the first quantities of %s, and counts the others',
    (became) => {
      for (const name of names) {
        const goods = Array.from({ length: 40 }, (_, index) => ({
          name,
          quantity: { value: `${101 + index}`, unit: 'kg' },
        }));
        const { text, short } = write(name, [{ subjectId: 'round_1', enterpriseId, became, title: name, goods }]);
        expect(short).toMatch(/101.*102.*103.*\b37\b/);
        expect(text).toContain('140');
      }
    },
  );

  it('keeps those of all tasks', () => {
    for (const name of names) for (const task of listTasks(name)) expectFigures(write(name, [], [task]), 6);
  });

  it('keeps those of each item if it has several', () => {
    for (const name of names) {
      const plainNews = { subjectId: 'round_1', enterpriseId, became: 'CANCELLED', title: name } as const;
      const news = [newsOf('PHONE_ORDER', name, birr(7)), ...Array<News>(6).fill(plainNews), newsOf('INVOICE', name)];
      expectFigures(write(name, news, [billOf(name), billOf('Dues', birr(9))]), 10);
    }
  });

  it('counts the bills beyond ten segments, but names every order that binds', () => {
    const amounts = Array.from({ length: 15 }, (_, index) => birr(100 + index));
    const { short } = write(
      'ሀዊ',
      [],
      amounts.map((amount) => billOf('ዘር', amount)),
    );
    const count = amounts.length - short.match(/ETB/g)!.length;
    expect(short).toContain(words.t('message.more', { count }));
    expect(countSmsSegments(short)).toBeLessThanOrEqual(10);
    expectFigures(
      write(
        'ሀዊ',
        amounts.slice(0, 8).map((amount) => newsOf('PHONE_ORDER', 'ዘር', amount)),
      ),
      24,
    );
  });

  it('costs no more for a name outside GSM-7, but keeps the name on a shared phone', () => {
    const order = [newsOf('PHONE_ORDER', 'Flour')];
    expect(findFigures(write('Yıldız', order).short)).toHaveLength(2);
    expectFigures(write('Yıldız', order), 2);
    expect(write('Yıldız', order, [], false).short).toContain('Yıldız');
  });

  it('keeps the deadline for bids, and a code with its link', () => {
    for (const name of names) {
      const tender = { association: name, title: name, closesAt: dueAt, timeZone: 'UTC' };
      for (const cause of [{}, { movedAt: dueAt }, { restoredAt: dueAt }])
        expectFigures(bidReminder(language, { ...tender, ...cause }), 3);
      const link = shortLink.repeat(2);
      const { short } = codeMessage(language, { person: name, association: name, code: '1234567890', link });
      expect([short.includes('1234567890'), short.endsWith(link)]).toEqual([true, true]);
    }
  });
});
